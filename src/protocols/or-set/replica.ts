/**
 * A device with a copy of the list. Its user changes the copy, also offline. The device sends its whole copy to the others, again and
 * again, until each has answered with a copy that has everything.
 */

import { type Context, canonical, type Json, type NodeId, type Role } from '#/sim';
import { setting } from './mistakes';
import { added, first, itemsOf, type Merge, merged, type Payload, removed } from './payload';

export interface ReplicaState {
  /** Devices that may not have all that this one has. */
  behind: readonly NodeId[];
}

const KEY = 'list';
const TIMER = 'tell again';

export const payloadIn = (durable: Readonly<Record<string, Json>>): Payload =>
  (durable[KEY] as unknown as Payload | undefined) ?? first();

const payloadOf = (ctx: Context): Payload => (ctx.durable(KEY) as unknown as Payload | undefined) ?? first();

const same = (a: Payload, b: Payload): boolean =>
  canonical(a as unknown as Json) === canonical(b as unknown as Json);

const save = (ctx: Context, list: Payload): void => ctx.persist(KEY, list as unknown as Json);

function tell(ctx: Context, state: ReplicaState): void {
  for (const peer of state.behind) ctx.send(peer, 'list', payloadOf(ctx) as unknown as Json);
  const againUs = ctx.params.againUs as number;
  if (setting(ctx, 'repeats') === false) state.behind = [];
  else if (againUs > 0 && state.behind.length > 0) ctx.after(TIMER, againUs);
}

const others = (ctx: Context): readonly NodeId[] => ctx.nodes('replica').filter((id) => id !== ctx.self);

export const replica: Role = {
  init: (): ReplicaState => ({ behind: [] }),
  onInvoke(ctx, state: ReplicaState, { f, id, value }) {
    const before = payloadOf(ctx);
    const item = String(value);
    const at = ctx.params.versions === 'wall clock' ? ctx.now() : before.last.at + 1;
    const last = { at, by: ctx.self };
    const { next, tags } = f === 'add' ? added(before, item, last) : removed(before, item, last);
    save(ctx, next);
    ctx.complete(id, 'ok', { as: 'value', value: [...tags] });
    state.behind = others(ctx);
    tell(ctx, state);
  },
  onMessage(ctx, state: ReplicaState, { body, from, kind }) {
    const [mine, theirs] = [payloadOf(ctx), body as unknown as Payload];
    const both = merged(setting(ctx, 'merge') as Merge, mine, theirs);
    const hasAll = same(both, theirs);
    const kept = hasAll && setting(ctx, 'keepsDeletions') === false ? { ...both, removed: [] } : both;
    if (!same(kept, mine)) save(ctx, kept);
    if (hasAll) {
      state.behind = state.behind.filter((peer) => peer !== from);
      if (state.behind.length === 0) ctx.cancel(TIMER);
    }
    if (kind === 'list') ctx.send(from, 'merged', both as unknown as Json);
  },
  onTimer: (ctx, state: ReplicaState) => tell(ctx, state),
  /** After a restart, nobody is known to have heard of anything. */
  onRecover(ctx): ReplicaState {
    const state = { behind: others(ctx) };
    tell(ctx, state);
    return state;
  },
  describe({ behind }: ReplicaState, durable) {
    const list = payloadIn(durable);
    return {
      words: itemsOf(list).join(', ') || 'empty',
      emphasis: 'ring',
      facts: [
        { name: 'additions', value: list.tags.join(', ') || 'none' },
        { name: 'deleted additions', value: list.removed.join(', ') || 'none' },
        { name: 'may not have everything', value: behind.join(', ') || 'nobody' },
      ],
    };
  },
};
