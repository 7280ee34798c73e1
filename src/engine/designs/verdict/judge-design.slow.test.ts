import process from 'node:process';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { expectRefereeAgrees } from '../by-hand/referee.fixture';
import { compileDesign } from '../compile-design';
import { CASE_NAMES, randomDesign, readCase } from '../designs.fixture';
import { isFailure } from '../moves';
import type { Design } from '../schema';
import { checkDesign } from '../search/check-design';
import { forbid, judge } from './judge.fixture';
import { TWO_BUGS } from './two-bugs.fixture';

/** Each row must have words and a run that fits them, and forbidding it must break the design. */
function expectSoundProblems(design: Design, maxFailures: number): number {
  const { problems, report } = judge(design, { maxFailures });
  for (const problem of problems) {
    expect([problem.title, problem.reason, problem.left, problem.expected].join()).not.toMatch(
      /undefined|null|\[object|^,/,
    );
    expect(problem.moves.filter(isFailure)).toHaveLength(problem.failures);
    for (const { moves } of problem.siteStories) expect(moves.filter(isFailure)).toHaveLength(1);
  }
  for (const problem of report.attack ? [] : problems.slice(0, 3)) {
    const { attack } = checkDesign(compileDesign(forbid(design, problem)), { needsMap: false });
    expect(attack?.failures, problem.title).toBeLessThanOrEqual(problem.failures);
  }
  return problems.length;
}

it.each(CASE_NAMES.filter((name) => readCase(name).expected !== 'holds'))(
  'lists a problem of %s without any promise',
  (name) => {
    expect(expectSoundProblems({ ...readCase(name), promises: [] }, 1)).toBeGreaterThan(0);
  },
);

it('lists sound problems of random designs', () => {
  const property = fc.property(randomDesign, (design) => {
    const bare = { ...design, promises: [] };
    fc.pre(checkDesign(compileDesign(bare), { maxFailures: 1, maxBytes: 1_000_000 }).verdict !== 'too large');
    expectSoundProblems(bare, 1);
  });
  fc.assert(property, { seed: Number(process.env.FAULTLINE_SEED ?? 1), numRuns: 40 });
});

it.each(['probe-outbox.one-user', 'probe-idempotency.completer', 'long-job.fix'])(
  'finds no problem in %s',
  (name) => {
    expect(judge(readCase(name))).toMatchObject({ status: 'holds', problems: [] });
  },
);

describe.each(Object.entries(TWO_BUGS))('%s', (_, { create, signs }) => {
  it.each([
    [true, true],
    [true, false],
    [false, true],
  ])('lists just the bugs that it has (%s, %s), with and without its promise', (...bugs) => {
    for (const design of [create(...bugs), { ...create(...bugs), promises: [] }]) {
      const text = judge(design)
        .problems.flatMap((problem) => [problem, ...problem.otherStories])
        .map(({ title, reason }) => `${title}: ${reason}`)
        .join('\n');
      expect(
        signs.map((sign) => sign.test(text)),
        text,
      ).toEqual(bugs);
    }
  });

  it('has no problem once both are fixed, and can’t be broken by hand', () => {
    const { status, titles, program } = judge(create(false, false));
    expect([status, titles]).toEqual(['holds', []]);
    expect(expectRefereeAgrees(program).verdict).toBe('holds');
  });
});

it('names every user whom a title’s number counts', () => {
  const { titles } = judge(readCase('reported/three-users'), { maxFailures: 1 });
  const counting = titles.filter((title) => /told ok.*instead of 3/.test(title));
  expect(counting).not.toEqual([]);
  for (const title of counting) expect(title.match(/Ann|Bob|Cat/g)).toHaveLength(3);
});

it('samples beyond its budget, finds only real endings, and is not green', () => {
  const design = { ...readCase('new-key.false-fix'), promises: [] };
  const listKeys = (maxBytes: number) =>
    judge(design, { maxBytes })
      .problems.map(({ key }) => key)
      .sort();
  expect(listKeys(0)).toEqual(listKeys(Infinity));
  const sampled = judge(readCase('probe-idempotency.completer'), { maxBytes: 0 });
  expect(sampled).toMatchObject({ status: 'too large', isGreen: false, problems: [] });
  expect(sampled.caveats.join()).toMatch(/only a sample of [\d,]+ random runs/);
});

it('breaks a promise in a sample', () => {
  const { report } = judge(readCase('long-job.false-fix'), { maxBytes: 0 });
  expect(report).toMatchObject({ verdict: 'breaks', searchedFailures: -1, attack: { failures: 1 } });
});
