/** Runs a recorded trace again with a history, so that a spec can judge it. */

import type { RunSnapshot, Spec } from '#/engine/contracts';
import { createSnapshot } from '#/engine/results/snapshot';
import { createEndlessSimulation } from '#/engine/running/endless-run';
import { recordSession } from '#/engine/running/random-play.fixture';
import type { RunningSystem } from '#/engine/running/running-system';
import type { Change, Design } from '#/engine/running/session';
import type { Entry, HistoryEvent, Params } from '#/engine/sim';

/** Returns a function that gives the snapshot after an event. It only moves forwards. */
export function createReplay(system: RunningSystem, spec: Spec, params: Params, trace: readonly Entry[]) {
  const history: HistoryEvent[] = [];
  const simulation = createEndlessSimulation(system, params, { trace: null, history });
  const commands = new Map(
    trace.flatMap((entry) => (entry.type === 'command' ? [[entry.event, entry]] : [])),
  );
  return (event: number): RunSnapshot => {
    while (simulation.index < event) {
      const entry = commands.get(simulation.index + 1);
      if (entry) simulation.apply(entry.command, entry.at);
      else simulation.next();
    }
    const state = { view: simulation.view(), history, metrics: null };
    return createSnapshot(system.scenario, system.module, spec, state, false);
  };
}

/** Records some changes. A number waits for that many gaps. */
export function play(system: RunningSystem, designs: readonly Design[], steps: readonly (Change | number)[]) {
  const recording = recordSession(system, designs);
  for (const step of steps)
    if (typeof step === 'number') recording.waitGaps(step);
    else recording.session.apply(step);
  return recording;
}

export const set = (slider: string, value: number): Change => ({ type: 'set', slider, value });

/** By the words of an explanation. */
export const FATES: Readonly<Record<string, string>> = {
  'got lost': 'lost',
  'hit the cut link': 'cut',
  found: 'receiver down',
};
