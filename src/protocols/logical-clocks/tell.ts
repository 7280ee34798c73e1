/** What somebody would believe who reads the merged log. */

import type { Teller } from '../telling';
import { textOf } from './line';
import { merge, type Placed } from './merge';

/** Of each server: the Lamport number of its last line, and how many lines stand below that one. */
function lastLines(lines: readonly Placed[]): Readonly<Record<string, number>> {
  const newest = new Map<string, number>();
  lines.forEach(({ node, number }, i) => {
    const at = newest.get(node);
    if (at === undefined || number > (lines[at] as Placed).number) newest.set(node, i);
  });
  return Object.fromEntries(
    [...newest].flatMap(([node, i]) => [
      [`number of ${node}`, (lines[i] as Placed).number],
      [`below ${node}`, lines.length - 1 - i],
    ]),
  );
}

/** How long the first job took, in milliseconds of the clocks that its first and its last line were written by. */
function tookMs(lines: readonly Placed[]): number {
  const [first] = lines.filter(({ step }) => step === 0).sort((a, b) => a.clock - b.clock);
  const clocks = lines.filter(({ call }) => call === first?.call).sort((a, b) => a.step - b.step);
  return ((clocks.at(-1)?.clock ?? 0) - (first?.clock ?? 0)) / 1000;
}

export const mergedLog: Teller = {
  outcomes: {
    'nothing written': { says: 'No server has written a line yet.', tone: 'plain' },
    'in order': { says: 'Every line stands below its cause.', tone: 'good' },
    misplaced: { says: 'The log says: {effect}, then {cause}.', tone: 'bad' },
  },
  read({ view }) {
    const lines = merge(view);
    const early = lines.filter(({ cause }) => cause !== null);
    const [first] = early;
    const wrongUs = view.nodes.map(({ offsetUs }) => Math.abs(offsetUs));
    const numbers = {
      lines: lines.length,
      effects: lines.filter(({ step }) => step > 0).length,
      /** Effects that stand above their cause. */
      misplaced: early.length,
      effect: first ? textOf(first) : '',
      cause: first?.cause ? textOf(first.cause) : '',
      took: tookMs(lines),
      /** 1 where the list is sorted by Lamport number. */
      numbered: view.params.sort === 'number' ? 1 : 0,
      ...lastLines(lines),
      /** How far the worst clock is off, in milliseconds. */
      wrong: Math.max(0, ...wrongUs) / 1000,
    };
    if (lines.length === 0) return { outcome: 'nothing written', numbers };
    return { outcome: early.length > 0 ? 'misplaced' : 'in order', numbers };
  },
};
