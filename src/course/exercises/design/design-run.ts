/** What playing and reporting a run needs beyond an exercise's, if the exercise is a design. */

import type { Micros } from '#/engine/sim';
import { CodeError } from '../code-error';
import type { ExerciseRun, Faults } from '../exercise-run';
import type { Declaration } from './declaration';

/** @throws {CodeError} If the run, which may come from a link, has a call or a node that isn't declared. */
export function assertRunFits({ nodes, calls }: Declaration, run: ExerciseRun, faults: Faults): void {
  const named = faults.flatMap(({ command }): readonly string[] => [
    ...('node' in command ? [command.node] : []),
    ...('message' in command ? [command.message.from, command.message.to] : []),
    ...('links' in command ? command.links.flatMap(({ from, to }) => [from, to]) : []),
  ]);
  const unknown = run.calls.some(({ index }) => index >= calls.length)
    ? 'a call'
    : named.some((id) => !nodes.includes(id)) && 'a node';
  if (unknown)
    throw new CodeError(
      `This run has ${unknown} that the design doesn’t declare. Test the design to get a new run.`,
    );
}

export const EPOCH_YEAR = 2026;
/** `Date.now()` in `runtime.js` when a node's clock shows 0. */
export const EPOCH_MS = Date.UTC(EPOCH_YEAR, 0, 1);

/** Follows the sentence of a failure whose run starts at another date. */
export const describeStart = (startUs: Micros): string =>
  // biome-ignore lint/plugin: formats a virtual time in UTC, and reads no clock.
  `The run starts on ${new Date(EPOCH_MS + startUs / 1000).toUTCString().replace('GMT', 'UTC')}.`;

/** Follows the sentence of a failure that needs no fault, although the calls pass as they are declared. */
export const WORKLOAD_NOTE =
  'This needs no fault: the lab also changes the order and timing of your calls, and leaves some out.';
