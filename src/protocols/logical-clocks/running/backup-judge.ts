/** Judges backups, order by order. An order is wrong if a backup as of some time has a step without its cause. */

import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Params } from '#/engine/sim';
import { maxClock } from '../../time/timestamp';
import { ZERO_TIME } from '../timestamps';
import type { Job, Timestamped } from '../types';
import { explainBackup } from './explain-backup';
import { SERVERS } from './order';
import { findOrphan, listLeftOut, type StampedOrder, type Step } from './stamped-order';

/**
 * `future-order`: Shop stamped it with a time that hadn't come yet.
 * `true-time-rejected`: a server rejected a timestamp that was exactly the true time.
 */
export type BackupTag = Status | 'future-order' | 'true-time-rejected';

export interface BackupFacts {
  /** The order that ended last. */
  readonly order: StampedOrder | null;
  /** How many orders have ended with the tag `future-order`. */
  readonly futureCount: number;
}

const getTime = (message: LoggedMessage | undefined) =>
  (message?.sent.body as Timestamped | undefined)?.time ?? ZERO_TIME;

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
  if (first.time.l > first.at) tags.push('future-order');
  if (rejection && last.time.l === last.at) tags.push('true-time-rejected');
  return tags;
}

export function createBackupJudge(
  _params: Params,
  report: (outcome: Outcome<BackupTag>) => void,
): RunningJudge<BackupFacts> {
  const openOrders = new Map<string, StampedOrder>();
  const ledger = new Ledger(({ body }) => openOrders.get((body as Partial<Job>).call ?? ''));
  let facts: BackupFacts = { order: null, futureCount: 0 };
  let ready: LoggedMessage | undefined;

  function endOrder(order: StampedOrder, { at: endUs }: Entry): void {
    const { op: id, node, at: startUs } = order.invoked;
    const status = getStatus(order);
    const tags = listTags(order, status);
    openOrders.delete(id);
    facts = { order, futureCount: facts.futureCount + Number(tags.includes('future-order')) };
    report({ id, node, startUs, endUs, status, listTags: () => tags, explain: () => explainBackup(order) });
  }

  function onSave(entry: EntryOf<'persisted'>): void {
    const { key, value, node, at } = entry;
    const { subject: rejected, end } = ledger.trigger ?? {};
    if (key === 'rejected' && rejected && end?.type === 'delivered') {
      rejected.rejection = end;
      endOrder(rejected, entry);
    }
    if (key !== 'log') return;
    const [line] = value as unknown as [Omit<Step, 'node' | 'at'>];
    const order = openOrders.get(line.call);
    if (!order || node === null) throw new Error(`No open order has the line of ${line.call}.`);
    order.steps.push({ node, at, ...line });
    if (order.steps.length === SERVERS.length) endOrder(order, entry);
  }

  function onMessage(message: LoggedMessage<StampedOrder | undefined>, entry: Entry): void {
    const order = message.subject;
    if (entry.type === 'sent') order?.messages.push(message);
    if (entry.type === 'delivered' && entry.kind === 'notify') {
      const time = getTime(message);
      if (maxClock(getTime(ready), time) === time) ready = message;
    }
    if (entry.type !== 'dropped' || !order) return;
    order.drop = entry;
    endOrder(order, entry);
  }

  return {
    onEntry(entry) {
      const message = ledger.read(entry);
      if (entry.type === 'invoked')
        openOrders.set(entry.op, { invoked: entry, steps: [], messages: [], ready });
      if (entry.type === 'persisted') onSave(entry);
      if (message) onMessage(message, entry);
    },
    getFacts: () => facts,
  };
}
