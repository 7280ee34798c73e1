import { createHash } from 'node:crypto';
import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { getSkillState, getSolution, solveCase } from '../grading/skill-grader';
import { formatCaseCode, LEVELS, parseCaseCode } from './case-code';
import { drawUntil } from './draw-until';
import { DRILLS } from './drills';
import { generateCase, generateExample, getNextLevel } from './generators';

it('gives a code the same case for ever, so that links open and hand-ins stay gradable', () => {
  const digests = DRILLS.flatMap(({ id, version: latest }) =>
    range(1, latest + 1).map((version) => {
      const cases = LEVELS.flatMap((level) =>
        range(20).map((seed) => generateCase(id, { version, level, seed })),
      );
      // The checkers' wording may change freely.
      const json = JSON.stringify(cases, (key, value) => (key === 'results' ? undefined : value));
      return `${id} ${version}: ${createHash('sha256').update(json).digest('hex').slice(0, 12)}`;
    }),
  );
  // Only ever add a line. If one changes, make the change in a new version of that drill.
  expect(digests).toMatchInlineSnapshot(`
    [
      "linearizable-order 1: 3b5a8ef7455b",
      "linearizable-order 2: e265419b522f",
      "sequential-order 1: 8bd0d16867b4",
      "sequential-order 2: a2d251db8173",
      "strongest-model 1: 287267a14171",
      "strongest-model 2: 416fa095a201",
      "lamport-stamps 1: 98b56cd70d79",
      "lamport-stamps 2: 40de638c3495",
      "lamport-concurrent 1: 99e910bce0c3",
      "lamport-concurrent 2: 20baf70ff007",
      "vector-stamps 1: 25a3a2a735e5",
      "vector-stamps 2: 9fb54d729297",
      "vector-concurrent 1: 7798b0ff955b",
      "vector-concurrent 2: 9568c6fcc138",
    ]
  `);
});

it('says so when no event is concurrent, and takes that as an answer only then', () => {
  const cases = range(30).map((seed) => generateCase('lamport-concurrent', { version: 2, level: 1, seed }));
  const texts = cases.map((skillCase) => {
    const { headline, proofs } = getSolution(skillCase);
    const [answer] = getSkillState(skillCase, ['none']).answers;
    expect(answer?.isCorrect).toBe(headline.endsWith(': no event'));
    return answer?.isCorrect ? proofs[0]?.text : answer?.because;
  });
  expect(texts).toContainEqual(expect.stringMatching(/^A path connects every other event/));
  expect(texts).toContainEqual(expect.stringMatching(/^You left out/));
});

it('has worked cases that show their methods', () => {
  const keys = DRILLS.map(({ id }) => getSolution(generateExample(id)).key.join('; '));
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
  [formatCaseCode({ version: 4, level: 3, seed: 999_999 }), { version: 4, level: 3, seed: 999_999 }],
  ['1.1.5', { version: 1, level: 1, seed: 5 }],
  ['0.1.5', 'malformed'],
  ['5.7.5', 'newer'],
  ...['', '.1', '.4.5', '.1.-5', '.1.1e3', '.1.1000000', '.1.5.5'].map((rest): [string, string] => [
    `4${rest}`,
    'malformed',
  ]),
])('parses the code %s of a drill at version 4 as %j', (code, result) => {
  expect(parseCaseCode({ ...DRILLS[0], version: 4 }, code)).toEqual(result);
});

it.each([
  [1, 0, 0, 2],
  [3, 0, 0, 3],
  [2, 0, 1, 2],
  [2, 1, 0, 2],
  [2, 2, 0, 1],
  [1, 2, 0, 1],
] as const)('follows level %i with %i misses and %i hints by level %i', (level, missCount, hints, next) => {
  const skillCase = generateCase('strongest-model', { version: 2, level, seed: 0 });
  const { accepted } = solveCase(skillCase);
  const misses = ['none', 'causal', 'sequential'].filter((id) => !accepted.includes(id)).slice(0, missCount);
  expect(getNextLevel(level, getSkillState(skillCase, [...misses, ...accepted]), hints)).toBe(next);
});
