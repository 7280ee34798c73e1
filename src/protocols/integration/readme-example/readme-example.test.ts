/** Checks that the example of `src/protocols/README.md` works, and that the guide quotes it exactly. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { validateScenario } from '#/engine/analysis/validate-scenario';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { scenario, type Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { notes } from './notes.fixture';
import oneNote from './one-note.fixture';

const readme = readFileSync(join(import.meta.dirname, '../../README.md'), 'utf8');

it('is quoted verbatim in the README', () => {
  const source = readFileSync(join(import.meta.dirname, 'notes.fixture.ts'), 'utf8');
  const excerpts = [...readme.matchAll(/^```ts\n(.+?)^```$/gms)].map(([, code = '']) => code);
  expect(excerpts).not.toEqual([]);
  for (const excerpt of excerpts) expect(source).toContain(excerpt);
});

const oneNoteScenario = scenario.parse(oneNote);
const run = (variant: Variant) => simulateFullRun(oneNoteScenario, notes, variant);

it('has a valid scenario', () => {
  expect(validateScenario(oneNoteScenario, notes)).toEqual([]);
});

it.each([
  [{}, 'ok', 'The client was told of 1 saved note.'],
  [{ knobs: { 'replies-lost': 100 } }, 'unknown', 'The note got no answer.'],
])('with the variant %j, ends its operation as %s', (variant, outcome, expectedText) => {
  const { view, operations, history, metrics, checkpoint } = run(variant);
  expect(operations.map((call) => call.outcome)).toEqual([outcome]);
  expect(getResult(oneNoteScenario, notes, { view, history, metrics, checkpoint }).text).toBe(expectedText);
});

it('violates its property if a note is lost', () => {
  const wiped = run({
    script: [{ at: 500_000, command: { verb: 'crash', node: nodeId('server'), disk: 'lost' } }],
  });
  expect(getResult(oneNoteScenario, notes, wiped)).toMatchObject({
    status: 'violated',
    text: 'The server lost 1 saved note.',
  });
});
