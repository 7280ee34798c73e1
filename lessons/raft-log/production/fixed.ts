type Log = { lastTerm: number; length: number };
// ---cut---
export function mayVoteFor(
  candidate: Log,
  mine: Log,
) {
  if (candidate.lastTerm !== mine.lastTerm)
    return candidate.lastTerm > mine.lastTerm;
  return candidate.length >= mine.length;
}
