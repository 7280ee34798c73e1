// The baseline for the model checker benchmark: a hand-written breadth-first search of two-phase commit.

interface State {
  readonly resources: readonly string[];
  readonly manager: string;
  readonly prepared: readonly boolean[];
  /** Whether each resource manager has sent Prepared. */
  readonly sentPrepared: readonly boolean[];
  readonly decision: string;
}

const replaceAt = <T>(list: readonly T[], index: number, value: T): T[] => {
  const copy = list.slice();
  copy[index] = value;
  return copy;
};

function* getSuccessors(state: State, resourceCount: number): Generator<State> {
  for (let i = 0; i < resourceCount; i++) {
    if (state.manager === 'init' && state.sentPrepared[i])
      yield { ...state, prepared: replaceAt(state.prepared, i, true) };
    if (state.resources[i] === 'working') {
      yield {
        ...state,
        resources: replaceAt(state.resources, i, 'prepared'),
        sentPrepared: replaceAt(state.sentPrepared, i, true),
      };
      yield { ...state, resources: replaceAt(state.resources, i, 'aborted') };
    }
    if (state.decision === 'commit')
      yield { ...state, resources: replaceAt(state.resources, i, 'committed') };
    if (state.decision === 'abort') yield { ...state, resources: replaceAt(state.resources, i, 'aborted') };
  }
  if (state.manager !== 'init') return;
  yield { ...state, manager: 'aborted', decision: 'abort' };
  if (state.prepared.every(Boolean)) yield { ...state, manager: 'committed', decision: 'commit' };
}

const toKey = (state: State): string =>
  `${state.resources.join(',')}|${state.manager}|${state.prepared.join(',')}|${state.sentPrepared.join(',')}|${state.decision}`;

/** Returns the number of reachable states with `n` resource managers. */
export function countCommitStates(resourceCount: number): number {
  const allFalse = new Array<boolean>(resourceCount).fill(false);
  const resources = new Array<string>(resourceCount).fill('working');
  const initialState: State = {
    resources,
    manager: 'init',
    prepared: allFalse,
    sentPrepared: allFalse,
    decision: '',
  };
  const seen = new Set([toKey(initialState)]);
  const queue = [initialState];
  for (const state of queue) {
    for (const next of getSuccessors(state, resourceCount)) {
      const key = toKey(next);
      if (seen.has(key)) continue;
      seen.add(key);
      queue.push(next);
    }
  }
  return seen.size;
}
