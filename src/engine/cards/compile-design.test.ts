import { expect, it } from 'vitest';
import { parseDesign } from './cases/parse-design.fixture';
import { compileDesign } from './compile-design';
import { createDesign } from './designs.fixture';
import type { Card } from './schema';

const load = (steps: unknown[], changes: object = {}) =>
  compileDesign(parseDesign(JSON.stringify(createDesign(steps as Card[], changes))));

it.each([
  [{ read: 'constructor' }, 'card 2 (read constructor): There is no item “constructor”'],
  [{ write: 'x', expire: true }, 'expire'],
  [{ write: 'y', value: { read: 'x' } }, 'without reading “x”'],
  [{ write: 'x', only: 'unchanged' }, 'without reading “x”'],
  [{ if: 'y', then: [] }, 'needs exactly one of'],
  [{ if: 'last', is: 'failed', then: [] }, 'The last step can be'],
  [{ read: 'x', lock: true }, 'card 2 (read and lock x): A lock needs a transaction'],
  [{ transaction: [{ read: 'copy', lock: true }] }, 'card 3 (read and lock copy): A lock needs'],
  [{ transaction: [{ transaction: [] }] }, 'card 3 (transaction): A transaction can’t contain another'],
  [{ if: 'y', is: 0, then: [{ stop: true }], else: [{ ack: true }] }, 'card 4 (acknowledge the message)'],
  [{ if: 'y', isBelow: 'paid', then: [] }, 'card 2 (if y is less than paid): Only numbers'],
  [{ if: 'last', isAbove: 'ok', then: [] }, 'The last step can be'],
  [{ change: 'y', by: 'ten' }, 'The amount can be “ten”'],
  [{ change: 'y', by: { read: 'x' } }, 'without reading “x”'],
  [{ publish: 'db' }, 'There is no queue “db”'],
  [{ call: 'refund', at: 'bank', undoes: 'charge' }, 'There is no call “charge”'],
])('names the damaged card %j', (card, message) => {
  expect(() => load([{ read: 'y' }, card])).toThrow(message);
});

it('accepts a read in one branch only if the other branch stops', () => {
  const withElse = (cards: Card[]) => () =>
    load([
      { read: 'y' },
      { if: 'y', is: 0, then: [{ read: 'x' }], else: cards },
      { write: 'y', value: { read: 'x' } },
    ]);
  expect(withElse([])).toThrow('without reading “x”');
  expect(withElse([{ stop: true }])).not.toThrow();
});

it.each([
  [{ promises: [{ effect: 'chrage', atMost: 1 }] }, 'Promise 1: There is no call “chrage”'],
  [{ promises: [{ never: [{ told: 'ok', user: 'Bob' }] }] }, 'There is no user “Bob”'],
  [{ promises: [{ then: [{ item: 'x', is: { item: 'z' } }] }] }, 'There is no item “z”'],
  [{ users: [{ name: 'Ann', asks: 'pay' }] }, 'User “Ann”: There is no request flow “pay”'],
  [{ items: { x: { in: 'app' } } }, 'Item “x”: There is no database or cache “app”'],
  [{ promises: [{ never: [{ item: 'y', isAbove: 'missing' }] }] }, 'Promise 1: Only numbers'],
  [{ reliable: ['bnak'] }, 'There is no part “bnak”'],
])('rejects %j', (changes, message) => {
  expect(() => load([{ call: 'charge', at: 'bank' }], changes)).toThrow(message);
});

it('refuses a design that orders a text on its card, however far the text travels', () => {
  const withValue = (value: string | number) => {
    const design = createDesign(
      [{ write: 'y', value: { request: true } }, { read: 'y' }, { publish: 'jobs', value: { read: 'y' } }],
      { users: [{ name: 'Ann', asks: 'main', value }] },
    );
    const steps = [{ write: 'x', value: { request: true }, only: 'higher' }];
    return parseDesign(
      JSON.stringify({
        ...design,
        flows: [{ name: 'job', service: 'app', on: 'jobs', steps }, ...design.flows],
      }),
    );
  };
  const design = withValue('paid');
  expect(() => compileDesign(design)).toThrow(/“job”, card 1 .* can compare “paid”/);
  expect(() => compileDesign(withValue(2))).not.toThrow();
});
