import { expect, it } from 'vitest';
import { compileDesign } from './compile-design';
import { describeRun } from './describe-run';
import { createDesign, readCase } from './designs.fixture';
import type { Move } from './moves';
import type { Card, Design } from './schema';

const ASK: Move = { kind: 'request', user: 0 };
const STEP: Move = { kind: 'step', execution: 0 };
const repeat = (count: number) => Array.from({ length: count }, () => STEP);

const tell = (design: Design, moves: readonly Move[]) =>
  describeRun(compileDesign(design), moves).events.map(({ text }) => text);

it('shows the values of messages, and calls only a redelivery another try', () => {
  const deliver = (message: number): Move => ({ kind: 'deliver', flow: 1, message });
  const story = tell(readCase('reported/not-a-retry'), [
    ASK,
    ...repeat(5),
    deliver(1),
    deliver(0),
    { kind: 'crash', execution: 0 },
    deliver(1),
  ]);
  expect(story.filter((text) => text.includes('jobs'))).toEqual([
    'billing sends a message with the value 1 to jobs.',
    'billing sends a message with the value 2 to jobs.',
    'jobs delivers a message with the value 2 to app (message 2, try 1).',
    'jobs delivers a message with the value 1 to app (message 1).',
    'jobs delivers a message with the value 2 to app (message 2, try 2).',
  ]);
});

it.each<[Card, string]>([
  [{ write: 'y', only: 'unchanged' }, 'the row has changed since it was read, from 0 to 5'],
  [{ write: 'y', only: 'absent' }, 'the row already exists'],
  [{ write: 'y', value: 5, only: 'higher' }, 'the row already exists as 5'],
  [{ write: 'y', value: 4, only: 'higher' }, 'that isn’t higher than the stored 5'],
  [{ change: 'x', by: -3, only: 'present' }, 'decrease x by 3, but the row is missing'],
  [{ delete: 'x' }, 'the row is missing'],
])('says why %j is refused', (card, reason) => {
  const design = createDesign([{ read: 'y' }, { write: 'y', value: 5 }, card]);
  expect(tell(design, [ASK, ...repeat(3)]).at(-1)).toContain(reason);
});

it.each<[Card, string]>([
  [{ write: 'x' }, 'app finds x in db.'],
  [{ write: 'x', value: 1 }, 'app reads x, and finds 1.'],
  [{ change: 'x', by: 1 }, 'app reads x, and finds 1.'],
])('tells a read after %j', (card, text) => {
  expect(tell(createDesign([card, { read: 'x' }]), [ASK, ...repeat(2)]).at(-1)).toBe(text);
});

it('says why a reply reaches no user', () => {
  const design = createDesign([{ reply: 'ok' }, { reply: 'ok' }]);
  expect(tell(design, [ASK, STEP, STEP]).at(-1)).toContain('Ann already has an answer');
  expect(tell(design, [ASK, { kind: 'slow', execution: 0 }, STEP]).at(-1)).toContain('Ann no longer waits');
});

it('tells a wait for a lock once, when it starts', () => {
  const users = ['Ann', 'Bob'].map((name) => ({ name, asks: 'main' }));
  const design = createDesign([{ transaction: [{ read: 'y', lock: true }, { write: 'x' }] }], { users });
  const story = tell(design, [ASK, STEP, { kind: 'request', user: 1 }, STEP]);
  expect(story.filter((text) => text.includes('waits'))).toEqual([
    'Bob sends the request “main”. app (Bob) waits for the lock on y.',
  ]);
});
