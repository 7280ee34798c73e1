import { expect, it } from 'vitest';
import { lessons } from '#/course/results/lesson-results.fixture';
import { findOverlaps } from './find-overlaps.fixture';

/** Open defects of the placers. Delete each entry with its fix. */
const KNOWN_OVERLAPS: Readonly<Record<string, readonly string[]>> = {
  bulkheads: ['tag “will crash” covers text “Visitors”'],
  caches: [
    'label “query 7” covers token “1 saw $10 earlier”',
    'label “query 10” covers token “1 saw $10 earlier”',
  ],
  causal: ['message “Yes.” covers Bob'],
  clocks: ['message “off 480” covers tag “will crash”'],
  failover: [
    'message “crown” covers message “Eli”',
    'message “Ida” covers message “status?”',
    'message “Raj” covers message “I have 2”',
  ],
  'partial-failure': ['message “pizza” covers tag “← 10 % lost”'],
  'split-brain': ['message “Bob” covers tag “Repair”'],
};

it.each(lessons)('has only the known overlaps in %s', async (slug) => {
  const expected = (KNOWN_OVERLAPS[slug] ?? []).map((overlap) =>
    expect.stringContaining(`${overlap} on a phone,`),
  );
  expect(await findOverlaps(slug, 10)).toEqual(expected);
});
