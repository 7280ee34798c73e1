/**
 * Drawings as a browser may have kept them and as a link may bring them: valid, with hostile values put in. What opens
 * can be told and judged, after a bounded number of steps; what does not is still there, letter for letter.
 */

import fc from 'fast-check';
import { expect } from 'vitest';
import { modelNames, type ObjectName } from '#/checkers';
import { judgeRecorded } from '#/history/judge-recorded';
import { MAIN_THREAD_BUDGET } from '../judging/start-check';
import { createDesk } from './desk';
import { type Drawn, drawnOf, historyOfDrawn } from './drawn';
import { drawnText, readDrawing } from './keep';
import { KEY, shelfOn } from './shelf';
import { storage } from './storage.fixture';
import { told } from './words';

const drawing = (
  object: ObjectName,
  ...asked: readonly (readonly [type: string, value?: unknown])[]
): Drawn =>
  drawnOf(
    {
      name: 'a drawing',
      initial: null,
      operations: asked.map(([type, value], i) => ({
        process: `C${i % 2}`,
        type,
        ...(value === undefined ? {} : { value: value as never }),
        start: 2 * i,
        end: i === 0 ? null : 2 * i + 3,
        outcome: i === 0 ? 'unknown' : 'ok',
      })),
      replicas: { A: 1, B: 1 },
    },
    object,
  );
const valid = [
  drawing('cas-register', ['write', 1], ['cas', [1, 2]], ['read', 2]),
  drawing('kv', ['put', 'a'], ['append', 'b'], ['get', 'ab']),
  drawing('queue', ['enqueue', 1], ['dequeue', 1], ['length', 0]),
  drawing('mutex', ['acquire'], ['release']),
  drawing('set', ['add', 1], ['read', [1]]),
  drawing('counter', ['add', 1], ['read', 1]),
  drawing('multi-register', ['txn', [['write', 'x', 1]]], ['txn', [['read', 'x', 1]]]),
];

const deep = (levels: number): unknown => (levels === 0 ? 1 : [deep(levels - 1)]);
const hostile = fc.oneof(
  fc.constantFrom<unknown>(
    ...[null, true, 0, -1, 0.5, 1e308, 2 ** 53, '', [], {}, [null], { length: 1e9 }, { toJSON: 'no' }],
    ...['constructor', 'toString', '__proto__', '\u202e\u001b[2J', 'x'.repeat(5_000), deep(500)],
    ...['queue', 'stack', 'kv', 'counter', 'failed', 'C1', 'cas', 'txn', Array(5_000).fill(0)],
  ),
  fc.jsonValue({ maxDepth: 3 }),
);

/** The text of a drawing in which the members with these numbers, in the order in which they are written, are others. */
function spoilt(drawn: Drawn, wrong: readonly (readonly [number, unknown])[]): string {
  let written = -1;
  const marked = JSON.stringify(JSON.parse(drawnText(drawn)), (_, value: unknown) => {
    written++;
    const which = wrong.findIndex(([at]) => at === written);
    return which === -1 ? value : `instead ${which}`;
  });
  return marked.replace(/"instead (\d)"/g, (_, which: string) => JSON.stringify(wrong[Number(which)]?.[1]));
}

export function everyDrawingAnswers(numRuns: number): void {
  // The first is the whole text, and the second its version.
  const wrong = fc.array(fc.tuple(fc.integer({ min: 2, max: 40 }), hostile), { minLength: 1, maxLength: 3 });
  let opened = 0;
  fc.assert(
    fc.property(fc.constantFrom(...valid), wrong, (drawn, all) => {
      const text = spoilt(drawn, all);
      const box = storage();
      box.setItem(KEY, text);
      const desk = createDesk(
        valid[0] as Drawn,
        shelfOn(() => box),
      );
      desk.restore();
      const read = readDrawing(text);
      if (!read || read === 'newer' || read.lost > 0) {
        expect(desk.store.getState().beside.aside.map(desk.textOf)).toEqual([text]);
        return;
      }
      opened++;
      const now = desk.store.getState().drawn;
      for (const op of now.operations) expect(told(op, now.object)).toContain(op.process);
      for (const model of modelNames) {
        const { steps } = judgeRecorded(historyOfDrawn(now), now.object, model, {
          budget: MAIN_THREAD_BUDGET,
        });
        expect(steps).toBeLessThanOrEqual(MAIN_THREAD_BUDGET.steps);
      }
    }),
    { numRuns },
  );
  expect(opened).toBeGreaterThan(numRuns / 10);
}
