import { expect, it } from 'vitest';
import { when } from '#/course/author/briefs';
import { Referee } from '#/engine/cards/by-hand/referee';
import { compileDesign } from '#/engine/cards/compile-design';
import { describeRun } from '#/engine/cards/describe-run';
import { createDesign } from '#/engine/cards/designs.fixture';
import type { Card, Design } from '#/engine/cards/schema';
import { getContents } from '../bands/create-parts-band';
import { describeHarm } from '../bands/stage-harm';
import { listStepRows } from '../board/card-rows.fixture';
import { findKeyStep } from './key-step';
import { assignLanes, describeLane, listCells } from './stage-lanes';
import { getMoment } from './stage-source';

const TWO_USERS = { users: ['Ann', 'Bob'].map((name, i) => ({ name, asks: 'main', value: i + 1 })) };
const LOCKED: Card[] = [
  {
    transaction: [
      { read: 'y', lock: true },
      { change: 'y', by: 1 },
    ],
  },
];

/** Returns what the stage shows after these moves. */
function play(cards: Card[], overrides: Partial<Design>, ids: string) {
  const program = compileDesign(createDesign([...cards, { reply: 'ok' }], overrides));
  const position = new Referee(program).replay(ids.split(' ')) ?? expect.unreachable();
  const run = describeRun(program, position.moves);
  const { events } = run;
  const stage = { program, run, broken: position.broken[0] };
  const executions = assignLanes(events, 0).flatMap((lane) => lane.at(-1)?.execution ?? []);
  return {
    keyStep: findKeyStep(stage)?.text,
    harm: describeHarm(getMoment(stage, events.length), undefined),
    workers: executions.map((execution) => {
      const { name, inputs } = describeLane(stage, run, execution);
      const notes = listCells(stage, listStepRows(program), events, execution.serial).flatMap(
        ({ value, hasLock, incident, failure }, row) =>
          [value, hasLock && 'lock', incident, failure].flatMap((note) => (note ? `${note} @${row}` : [])),
      );
      return [name, ...inputs, ...notes].join(' / ');
    }),
    hasPadlock: getContents(stage, 'db', events.length).tokens.some(({ glyph }) => glyph === 'lock'),
    listTraces: (part: string) =>
      getContents(stage, part, events.length).traces.map(({ label, texts }) => `${label} ${texts.join()}`),
  };
}

it('keeps what each worker has read in sight after it ends, in the order of the users', () => {
  const { workers } = play([{ read: 'y' }, { change: 'y', by: 1 }], TWO_USERS, 'request.1 rest');
  expect(workers).toEqual(['Ann / y: 1 @0', 'Bob / y: 0 @0']);
});

it('shows who waits for a lock, and what its holder has not committed', () => {
  const { workers, hasPadlock, listTraces } = play(LOCKED, TWO_USERS, 'request.0 step.0 step.0 request.1');
  expect(hasPadlock).toBe(true);
  expect(workers).toEqual(['Ann / y: 0 @0 / lock @0', 'Bob / waits @0']);
  expect(listTraces('db')).toEqual(['not committed y: 1']);
});

it('says that locking a missing row locks nothing', () => {
  const { workers } = play([{ transaction: [{ read: 'x', lock: true }] }], {}, 'request.0 step.0');
  expect(workers).toEqual(['Ann / no x @0 / nothing locked @0']);
});

it('shows no lock where a write only waits for another to commit', () => {
  const cards: Card[] = [{ transaction: [{ change: 'y', by: 1 }] }];
  expect(play(cards, TWO_USERS, 'request.0 step.0 request.1')).toMatchObject({
    workers: ['Ann', 'Bob / waits @0'],
    hasPadlock: false,
  });
});

it('flags a crash at the card that didn’t run, until another execution needs the lane', () => {
  const users = ['Ann', 'Bob', 'Cy', 'Di'].map((name) => ({ name, asks: 'main' }));
  const moves = 'request.0 crash.0 request.1 request.2';
  expect(play([{ write: 'x' }], { users }, moves).workers).toEqual(['Ann / crash @0', 'Bob', 'Cy']);
  expect(play([{ write: 'x' }], { users }, `${moves} request.3`).workers).toEqual(['Bob', 'Cy', 'Di']);
});

it('shows a rollback after a crash, but not after a commit whose reply is lost', () => {
  expect(play(LOCKED, {}, 'request.0 step.0 step.0 crash.0').listTraces('db')).toEqual(['rolled back y: 1']);
  expect(play(LOCKED, {}, 'request.0 step.0 step.0 lost-reply.0').listTraces('db')).toEqual([]);
});

it.each([
  ['request', 'same key', 'try 2 / key A1 / already done @0', undefined],
  ['user', 'new key', 'try 2 / key A / already done @0', undefined],
  ['request', 'new key', 'try 2 / key A2', 2],
] as const)('shows the %s’s key on a retry with the %s', (key, retries, retry, charges) => {
  const { workers, harm, listTraces } = play(
    [{ call: 'charge', at: 'bank', key }],
    { users: [{ name: 'Ann', asks: 'main', retries }], promises: [{ effect: 'charge', atMost: 1 }] },
    'request.0 lost-reply.0 rest',
  );
  expect(workers[1]).toBe(retry);
  expect(harm?.prop?.count).toBe(charges);
  expect(listTraces('bank')).toEqual(charges ? [] : ['same key charge']);
});

it('shows the write that has lost', () => {
  const write = { write: 'x', value: { request: true } } as const;
  expect(play([write], TWO_USERS, 'request.1 rest').listTraces('db')).toEqual(['overwritten x: 2']);
  expect(play([{ ...write, only: 'higher' }], TWO_USERS, 'request.1 rest').listTraces('db')).toEqual([
    'not saved x: 1',
  ]);
});

it('lets a user say that the retries never end', () => {
  const users = [{ name: 'Ann', asks: 'main', retries: 'same key', insists: true } as const];
  expect(play([{ read: 'x', stop: true }], { users }, 'rest').harm).toMatchObject({
    victims: [0],
    says: 'Will this ever work?',
  });
});

const REFUSE_IF_TAKEN: Card[] = [{ read: 'x' }, when('x', 'present', { reply: 'refused', stop: true })];
const CHARGE: Card = { call: 'charge', at: 'bank' };
const CHARGE_ONCE = { promises: [{ effect: 'charge', atMost: 1 }] };

it('stops on the step that follows a stale read, and not on a crash that didn’t matter', () => {
  const users = ['Ann', 'Bob', 'Cy'].map((name) => ({ name, asks: 'main' }));
  const race = 'request.0 request.1 step.0 step.1 rest';
  for (const ids of [race, `request.2 crash.0 ${race}`])
    expect(
      play([...REFUSE_IF_TAKEN, { write: 'x' }, CHARGE], { users, ...CHARGE_ONCE }, ids).keyStep,
    ).toMatch(/\(Bob\) saves x. It read “no x” earlier/);
});

it('stops on the write that copies a stale value, and not on an earlier write', () => {
  const cards: Card[] = [
    { write: 'y', value: { request: true } },
    { read: 'y' },
    { write: 'x', value: 9 },
    { write: 'x', value: { read: 'y' } },
  ];
  const promises = [{ forbid: [{ item: 'x', isNot: { item: 'y' } }] }];
  const ids = 'request.0 step.0 step.0 request.1 step.1 step.1 step.1 step.1 rest';
  expect(play(cards, { ...TWO_USERS, promises }, ids).keyStep).toContain('(Ann) sets x to 1. It read');
});

it('doesn’t blame a timeout that a card handles', () => {
  const log: Card[] = [{ call: 'log', at: 'bank' }, when('last', 'unknown')];
  const cards = [...log, ...REFUSE_IF_TAKEN, { write: 'x' }, CHARGE];
  const ids = 'request.0 request.1 lost-request.1 step.0 step.0 step.1 rest';
  expect(play(cards, { ...TWO_USERS, ...CHARGE_ONCE }, ids).keyStep).toContain('It read “no x” earlier');
});

it('stops on the one of two failures that the harm needs', () => {
  const users = [{ name: 'Ann', asks: 'main', retries: 'same key' } as const];
  const [harmless, harmful] = ['request.0 lost-request.0', 'request.0 step.0 step.0 crash.0'];
  for (const ids of [`${harmful} ${harmless} rest`, `${harmless} ${harmful} rest`])
    expect(
      play([...REFUSE_IF_TAKEN, CHARGE, { write: 'x' }], { users, ...CHARGE_ONCE }, ids).keyStep,
    ).toContain('crashes before it can save x');
});

it('stops on the write that comes last, if the other order does no harm', () => {
  const promises = [{ forbid: [{ item: 'x', is: 1 }] }];
  const { keyStep } = play(
    [{ write: 'x', value: { request: true } }],
    { ...TWO_USERS, promises },
    'request.1 rest',
  );
  expect(keyStep).toContain('(Ann) sets x to 1. Bob had already written this data.');
});

const SAVE_IF_UNCHANGED: Card = { write: 'y', value: { read: 'y', plus: 1 }, only: 'unchanged' };
const BOTH_TOLD_OK = TWO_USERS.users.map(({ name }) => ({ told: 'ok', user: name }) as const);

it.each<[string, Card[], string]>([
  ['before', [{ reply: 'ok' }, SAVE_IF_UNCHANGED], 'But its work can still fail.'],
  ['after', [SAVE_IF_UNCHANGED, { read: 'y' }], 'But it has saved nothing.'],
])('blames an ok %s a failed version check, and not the check', (_, cards, cause) => {
  const promises = [{ forbid: [...BOTH_TOLD_OK, { item: 'y', isNot: 2 }] }];
  const race = 'request.0 request.1 step.0 step.1 step.0 step.1 rest';
  const { keyStep } = play([{ read: 'y' }, ...cards], { ...TWO_USERS, promises }, race);
  expect(keyStep).toBe(`app tells Bob “ok”. ${cause}`);
});

it('blames no step if a card is missing, even after a crash', () => {
  const promises = [{ forbid: [{ item: 'x', is: 'missing' }] }];
  expect(play([{ write: 'y' }], { promises }, 'request.0 step.0 crash.0')).toMatchObject({
    keyStep: undefined,
    harm: { prop: { count: 0, label: 'no x' } },
  });
});
