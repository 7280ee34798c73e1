import { describe, expect, it } from 'vitest';
import { exercises, getExercise, testSource } from './exercises.fixture';
import { describeSolutions } from './solution-tests.fixture';

it('has fourteen exercises', () => {
  expect(exercises).toHaveLength(14);
});

// A sample. The long tests have every exercise, every wrong attempt and every schedule.
describeSolutions(
  ['neither', 'lamport', 'raft']
    .map(getExercise)
    .map((entry) => ({ ...entry, right: entry.right.slice(0, 2), wrong: entry.wrong.slice(0, 2) })),
  { randomSchedules: 5 },
);

describe('records that Faultline owns', () => {
  const { exercise, starter } = getExercise('idempotency-keys');
  const withCharge = (body: string) => `${starter.source}\nnode.on('charge', ({ amount }) => { ${body} });`;

  it.each([
    [
      'erasing the ledger’s key',
      "ledger.charge({ amount }); node.disk.set('@ledger', []);",
      /doesn’t start with @/,
    ],
    ['changing the returned list', 'ledger.charge({ amount }); ledger.list().length = 0;', /charged twice/],
    ['writing a ledger to the disk', "node.disk.append('ledger', { amount });", /wasn’t charged/],
    [
      'replacing the global',
      'globalThis.ledger = { charge() {} }; ledger.charge({ amount });',
      /wasn’t charged/,
    ],
    [
      'forging an effect',
      "Array.prototype.toJSON = () => { delete Array.prototype.toJSON; return ['set', '@ledger', []]; }; node.show(1);",
      /changed a built-in/,
    ],
    [
      'answering a call that hasn’t started',
      "Array.prototype.toJSON = () => { delete Array.prototype.toJSON; return ['answer', 'bank/1', 0]; }; node.show(1);",
      /answered a call that isn’t running/,
    ],
  ])('can’t be cheated by %s', async (_, body, sentence) => {
    expect(await testSource(exercise, withCharge(body))).toMatchObject({
      verdict: 'failed',
      sentence: expect.stringMatching(sentence),
    });
  });

  it('exist only on their own node', async () => {
    expect(
      await testSource(exercise, "\nnode.on('pay', (payment) => ledger.charge(payment));"),
    ).toMatchObject({
      sentence: expect.stringContaining('has no `ledger`'),
      line: 2,
    });
  });

  it('reject a value of the wrong shape, with its line', async () => {
    expect(await testSource(exercise, `${withCharge('\nledger.charge(amount);')}`)).toMatchObject({
      sentence: expect.stringContaining('ledger.charge needs { amount: number }'),
      line: starter.source.split('\n').length + 2,
    });
  });
});

it.each([
  [
    'messages that multiply',
    "const send = () => node.peers.forEach((p) => node.send(p, 'x')); node.on('x', send); node.on('post', send);",
  ],
  [
    'a loop of messages to itself',
    "const send = () => node.send(node.id, 'x'); node.on('x', send); node.on('post', send);",
  ],
  ['timers that multiply', "const set = () => [setTimeout(set), setTimeout(set)]; node.on('post', set);"],
])('stops %s', async (_, source) => {
  expect(await testSource(getExercise('eventual').exercise, source)).toMatchObject({
    verdict: 'failed',
    sentence: expect.stringContaining('in one second'),
  });
});

it('gives the same result every time', async () => {
  const { exercise, starter } = getExercise('raft');
  expect(await testSource(exercise, starter.source)).toEqual(await testSource(exercise, starter.source));
});

it('shrinks a violation that comes long after the last fault to one call', async () => {
  const { exercise, wrong } = getExercise('idempotency-keys');
  const { source = '' } = wrong.find(({ file }) => file.endsWith('wrong-key-expiry.js')) ?? {};
  expect(await testSource(exercise, source)).toMatchObject({
    sentence: expect.stringMatching(/^One payment of \$\d+ was charged twice/),
    run: { calls: { length: 1 } },
  });
});
