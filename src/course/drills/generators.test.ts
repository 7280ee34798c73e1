import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { getSkillState, getSolution, solveCase } from '../grading/skill-grader';
import { formatCaseCode, GENERATOR_VERSION, LEVELS, parseCaseCode } from './case-code';
import { drawUntil } from './draw-until';
import { DRILLS } from './drills';
import { generateCase, generateSheet, generators, getNextLevel } from './generators';

it('gives a link the same case until GENERATOR_VERSION is raised', () => {
  const cases = DRILLS.flatMap(({ id }) => LEVELS.map((level) => generateSheet(id, { level, seed: 0 })));
  // The checkers' wording may change freely.
  const json = JSON.stringify(cases, (key, value) => (key === 'results' ? undefined : value));
  const digest = createHash('sha256').update(json).digest('hex').slice(0, 12);
  expect(`version ${GENERATOR_VERSION}: ${digest}`).toMatchInlineSnapshot(`"version 1: 73447701d3a3"`);
});

it('has worked cases that show their methods', () => {
  const keys = DRILLS.map(({ id }) =>
    getSolution(generateCase(id, { level: 1, seed: generators[id].exampleSeed })).key.join('; '),
  );
  expect(keys).toMatchInlineSnapshot(`
    [
      "An order that works: Cem reads 0, Ann writes 1, Bob reads 1, Bob writes 2.",
      "An order that works: Cem reads 0, Ann writes 1, Bob reads 1, Bob writes 2.",
      "It is sequential, but not linearizable; This order explains every read, and keeps each client’s own order: Bob reads 0, Ann writes 1, Ann reads 1, Bob writes 2.; Ann’s write of 1 ends before Bob’s read of 0 starts, but one copy never goes back to 0.",
      "s: 3; u: 4; v: 5",
      "Concurrent with s: q and t",
      "s: A2 B2; u: A3 B2; v: A3 B3",
      "Concurrent with s: q and t",
    ]
  `);
});

it('gives up after a fixed number of draws', () => {
  expect(() => drawUntil(() => null)).toThrow('None of 100000 draws');
});

it.each([
  [formatCaseCode({ level: 3, seed: 999_999 }), { level: 3, seed: 999_999 }],
  [`${GENERATOR_VERSION - 1}.1.5`, 'older'],
  [`${GENERATOR_VERSION + 1}.7.5`, 'newer'],
  ...['', '.1', '.4.5', '.1.-5', '.1.1e3', '.1.1000000', '.1.5.5'].map((rest): [string, string] => [
    GENERATOR_VERSION + rest,
    'malformed',
  ]),
])('parses the code %s as %j', (code, result) => {
  expect(parseCaseCode(code)).toEqual(result);
});

it.each([
  [1, 0, 0, 2],
  [3, 0, 0, 3],
  [2, 0, 1, 2],
  [2, 1, 0, 2],
  [2, 2, 0, 1],
  [1, 2, 0, 1],
] as const)('follows level %i with %i misses and %i hints by level %i', (level, missCount, hints, next) => {
  const skillCase = generateCase('strongest-model', { level, seed: 0 });
  const { accepted } = solveCase(skillCase);
  const misses = ['none', 'causal', 'sequential'].filter((id) => !accepted.includes(id)).slice(0, missCount);
  expect(getNextLevel(level, getSkillState(skillCase, [...misses, ...accepted]), hints)).toBe(next);
});
