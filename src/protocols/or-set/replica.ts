/**
 * A device with a replica of the list. It applies edits locally, and resends its full state until each peer
 * replies with a state that includes it.
 */

import { type Context, canonicalJson, type NodeId, type Role } from '#/sim';
import { getParam } from './mutants';
import {
  addItem,
  createPayload,
  formatPayload,
  type MergeRule,
  mergePayloads,
  type Payload,
  removeItem,
} from './payload';

export interface ListMessages {
  list: Payload;
  merged: Payload;
}

export type ListParams = {
  readonly merge: MergeRule;
  /** Whether the payload is resent until every peer has it. */
  readonly repeats: boolean;
  /** Whether tombstones are retained forever. */
  readonly keepsDeletions: boolean;
  readonly versions: 'counter' | 'wall clock';
  /** The resend interval; 0 sends once. */
  readonly againUs: number;
  readonly mutant: string;
};

export interface ListDisk {
  list: Payload;
}

type ListContext = Context<ListMessages, ListParams, ListDisk>;

export interface ReplicaState {
  /** The peers that may lack some of this replica's changes. */
  unsyncedPeers: readonly NodeId[];
}

const KEY = 'list';
const RESEND_TIMER = 'tell again';

export const getPayload = (durable: Partial<ListDisk>): Payload => durable[KEY] ?? createPayload();

const readPayload = (ctx: ListContext): Payload => ctx.durable(KEY) ?? createPayload();

const isEqual = (a: Payload, b: Payload): boolean => canonicalJson(a) === canonicalJson(b);

const save = (ctx: ListContext, list: Payload): void => ctx.persist(KEY, list);

function syncPeers(ctx: ListContext, state: ReplicaState): void {
  for (const peer of state.unsyncedPeers) ctx.send(peer, 'list', readPayload(ctx));
  const { againUs } = ctx.params;
  if (getParam(ctx, 'repeats') === false) state.unsyncedPeers = [];
  else if (againUs > 0 && state.unsyncedPeers.length > 0) ctx.after(RESEND_TIMER, againUs);
}

const getPeers = (ctx: ListContext): readonly NodeId[] =>
  ctx.nodes('replica').filter((id) => id !== ctx.self);

export const replica: Role<ReplicaState, ListMessages, ListParams, ListDisk> = {
  init: (): ReplicaState => ({ unsyncedPeers: [] }),
  onInvoke(ctx, state, { f, id, value }) {
    const before = readPayload(ctx);
    const item = String(value);
    const at = ctx.params.versions === 'wall clock' ? ctx.now() : before.last.at + 1;
    const last = { at, by: ctx.self };
    const { next, tags } = f === 'add' ? addItem(before, item, last) : removeItem(before, item, last);
    save(ctx, next);
    ctx.complete(id, 'ok', { as: 'value', value: [...tags] });
    state.unsyncedPeers = getPeers(ctx);
    syncPeers(ctx, state);
  },
  onMessage(ctx, state, { body, from, kind }) {
    const [local, remote] = [readPayload(ctx), body];
    const merged = mergePayloads(getParam(ctx, 'merge') as MergeRule, local, remote);
    const isPeerCurrent = isEqual(merged, remote);
    const stored =
      isPeerCurrent && getParam(ctx, 'keepsDeletions') === false ? { ...merged, removed: [] } : merged;
    if (!isEqual(stored, local)) save(ctx, stored);
    if (isPeerCurrent) {
      state.unsyncedPeers = state.unsyncedPeers.filter((peer) => peer !== from);
      if (state.unsyncedPeers.length === 0) ctx.cancel(RESEND_TIMER);
    }
    if (kind === 'list') ctx.send(from, 'merged', merged);
  },
  onTimer: (ctx, state) => syncPeers(ctx, state),
  /** Acknowledgements are forgotten in a crash. */
  onRecover(ctx): ReplicaState {
    const state = { unsyncedPeers: getPeers(ctx) };
    syncPeers(ctx, state);
    return state;
  },
  describe({ unsyncedPeers }, durable) {
    const list = getPayload(durable);
    return {
      label: formatPayload(list),
      emphasis: 'ring',
      facts: [
        { name: 'additions', value: list.tags.join(', ') || 'none' },
        { name: 'deleted additions', value: list.removed.join(', ') || 'none' },
        { name: 'may not have everything', value: unsyncedPeers.join(', ') || 'nobody' },
      ],
    };
  },
};
