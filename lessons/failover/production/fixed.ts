type Replica = {
  isUp: boolean;
  term: number;
  stored: number;
};
// ---cut---
export function choose(
  all: Replica[],
  acks: number,
) {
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
