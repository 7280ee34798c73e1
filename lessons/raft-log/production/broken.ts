type Log = { lastTerm: number; length: number };
// ---cut---
export function mayVoteFor(
  candidate: Log,
  mine: Log,
) {
  return candidate.length >= mine.length;
}
