/**
 * A resource manager (RM in the paper). It prepares or aborts on its own; once prepared, it waits for the
 * decision.
 */

import type { NodeId, View } from '#/sim';
import { diskOf, nodesOf, stateOf } from '../selectors';
import { hasMutation, persistThenSend } from './mutants';
import type { CommitContext, CommitDisk, CommitRole } from './types';

interface ResourceState {
  state: 'working' | 'prepared' | 'committed' | 'aborted' | 'not taking part';
}

export const getMembers = (ctx: CommitContext): readonly NodeId[] =>
  ctx.nodes('resource').slice(0, ctx.params.resourceManagers);

function init(ctx: CommitContext): ResourceState {
  const { prepareUs, refuseUs, refusing } = ctx.params;
  const members = getMembers(ctx);
  const index = members.indexOf(ctx.self);
  if (index < 0) return { state: 'not taking part' };
  // The model checker fires these timers in either order. In a timed run, the last `refusing` members abort
  // first.
  const willAbort = index >= members.length - refusing;
  ctx.after('prepare', prepareUs);
  ctx.after('abort', willAbort ? prepareUs >> 1 : refuseUs);
  return { state: 'working' };
}

export const resourceManager: CommitRole<ResourceState> = {
  init,
  onTimer(ctx, state, timer) {
    ctx.cancel('prepare');
    if (timer.name === 'abort') {
      persistThenSend(ctx, 'aborted', () => {});
      state.state = 'aborted';
      return;
    }
    if (!hasMutation(ctx, 'prepared-may-abort')) ctx.cancel('abort');
    state.state = 'prepared';
    const [manager] = ctx.nodes('manager');
    persistThenSend(ctx, 'prepared', () => ctx.send(manager as NodeId, 'prepared'));
  },
  onMessage(ctx, state, message) {
    const decision = message.kind === 'commit' ? 'committed' : 'aborted';
    if (state.state === decision) return;
    ctx.cancel('prepare');
    ctx.cancel('abort');
    state.state = decision;
    persistThenSend(ctx, decision, () => {});
  },
  /** A prepared resource manager must keep waiting: the manager may have received its message. */
  onRecover(ctx, durable): ResourceState {
    return durable.state === undefined ? init(ctx) : { state: durable.state };
  },
  describe: (state) => ({
    label: state.state,
    emphasis: state.state === 'committed' ? 'filled' : state.state === 'prepared' ? 'ring' : 'outline',
    facts: [{ name: 'state', value: state.state }],
  }),
};

/** Returns each resource manager's state, read from disk if it is down. */
export function getResourceStates(view: View): readonly string[] {
  return nodesOf(view, 'resource').map(
    (node) => stateOf<ResourceState>(node)?.state ?? diskOf<CommitDisk>(node).state ?? 'working',
  );
}
