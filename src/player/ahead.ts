/**
 * The run that is shown, taken to its end beside the recording: how long it lasts decides how it is watched, and what
 * comes of it what is said after it. Nothing of it is drawn before the cursor is there.
 */

import type { ProtocolModule } from '#/protocols';
import type { Scenario } from '#/scenario/schema/scenario';
import type { Micros, OperationRecord } from '#/sim';
import { type Entry, find, operationsOf, type Step, type View, type WorldConfig } from '#/sim';
import { StoppableRecording } from './stoppable';

/** A run with more events is watched as it comes. */
const MOST_EVENTS = 20_000;

export interface Ahead {
  readonly trace: readonly Entry[];
  readonly operations: readonly OperationRecord[];
  readonly view: View;
  /** Where watching ends. */
  readonly end: Micros;
}

/** Null where that is too far to look. */
export function lookAhead(
  scenario: Scenario,
  module: ProtocolModule,
  config: WorldConfig,
  steps: readonly Step[],
): Ahead | null {
  const recording = new StoppableRecording(config, module.protocol, { steps });
  recording.advance(0, undefined, MOST_EVENTS);
  if (recording.nextAt(0) !== null) return null;
  const frontier = recording.frontier(0);
  const { trace } = recording.branch(0);
  const view = recording.viewAt(0, frontier);
  return { trace, view, operations: operationsOf(trace), end: endOf(scenario, trace, steps) };
}

/** The scenario's own last moment, unless somebody did something after it: then the last one there is. */
function endOf({ until, stop }: Scenario, trace: readonly Entry[], steps: readonly Step[]): Micros {
  const last = Math.min(stop.atUs, trace.findLast(({ type }) => type !== 'timer cancelled')?.at ?? 0);
  const found = until && find(until, trace);
  if (!found) return last;
  const done = Math.max(0, ...steps.map((step) => ('at' in step ? step.at : 0)));
  return done <= found.at ? found.at : last;
}
