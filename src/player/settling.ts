/**
 * A slider that is dragged gives a command at every place it passes. Only the last of them counts, as long as nothing
 * happens in between: a run with that one alone comes out the same.
 */

import type { Command } from '#/sim';

interface Given {
  readonly index: number;
  readonly at: number;
  readonly command: Command;
}

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
const covers = (next: object, last: object): boolean => Object.keys(last).every((name) => name in next);

/** Whether a command sets all that the one before it had set, so that nothing of that one is left. */
function replaces(next: Command, last: Command, atOnce: boolean): boolean {
  switch (next.verb) {
    case 'set':
      return last.verb === 'set' && last.param === next.param;
    case 'rule':
      return last.verb === 'rule' && same(last.links, next.links) && covers(next.rules, last.rules);
    // Speed and clock changes have an effect as time passes, so only a simultaneous command replaces them.
    case 'slow':
      return atOnce && last.verb === 'slow' && last.node === next.node;
    case 'clock': {
      if (!atOnce || last.verb !== 'clock' || last.node !== next.node) return false;
      const isRelative = [next, last].some(
        ({ stepUs, slewUs }) => stepUs !== undefined || slewUs !== undefined,
      );
      return !isRelative && covers(next, last);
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

/** Whether a step makes the one before it needless. */
export const settles = (next: Given, last: Given): boolean =>
  next.index === last.index + 1 && replaces(next.command, last.command, next.at === last.at);

/** The steps of a run without those that the next one makes needless. */
export function settled<S extends Given>(steps: readonly S[]): readonly S[] {
  const kept: S[] = [];
  let gone = 0;
  for (const step of steps) {
    const now = gone === 0 ? step : { ...step, index: step.index - gone };
    const last = kept.at(-1);
    if (last && settles(now, last)) {
      gone++;
      kept[kept.length - 1] = { ...now, index: last.index };
    } else kept.push(now);
  }
  return gone === 0 ? steps : kept;
}
