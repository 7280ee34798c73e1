import { expect, it } from 'vitest';
import { listChoices } from '#/engine/designs/by-hand/choices';
import { getMoveId, Referee } from '#/engine/designs/by-hand/referee';
import { compileDesign } from '#/engine/designs/compile-design';
import { describeRun } from '#/engine/designs/describe-run';
import { createDesign } from '#/engine/designs/designs.fixture';
import type { Card, Design } from '#/engine/designs/schema';
import { createStage, findWorker, getContents, getPart } from './create-stage';
import { listFailureTags } from './draw-design';
import { getFlightMs, getPauseMs } from './replay-pace';
import { listTargets } from './stage-targets';
import { isServiceDown } from './stage-workers';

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
  const stage = createStage({ program, run, broken: position.broken[0] });
  const lanes = getPart(stage, program.flows[0]?.service ?? '').lanes.map(({ lifetimes }) => lifetimes);
  return {
    events,
    speech: stage.bubble?.text,
    workers: lanes.map((lane) =>
      findWorker(stage, lane, events.length)
        ?.lines.map(({ text }) => text)
        .join(' / '),
    ),
    tags: listFailureTags(stage, events.length).map(({ text }) => text),
    hasPadlock: getContents(stage, 'db', events.length).tokens.some(({ glyph }) => glyph === 'lock'),
    isDown: isServiceDown(events, lanes.flat(), events.length),
    targets: listTargets(stage, listChoices(program, position, String)),
    listTraces: (part: string) =>
      getContents(stage, part, events.length).traces.map(({ label, texts }) => `${label} ${texts.join()}`),
  };
}

it('keeps what each worker has read in sight after it ends, in the order of the users', () => {
  const { workers } = play([{ read: 'y' }, { change: 'y', by: 1 }], TWO_USERS, 'request.1 rest');
  expect(workers).toEqual(['Ann / read y: 1', 'Bob / read y: 0']);
});

it('shows who waits for a lock, and what its holder has not committed', () => {
  const { workers, hasPadlock, listTraces } = play(LOCKED, TWO_USERS, 'request.0 step.0 step.0 request.1');
  expect(hasPadlock).toBe(true);
  expect(workers).toEqual(['Ann / read y: 0 / has the lock', 'Bob / waits to read']);
  expect(listTraces('db')).toEqual(['not committed y: 1']);
});

it('shows no lock where a write only waits for another to commit', () => {
  const cards: Card[] = [{ transaction: [{ change: 'y', by: 1 }] }];
  expect(play(cards, TWO_USERS, 'request.0 step.0 request.1')).toMatchObject({
    workers: ['Ann', 'Bob / waits to write'],
    hasPadlock: false,
  });
});

it('removes the tag of a crash when another worker takes the place', () => {
  const users = ['Ann', 'Bob', 'Cy', 'Di'].map((name) => ({ name, asks: 'main' }));
  const moves = 'request.0 crash.0 request.1 request.2';
  expect(play([{ write: 'x' }], { users }, moves).tags).toEqual(['× crash']);
  expect(play([{ write: 'x' }], { users }, `${moves} request.3`).tags).toEqual([]);
});

it('shows a rollback after a crash, but not after a commit whose reply is lost', () => {
  expect(play(LOCKED, {}, 'request.0 step.0 step.0 crash.0').listTraces('db')).toEqual(['rolled back y: 1']);
  expect(play(LOCKED, {}, 'request.0 step.0 step.0 lost-reply.0').listTraces('db')).toEqual([]);
});

it.each([
  ['request.0 crash.0', true],
  ['request.0 crash.0 request.1', false],
  ['request.0 request.1 crash.0', false],
  ['request.0 lost-request.0', false],
])('after %s, shows the service as down: %s', (ids, isDown) => {
  expect(play(LOCKED, TWO_USERS, ids).isDown).toBe(isDown);
});

it.each([
  ['request', 'same key', 'try 2 / key A1 / already done', undefined],
  ['user', 'new key', 'try 2 / key A / already done', undefined],
  ['request', 'new key', 'try 2 / key A2', 'But “charge” happened twice.'],
] as const)('shows the %s’s key on a retry with the %s', (key, retries, retry, complaint) => {
  const { workers, speech, listTraces } = play(
    [{ call: 'charge', at: 'bank', key }],
    { users: [{ name: 'Ann', asks: 'main', retries }], promises: [{ effect: 'charge', atMost: 1 }] },
    'request.0 lost-reply.0 rest',
  );
  expect(workers[1]).toBe(retry);
  expect(speech).toBe(complaint);
  expect(listTraces('bank')).toEqual(complaint ? [] : ['same key charge']);
});

it('shows the write that has lost', () => {
  const write = { write: 'x', value: { request: true } } as const;
  expect(play([write], TWO_USERS, 'request.1 rest').listTraces('db')).toEqual(['overwritten x: 2']);
  expect(play([{ ...write, only: 'higher' }], TWO_USERS, 'request.1 rest').listTraces('db')).toEqual([
    'refused x: 1',
  ]);
});

it('lets a user say that the retries never end', () => {
  const users = [{ name: 'Ann', asks: 'main', retries: 'same key', insists: true } as const];
  expect(play([{ read: 'x', stop: true }], { users }, 'rest').speech).toBe('I have to retry for ever.');
});

it('offers a late request, a worker and a user as separate targets', () => {
  const users = TWO_USERS.users.map((user) => ({ ...user, retries: 'same key' as const }));
  const { targets } = play([{ write: 'x' }], { users }, 'request.0 late.0 request.1');
  const moves = targets.map(({ choices }) => choices.map(({ move }) => move && getMoveId(move)).join(' '));
  expect(moves.sort()).toEqual(['request.0 give-up.0', 'step.0', 'step.1']);
});

it('lingers on the failure, on the last change and at the end', () => {
  const { events } = play([{ write: 'x' }], TWO_USERS, 'request.0 lost-request.0 rest');
  expect(events.map((event) => getFlightMs(event) + getPauseMs(events, event) > 1500)).toEqual([
    false,
    true,
    false,
    true,
    true,
  ]);
});
