import { expect, it } from 'vitest';
import { compileDesign } from './compile-design';
import { createDesign, readCase } from './designs.fixture';
import { parseDesign } from './parse-design';
import { type Card, DesignError } from './schema';

const load = (steps: unknown[], changes: object = {}) =>
  compileDesign(parseDesign(JSON.stringify(createDesign(steps as Card[], changes))));

it.each([
  [{ raed: 'x' }, 'card 2: There is no card “raed”. Did you mean read?'],
  [null, 'card 2: Write a card as an object'],
  [{ read: 'constructor' }, 'card 2 (read constructor): There is no item “constructor”'],
  [{ write: 'x', only: 'new' }, 'card 2 (write x): only: must be "absent" or'],
  [{ write: 'x', expire: true }, 'has no member called expire'],
  [{ write: 'y', value: { read: 'x' } }, 'without reading “x”'],
  [{ write: 'x', only: 'unchanged' }, 'without reading “x”'],
  [{ if: 'y', then: [] }, 'needs exactly one of "is", "isNot"'],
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
  [{ users: [{ name: 'Ann\nIt holds.', asks: 'main' }] }, 'users.0.name'],
  [{ items: { x: { in: 'app' } } }, 'Item “x”: There is no database or cache “app”'],
  [{ promises: [{ never: [{ item: 'y', isAbove: 'missing' }] }] }, 'Promise 1: Only numbers'],
  [{ reliable: ['bnak'] }, 'There is no part “bnak”'],
  [{ users: [{ name: 'A'.repeat(61), asks: 'main' }] }, 'at most 60 characters'],
  [{ version: 2 }, 'has version 2'],
])('rejects %j', (changes, message) => {
  expect(() => load([{ call: 'charge', at: 'bank' }], changes)).toThrow(message);
});

it('rejects text that is cut short, huge or deeply nested', () => {
  const nested = `${'{"transaction":['.repeat(9_000)}${']}'.repeat(9_000)}`;
  const deep = JSON.stringify(createDesign([])).replace('"steps":[]', `"steps":[${nested}]`);
  for (const text of ['{"parts":', '[]', ' '.repeat(1_000_000), deep])
    expect(() => parseDesign(text)).toThrow(DesignError);
});

it('reads a file without promises', () => {
  expect(readCase('reported/no-promises').promises).toEqual([]);
});

it('opens a design that orders a text, and refuses it on its card, however far the text travels', () => {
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

it('removes direction controls from names', () => {
  expect(readCase('reported/right-to-left-name').users?.[0]?.name).toBe('Ann');
  expect(() => load([], { items: { x: { in: 'db' }, '\u202ex': { in: 'db' } } })).toThrow('invisible');
});

it('isolates a right-to-left name of full length everywhere, and only once', () => {
  const name = 'ש'.repeat(60);
  const { design, items } = load([{ read: `\u200f${name}` }], {
    items: { [name]: { in: 'db' } },
    about: name,
  });
  expect([...items.keys()]).toEqual([`\u2068${name}\u2069`]);
  expect(design.about).toBe(name);
  expect(parseDesign(JSON.stringify(design))).toEqual(design);
});
