import { expect, it } from 'vitest';
import { createCall, startService } from '#/course/author/faults.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

function createCopy(): fixed.Bank['local'] {
  let balance = 100;
  return {
    balance: async () => balance,
    async debit(cents) {
      if (cents > balance) return 'declined';
      balance -= cents;
      return 'paid';
    },
  };
}

/** Alice can reach the majority, and Bob can't. Each takes 60 from an account with 100. */
async function withdrawDuringPartition(pay: typeof fixed.pay) {
  const fail = () => Promise.reject(new Error('Timed out'));
  const alice = { majority: createCopy(), local: createCopy() };
  const bob = { majority: { debit: fail, balance: fail }, local: createCopy() };
  return { alice, bob, outcomes: [await pay(alice, 60), await pay(bob, 60)] };
}

it('only the broken version pays out more than the account holds', async () => {
  expect((await withdrawDuringPartition(broken.pay)).outcomes).toEqual(['paid', 'paid']);
  expect((await withdrawDuringPartition(fixed.pay)).outcomes).toEqual(['paid', 'unknown']);
});

it('the fixed version shows a balance on both sides, and marks the stale one', async () => {
  const { alice, bob } = await withdrawDuringPartition(fixed.pay);
  expect(await fixed.getBalance(alice)).toEqual({ cents: 40, stale: false });
  expect(await fixed.getBalance(bob)).toEqual({ cents: 100, stale: true });
});

it.each(['silence', 'slow body', 'lost'] as const)(
  'after the reply %j from the majority, the fixed version pays nothing locally, and shows a stale balance',
  async (reply) => {
    const call = createCall(await startService(reply));
    const majority: fixed.Bank['majority'] = {
      debit: (_cents, signal) => call(signal).then(() => 'paid'),
      balance: (signal) => call(signal).then(Number),
    };
    const bank = { majority, local: createCopy() };
    expect(await fixed.pay(bank, 60)).toBe('unknown');
    expect(await fixed.getBalance(bank)).toEqual({ cents: 100, stale: true });
    await expect(fixed.getBalance({ majority, local: majority })).rejects.toThrow();
  },
);
