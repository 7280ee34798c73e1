type Replica = {
  isUp: boolean;
  term: number;
  stored: number;
};
// ---cut---
// First make the replicas refuse the old
// primary. term numbers the primaries: it says
// which of them wrote a replica's last entry.
export function choose(
  all: Replica[],
  acks: number,
) {
  // No valid position counts as no answer.
  const up = all.filter(
    (r) => r.isUp && r.term > 0 && r.stored > 0,
  );
  // The others may have the only copies.
  if (!acks || all.length - up.length >= acks)
    throw new Error('May lose writes');
  // Compare the last log entries on disk.
  up.sort(
    (a, b) =>
      b.term - a.term || b.stored - a.stored,
  );
  return up[0];
}
