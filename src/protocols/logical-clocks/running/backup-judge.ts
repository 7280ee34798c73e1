/** Judges backups, order by order. An order is wrong if a backup as of some time has a step without its cause. */

import { getMessageKey } from '#/engine/running/message-key';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Params } from '#/engine/sim';
import { ms } from '#/engine/units';
import { maxClock } from '../../time/timestamp';
import { ZERO_TIME } from '../timestamps';
import type { Job, Timestamped } from '../types';
import { explainBackup } from './explain-backup';
import { SERVERS } from './order';
import { findOrphan, getErrorUs, listLeftOut, type StampedOrder, type Step } from './stamped-order';

/**
 * `hidden-error`: it is right, although a timestamp is at least 100 ms from the true time.
 * `future-order`: Shop stamped it with a time that hadn't come yet.
 * `true-time-rejected`: a server rejected a timestamp that was exactly the true time.
 */
export type BackupTag = Status | 'hidden-error' | 'future-order' | 'true-time-rejected';

export interface BackupFacts {
  /** The order that ended last. */
  readonly order: StampedOrder | null;
  readonly rejectedCount: number;
}

const LARGE_ERROR_US = 100 * ms;

function getStatus(order: StampedOrder): Status {
  if (findOrphan(order)) return 'wrong';
  // An order that stops after its payment has had an effect.
  if (order.rejection || order.drop) return order.steps.length > 1 ? 'unknown' : 'error';
  return listLeftOut(order).length > 0 ? 'unsynced' : 'right';
}

function listTags(order: StampedOrder, status: Status): BackupTag[] {
  const { steps, rejection } = order;
  const [first, last] = [steps[0] as Step, steps.at(-1) as Step];
  const tags: BackupTag[] = [status];
  if (status === 'right' && getErrorUs(order) >= LARGE_ERROR_US) tags.push('hidden-error');
  if (first.time.l > first.at) tags.push('future-order');
  if (rejection && last.time.l === last.at) tags.push('true-time-rejected');
  return tags;
}

export function createBackupJudge(
  _params: Params,
  report: (outcome: Outcome<BackupTag>) => void,
): RunningJudge<BackupFacts> {
  const openOrders = new Map<string, StampedOrder>();
  const messagesInFlight = new Map<string, EntryOf<'sent'>>();
  let facts: BackupFacts = { order: null, rejectedCount: 0 };
  /** The message that a server is handling, and its order if it has one. */
  let arrival:
    | { readonly delivery: EntryOf<'delivered'>; readonly order: StampedOrder | undefined }
    | undefined;
  let ready = { time: ZERO_TIME, entries: [] as readonly Entry[] };

  function endOrder(order: StampedOrder, { at: endUs }: Entry): void {
    const { op: id, node, at: startUs } = order.invoked;
    const status = getStatus(order);
    const tags = listTags(order, status);
    openOrders.delete(id);
    facts = { order, rejectedCount: facts.rejectedCount + (order.rejection ? 1 : 0) };
    report({ id, node, startUs, endUs, status, listTags: () => tags, explain: () => explainBackup(order) });
  }

  function onSave(entry: EntryOf<'persisted'>): void {
    const { key, value, node, at } = entry;
    if (key === 'rejected' && arrival?.order) {
      arrival.order.rejection = arrival.delivery;
      endOrder(arrival.order, entry);
    }
    if (key !== 'log') return;
    const [line] = value as unknown as [Omit<Step, 'node' | 'at'>];
    const order = openOrders.get(line.call);
    if (!order || node === null) throw new Error(`No open order has the line of ${line.call}.`);
    order.steps.push({ node, at, ...line });
    if (order.steps.length === SERVERS.length) endOrder(order, entry);
  }

  function onMessage(entry: EntryOf<'sent' | 'delivered' | 'dropped'>): void {
    const key = getMessageKey(entry);
    const sent = entry.type === 'sent' ? entry : (messagesInFlight.get(key) as EntryOf<'sent'>);
    const { call = '', time = ZERO_TIME } = sent.body as Partial<Job & Timestamped>;
    const order = openOrders.get(call);
    order?.entries.push(entry);
    if (entry.type === 'sent') messagesInFlight.set(key, entry);
    else messagesInFlight.delete(key);
    if (entry.type === 'delivered') {
      arrival = { delivery: entry, order };
      if (entry.kind === 'notify' && maxClock(ready.time, time) === time)
        ready = { time, entries: [sent, entry] };
    }
    if (entry.type !== 'dropped' || !order) return;
    order.drop = entry;
    endOrder(order, entry);
  }

  return {
    onEntry(entry) {
      if (entry.type === 'invoked')
        openOrders.set(entry.op, { invoked: entry, steps: [], entries: [], ready: ready.entries });
      if (entry.type === 'persisted') onSave(entry);
      if (entry.type === 'sent' || entry.type === 'delivered' || entry.type === 'dropped') onMessage(entry);
    },
    getFacts: () => facts,
  };
}
