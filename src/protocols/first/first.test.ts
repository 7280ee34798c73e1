/** The protocol that `src/protocols/README.md` shows is this one, letter for letter, and it does what the page says. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { scenarioProblems } from '#/course/catalogue/sense';
import { wholeRun } from '#/scenario/metrics/whole-run';
import { resultAt } from '#/scenario/result';
import { scenario, type Variant } from '#/scenario/schema/scenario';
import { notes } from './index.fixture';
import oneNote from './scenario.fixture';

const page = readFileSync(join(import.meta.dirname, '../README.md'), 'utf8');

it.each(['index', 'scenario'])('is shown whole: %s', (file) => {
  const text = readFileSync(join(import.meta.dirname, `${file}.fixture.ts`), 'utf8');
  expect(page).toContain(`\`\`\`ts\n${text}\`\`\`\n`);
});

const data = scenario.parse(oneNote);
const run = (variant: Variant) => wholeRun(data, notes, variant);

it('fits its scenario', () => {
  expect(scenarioProblems(data, notes)).toEqual([]);
});

it.each([
  [{}, 'ok', '1 note stored, and the client knows.'],
  [{ knobs: { 'replies-lost': 100 } }, 'unknown', '1 note stored. The client knows of 0.'],
])('with %j, its call ends as %s', (variant, outcome, says) => {
  const { view, operations, metrics } = run(variant);
  expect(operations.map((call) => call.outcome)).toEqual([outcome]);
  expect(resultAt(data, notes, { view, operations, metrics })?.says).toBe(says);
  expect(notes.properties['saved means stored']?.holds(view, operations)).toBe(true);
});

it('would notice a note that is lost', () => {
  const { view, operations } = run({});
  const nodes = view.nodes.map((node) => ({ ...node, durable: {} }));
  expect(notes.properties['saved means stored']?.holds({ ...view, nodes }, operations)).toBe(false);
});
