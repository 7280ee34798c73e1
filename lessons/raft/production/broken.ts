type State = {
  term: number;
  votedFor: string | null;
};
type Server = {
  state: State;
  disk: { writeAndSync(state: State): void };
};
// ---cut---
// At startup, state is read from the disk.
export function onRequestVote(
  { state }: Server,
  term: number,
  candidate: string,
) {
  if (term > state.term) {
    state.term = term;
    state.votedFor = null;
  }
  if (term < state.term) return false;
  state.votedFor ??= candidate;
  return state.votedFor === candidate;
}
