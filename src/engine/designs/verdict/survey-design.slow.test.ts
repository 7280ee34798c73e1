import process from 'node:process';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyMove } from '../apply-move';
import { compileDesign } from '../compile-design';
import { CASE_NAMES, createDesign, randomDesign, readCase } from '../designs.fixture';
import { formatProperty } from '../format-design';
import { isFailure, listExpiries, listFailureMoves, listFreeMoves } from '../moves';
import type { Program } from '../program';
import { isFinished, listBrokenAtEnd, listBrokenBeforeExpiry, listBrokenInvariants } from '../promises';
import type { Card, Design } from '../schema';
import { type CheckOptions, checkDesign, finishSearch } from '../search/check-design';
import { createInitialState } from '../state';
import { formatPlace } from './coverage';
import { judge } from './judge.fixture';
import { splitByUser } from './split-by-user';
import { type Survey, surveyDesign } from './survey-design';

const OUTBOX = readCase('reported/independent-users');
const survey = (program: Program, options?: CheckOptions) => finishSearch(surveyDesign(program, options));

it.each(CASE_NAMES)('gives %s its expected verdict', (name) => {
  const design = readCase(name);
  const { verdict, attack } = survey(compileDesign(design)).report;
  expect(attack ? `${verdict} with ${attack.failures}` : verdict).toBe(design.expected);
});

/** Lists the verdict, and each way in which a run ends for some user, with the fewest failures that it takes. */
function listFindings(program: Program, { report, endings }: Survey) {
  const failuresByEnding = new Map<string, number>();
  for (const { state, failures, broken, isBeforeExpiry } of endings) {
    const isEnding =
      !isBeforeExpiry && isFinished(state) && listBrokenInvariants(program, state).length === 0;
    const texts = state.users.map(({ told }, user) =>
      JSON.stringify([
        program.users[user]?.asks,
        told,
        state.rows.filter((_, slot) => program.slots[slot]?.user === user),
        state.effects.filter((effect) => effect.user === user).map(({ name }) => name),
      ]),
    );
    for (const ending of [...broken.map(formatProperty), ...(isEnding ? texts : [])])
      if (!failuresByEnding.has(ending)) failuresByEnding.set(ending, failures);
  }
  const { verdict, attack, ineffectiveSteps, finalAnswers } = report;
  return [
    verdict,
    attack?.failures,
    failuresByEnding,
    ineffectiveSteps.map(formatPlace),
    finalAnswers.toSorted(),
  ];
}

function expectRealRuns(program: Program, { endings }: Survey): void {
  for (const { moves, failures, broken } of endings) {
    let state = createInitialState(program);
    for (const move of moves) {
      expect([
        ...listFreeMoves(program, state),
        ...listFailureMoves(program, state),
        ...listExpiries(state),
      ]).toContainEqual(move);
      state = applyMove(program, state, move).state;
    }
    expect(moves.filter(isFailure)).toHaveLength(failures);
    const found = [listBrokenInvariants, listBrokenBeforeExpiry, listBrokenAtEnd].flatMap((list) =>
      list({ ...program, passesViolations: true }, state, failures),
    );
    expect(found).toEqual(expect.arrayContaining([...broken]));
  }
}

describe('users who share nothing', () => {
  it('take no more states than one user, and are all in the verdict', () => {
    const { status, report, caveats } = judge(OUTBOX);
    expect(status).toBe('no problem found');
    expect(caveats.join()).toContain('2 users');
    expect(report.stateCount).toBe(judge({ ...OUTBOX, users: OUTBOX.users?.slice(1) }).report.stateCount);
  });

  const users = ['Ann', 'Bob'].map((name, value) => ({ name, value, asks: 'main' }));
  const steps: Card[] = [{ call: 'charge', at: 'bank' }, { write: 'x' }, { reply: 'ok' }];
  const apart = createDesign(steps, { users, items: { x: { in: 'db', per: 'user' } } });

  it.each<[string, Partial<Design>]>([
    ['a shared row', { items: { x: { in: 'db' } } }],
    ['a shared row in a cache', { items: { ...apart.items, y: { in: 'cache', start: 1 } } }],
    ['a limit in all', { promises: [{ effect: 'charge', atMost: 2 }] }],
    [
      'a promise about both',
      { promises: [{ forbid: [{ told: 'error', user: 'Ann' }, { told: 'nothing' }] }] },
    ],
    [
      'an ownerless timer',
      { flows: [...apart.flows, { name: 'job', service: 'app', on: 'timer', steps: [] }] },
    ],
  ])('are searched together with %s', (_, changes) => {
    expect(splitByUser(compileDesign(apart))).toHaveLength(1);
    expect(splitByUser(compileDesign({ ...apart, ...changes }))).toBeNull();
  });

  it.each([
    { told: 'error', user: 'Bob' },
    { item: 'x', is: { request: true } },
  ] as const)('are told apart by %j', (fact) => {
    const promises = [{ forbid: [fact, { told: 'error' as const, user: fact.user }] }];
    expect(survey(compileDesign({ ...apart, promises })).report.verdict).toBe('breaks');
  });

  it('end as in the unreduced search, by runs of the whole design', () => {
    const property = fc.property(randomDesign, fc.constantFrom('user', 'key'), (design, per) => {
      const [ann = { name: 'Ann', asks: 'main' }, bob = { ...ann, name: 'Bob', value: 2 }] =
        design.users ?? [];
      const items = Object.entries(design.items ?? {}).map(([name, item]) => [name, { ...item, per }]);
      const program = compileDesign({ ...design, users: [ann, bob], items: Object.fromEntries(items) });
      fc.pre(splitByUser(program) !== null);
      const maxFailures = checkDesign(program, { maxBytes: 1_500_000, isReduced: false }).searchedFailures;
      fc.pre(maxFailures > 0);
      const reduced = survey(program, { maxFailures });
      expectRealRuns(program, reduced);
      expect(listFindings(program, reduced)).toEqual(
        listFindings(program, survey(program, { maxFailures, isReduced: false })),
      );
    });
    fc.assert(property, { seed: Number(process.env.FAULTLINE_SEED ?? 1), numRuns: 25, endOnFailure: true });
  });
});

const PUBLISH: Card = { publish: 'jobs' };
const RELAY: Card[] = [{ read: 'outbox' }, { if: 'outbox', is: 'present', then: [PUBLISH] }];

it.each<[string, Record<string, Card[]>, string]>([
  ['a timer that publishes for ever', { relay: RELAY }, '“relay” keeps working'],
  [
    'a timer that counts for ever',
    {
      relay: [
        { write: 'seen', value: 1_000_000 },
        { change: 'points', by: 1 },
      ],
    },
    '“relay” keeps working',
  ],
  [
    'a consumer that republishes',
    { credit: [{ change: 'points', by: 1 }, PUBLISH, { ack: true }] },
    '“credit” keeps working',
  ],
  [
    'a timer that publishes until the work is done',
    { relay: RELAY, credit: [{ change: 'points', by: 1 }, { delete: 'outbox' }, { ack: true }] },
    'copies of a message',
  ],
])('stops early at %s, and says what it covers', (_, stepsByFlow, caveat) => {
  const flows = OUTBOX.flows.map((flow) => ({ ...flow, steps: stepsByFlow[flow.name] ?? flow.steps }));
  const { status, report, caveats } = judge({ ...OUTBOX, flows });
  expect(report.stateCount).toBeLessThan(120_000);
  expect(['breaks', 'has problems', 'too large']).toContain(status);
  expect(caveats[0]).toMatch(/orders? of events/);
  expect(caveats.join()).toContain(caveat);
});
