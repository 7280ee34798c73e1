type Proposal = { ballot: number; value: string };
export type Acceptor = { promised: number; accepted?: Proposal; saveToDisk(): void };
// ---cut---
export function onPrepare(
  me: Acceptor,
  ballot: number,
) {
  if (ballot < me.promised) return 'rejected';
  me.promised = ballot;
  me.saveToDisk();
  return me.accepted ?? 'no value';
}

export function onAccept(
  me: Acceptor,
  p: Proposal,
) {
  if (p.ballot < me.promised) return 'rejected';
  me.promised = p.ballot;
  me.accepted = p;
  me.saveToDisk();
  return 'accepted';
}
