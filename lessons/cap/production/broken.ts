import type { Bank } from './fixed';
// ---cut---
export function pay(bank: Bank, cents: number) {
  return bank.majority
    .debit(cents)
    .catch(() => bank.local.debit(cents));
}
