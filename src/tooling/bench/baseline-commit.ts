// The baseline for the model checker benchmark: a hand-written breadth-first search of two-phase commit.

interface State {
  readonly resources: readonly string[];
  readonly manager: string;
  readonly prepared: readonly boolean[];
  /** Whether each resource manager has sent Prepared. */
  readonly sent: readonly boolean[];
  readonly decision: string;
}

const replaceAt = <T>(list: readonly T[], at: number, value: T): T[] => {
  const copy = list.slice();
  copy[at] = value;
  return copy;
};

function* successors(s: State, n: number): Generator<State> {
  for (let i = 0; i < n; i++) {
    if (s.manager === 'init' && s.sent[i]) yield { ...s, prepared: replaceAt(s.prepared, i, true) };
    if (s.resources[i] === 'working') {
      yield { ...s, resources: replaceAt(s.resources, i, 'prepared'), sent: replaceAt(s.sent, i, true) };
      yield { ...s, resources: replaceAt(s.resources, i, 'aborted') };
    }
    if (s.decision === 'commit') yield { ...s, resources: replaceAt(s.resources, i, 'committed') };
    if (s.decision === 'abort') yield { ...s, resources: replaceAt(s.resources, i, 'aborted') };
  }
  if (s.manager !== 'init') return;
  yield { ...s, manager: 'aborted', decision: 'abort' };
  if (s.prepared.every(Boolean)) yield { ...s, manager: 'committed', decision: 'commit' };
}

const toKey = (s: State): string =>
  `${s.resources.join(',')}|${s.manager}|${s.prepared.join(',')}|${s.sent.join(',')}|${s.decision}`;

/** Returns the number of reachable states with `n` resource managers. */
export function countCommitStates(n: number): number {
  const none = new Array<boolean>(n).fill(false);
  const resources = new Array<string>(n).fill('working');
  const start: State = { resources, manager: 'init', prepared: none, sent: none, decision: '' };
  const seen = new Set([toKey(start)]);
  const queue = [start];
  for (const state of queue) {
    for (const next of successors(state, n)) {
      const key = toKey(next);
      if (seen.has(key)) continue;
      seen.add(key);
      queue.push(next);
    }
  }
  return seen.size;
}
