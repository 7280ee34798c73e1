/** Finds a crash, cut or delay of the learner's that touched nothing, and an earlier moment at which it would. */

import { retimeCommands } from '#/engine/runs/retime-commands';
import { getFaultDefaults, type TimedCommand } from '#/engine/scenario/faults';
import type { Entry } from '#/engine/sim';
import { getLinkDelay, isArmedCrash, PlayerRecording } from '#/web/player';
import type { Run } from '../run';

/** A longer run has traffic all the time, and would make the page wait. */
const MAX_EVENTS = 3_000;

export interface IdleFault {
  /** The try's commands with the fault at an earlier moment, or null if that wouldn't help. */
  readonly earlier: readonly TimedCommand[] | null;
}

const isWork = ({ type }: Entry) => ['sent', 'delivered', 'persisted', 'completed'].includes(type);

/** Returns a text that is equal for runs in which the nodes do the same work. Null for a run that is too long. */
function describeWork(run: Run, commands: readonly TimedCommand[]): string | null {
  const { protocol } = run.recording;
  // A command may extend the run, so all runs get the same limit.
  const config = { ...run.recording.config, stop: { atUs: run.timeLimit() } };
  const recording = new PlayerRecording(config, protocol);
  recording.schedule(retimeCommands(config, protocol, commands));
  if (recording.advance(undefined, MAX_EVENTS) >= MAX_EVENTS) return null;
  return recording.trace
    .filter(isWork)
    .map(({ type, node, at }) => `${type} ${node} ${at}`)
    .join();
}

/** Simulates the try up to four times, so call it only at the end. */
export function findIdleFault(run: Run): IdleFault | null {
  const { tries, scenario } = run;
  // A learner's code can't be run again here.
  if (!tries || !run.lookahead() || scenario.runLength === 'fixed') return null;
  const { commands } = tries.current;
  const faults = commands.filter(
    ({ command }) =>
      command.verb === 'cut' || getLinkDelay(command) || (command.verb === 'crash' && !isArmedCrash(command)),
  );
  const [fault, secondFault] = faults;
  // Two faults can hide each other, and each would then be called harmless.
  if (!fault || secondFault) return null;
  const work = describeWork(run, commands);
  const others = commands.filter((other) => other !== fault);
  if (work === null || describeWork(run, others) !== work) return null;
  const { command } = fault;
  const moments = getLinkDelay(command) ? [0] : [getFaultDefaults(scenario).atUs, scenario.tryStartUs ?? 0];
  const earlier = moments
    .filter((at) => at < fault.at)
    .map((at) => [...others, { at, command }])
    .find((moved) => describeWork(run, moved) !== work);
  return { earlier: earlier ?? null };
}
