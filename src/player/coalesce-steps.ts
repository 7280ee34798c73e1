/**
 * Removes redundant commands. Dragging a slider issues a command at every position, but if no event happens
 * in between, the last one alone produces the same run.
 */

import type { Command } from '#/sim';
import type { CommandStep } from './player-recording';

const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
const hasAllKeys = (next: object, last: object): boolean => Object.keys(last).every((name) => name in next);

/** Returns true if `next` overwrites everything that `last` set. */
function replaces(next: Command, last: Command, isSimultaneous: boolean): boolean {
  switch (next.verb) {
    case 'set':
      return last.verb === 'set' && last.param === next.param;
    case 'rule':
      return last.verb === 'rule' && isEqual(last.links, next.links) && hasAllKeys(next.rules, last.rules);
    // Speed and clock changes have an effect as time passes, so only a simultaneous command replaces them.
    case 'slow':
      return isSimultaneous && last.verb === 'slow' && last.node === next.node;
    case 'clock': {
      if (!isSimultaneous || last.verb !== 'clock' || last.node !== next.node) return false;
      const isRelative = [next, last].some(
        ({ stepUs, slewUs }) => stepUs !== undefined || slewUs !== undefined,
      );
      return !isRelative && hasAllKeys(next, last);
    }
    case 'drop':
    case 'hold':
    case 'release':
    case 'duplicate':
    case 'delay':
    case 'cut':
    case 'mend':
    case 'crash':
    case 'disarm':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'invoke':
      return false;
  }
}

const supersedes = (next: CommandStep, last: CommandStep): boolean =>
  next.index === last.index + 1 && replaces(next.command, last.command, next.at === last.at);

/**
 * Drops each step that the next one supersedes, and renumbers the rest. Returns the same array if nothing is
 * dropped.
 */
export function coalesceSteps<S extends CommandStep>(steps: readonly S[]): readonly S[] {
  const result: S[] = [];
  let droppedCount = 0;
  for (const step of steps) {
    const shifted = droppedCount === 0 ? step : { ...step, index: step.index - droppedCount };
    const last = result.at(-1);
    if (last && supersedes(shifted, last)) {
      droppedCount++;
      result[result.length - 1] = { ...shifted, index: last.index };
    } else result.push(shifted);
  }
  return droppedCount === 0 ? steps : result;
}
