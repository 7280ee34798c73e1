/**
 * Removes redundant commands. Dragging a slider issues a command at every position, but if no event happens
 * in between, the last one alone produces the same run.
 */

import type { Command, RunInput } from '#/engine/sim';
import { getLinkDelay } from './fault-schedule';

const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
const hasAllKeys = (next: object, previous: object): boolean =>
  Object.keys(previous).every((name) => name in next);

/** Returns true if `next` overwrites everything that `previous` set. */
export function replaces(next: Command, previous: Command, isSimultaneous: boolean): boolean {
  switch (next.verb) {
    case 'set':
      return previous.verb === 'set' && previous.param === next.param;
    case 'rule':
      return (
        previous.verb === 'rule' &&
        isEqual(previous.links, next.links) &&
        hasAllKeys(next.rules, previous.rules)
      );
    // Speed and clock changes have an effect as time passes, so only a simultaneous command replaces them.
    case 'slow':
      return isSimultaneous && previous.verb === 'slow' && previous.node === next.node;
    case 'clock': {
      if (!isSimultaneous || previous.verb !== 'clock' || previous.node !== next.node) return false;
      const isRelative = [next, previous].some(
        ({ stepUs, slewUs }) => stepUs !== undefined || slewUs !== undefined,
      );
      return !isRelative && hasAllKeys(next, previous);
    }
    case 'drop':
    case 'hold':
    case 'release':
    case 'duplicate':
    case 'delay':
    case 'cut':
    case 'heal':
    case 'crash':
    case 'disarm':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'repair':
    case 'invoke':
      return false;
  }
}

const supersedes = (next: RunInput, previous: RunInput): boolean =>
  next.index === previous.index + 1 &&
  // A delay also holds up the messages in flight, which the next command doesn't take back.
  getLinkDelay(previous.command) === null &&
  replaces(next.command, previous.command, next.at === previous.at);

/**
 * Drops each input that the next one supersedes, and renumbers the rest. Returns the same array if nothing is
 * dropped.
 */
export function coalesceInputs<S extends RunInput>(inputs: readonly S[]): readonly S[] {
  const result: S[] = [];
  let droppedCount = 0;
  for (const input of inputs) {
    const shifted = droppedCount === 0 ? input : { ...input, index: input.index - droppedCount };
    const previous = result.at(-1);
    if (previous && supersedes(shifted, previous)) {
      droppedCount++;
      result[result.length - 1] = { ...shifted, index: previous.index };
    } else result.push(shifted);
  }
  return droppedCount === 0 ? inputs : result;
}
