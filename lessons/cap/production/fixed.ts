type Copy = {
  debit(
    cents: number,
    signal?: AbortSignal,
  ): Promise<'paid' | 'declined'>;
  balance(signal?: AbortSignal): Promise<number>;
};
export type Bank = {
  majority: Copy;
  local: Copy;
};
// ---cut---
// A partition is silent, so stop waiting.
const timeout = () => AbortSignal.timeout(1000);

// Money: give no answer rather than guess.
export function pay(bank: Bank, cents: number) {
  return bank.majority
    .debit(cents, timeout())
    .catch(() => 'unknown' as const);
}

// Display: answer, and say that it may be old.
export async function getBalance(bank: Bank) {
  const read = (copy: Copy) =>
    copy.balance(timeout());
  try {
    const cents = await read(bank.majority);
    return { cents, stale: false };
  } catch {
    const cents = await read(bank.local);
    return { cents, stale: true };
  }
}
