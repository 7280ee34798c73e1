type Copy = {
  debit(
    cents: number,
  ): Promise<'paid' | 'declined'>;
  balance(): Promise<number>;
};
export type Bank = {
  majority: Copy;
  local: Copy;
};
// ---cut---
// Money: give no answer rather than guess.
export function pay(bank: Bank, cents: number) {
  return bank.majority
    .debit(cents)
    .catch(() => 'unknown' as const);
}

// Display: answer, and say that it may be old.
export async function getBalance(bank: Bank) {
  try {
    const cents = await bank.majority.balance();
    return { cents, stale: false };
  } catch {
    const cents = await bank.local.balance();
    return { cents, stale: true };
  }
}
