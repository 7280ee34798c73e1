import { expect } from 'vitest';
import { createEndlessSimulation } from '#/engine/running/endless-run';
import type { RunningSystem } from '#/engine/running/running-system';
import type { Entry, HistoryEvent, Micros, Params } from '#/engine/sim';

/** Runs a trace's commands again up to a time, and returns the state that a spec judges. */
export function replayHistory(system: RunningSystem, params: Params, trace: readonly Entry[], toUs: Micros) {
  const history: HistoryEvent[] = [];
  const simulation = createEndlessSimulation(system, params, { trace: null, history });
  for (const entry of trace) {
    if (entry.type !== 'command') continue;
    while (simulation.index < entry.event - 1) simulation.next();
    expect(simulation.apply(entry.command, entry.at)).toBeNull();
  }
  while ((simulation.nextAt() ?? Infinity) <= toUs) simulation.next();
  return { view: simulation.view(), history, metrics: null };
}
