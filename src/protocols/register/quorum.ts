/**
 * As many copies as somebody says: a write is kept here, sent to all, and answered once `writeCopies` have it; a read asks
 * until it has seen `readCopies`, and takes the latest. Every read sees every write that had ended before where the two
 * numbers make more than there are replicas. It is no majority register: a read writes nothing back, and two writers at
 * once may make versions of one number.
 */

import type { Context, NodeId } from '#/sim';
import { held, written } from './cell';
import type { Request } from './client';
import { cellOf, keep, servedBefore } from './disk';
import { finish } from './majority';
import { enoughFor, others, type Quest, type ReplicaState, startWaiting } from './state';

export function byQuorum(ctx: Context, state: ReplicaState, request: Request, from: NodeId): void {
  const { call, f, key, value } = request;
  const isRead = f === 'read';
  if (Object.hasOwn(state.quests, call) || (!isRead && servedBefore(ctx, call) !== null)) return;
  const mine = cellOf(ctx, state, key);
  const best = isRead ? mine : written(mine, value, ctx.self);
  const answer = isRead ? held(mine) : value;
  const quest: Quest = {
    ...{ request, from, phase: isRead ? 'asking' : 'storing', heard: [ctx.self] },
    ...{ best, answer },
  };
  state.quests[call] = quest;
  const isEnough = enoughFor(ctx, quest) <= 1;
  if (!isRead) {
    keep(ctx, { key, cell: best, call, answer });
    for (const peer of others(ctx)) ctx.send(peer, 'store', { call, key, cell: best as never });
  } else if (!isEnough) for (const peer of others(ctx)) ctx.send(peer, 'query', { call, key });
  if (isEnough) finish(ctx, state, quest);
  else startWaiting(ctx, call);
}
