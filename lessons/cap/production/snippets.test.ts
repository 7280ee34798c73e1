import { expect, it } from 'vitest';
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
