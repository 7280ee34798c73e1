/** Judges cancellations, order by order. One is wrong if it is saved with an earlier timestamp than its order. */

import { asMessage } from '#/engine/contracts/selectors';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros, Params } from '#/engine/sim';
import { ms } from '#/engine/units';
import { type Cancellation, compareSaves } from './cancellation';
import { explainCancellation } from './explain-cancellation';
import { getOrderId, type OrderMessages } from './order-roles';

/**
 * `cancelled`: the cancellation is saved, and has the later timestamp.
 * `lucky`: so it is, although the clocks were further apart than the wait, and B hadn't heard of the order.
 * `covered`: so it is, and each wait was at least as long as the clocks were apart, which was 80 ms or more.
 * `only-ordered`: the order is saved, but B got no timestamp from T for the cancellation.
 */
export type CancellationTag = Status | 'cancelled' | 'lucky' | 'covered' | 'only-ordered';

export interface CancellationFacts {
  /** Of the order that ended last. Null if a write of it wasn't saved. */
  readonly saveUs: Micros | null;
  /** Of the order that began last, once it has ended. */
  readonly status: Status | null;
}

const LARGE_SKEW_US = 80 * ms;

function getCall(sent: EntryOf<'sent'>): string {
  const { body } = asMessage<OrderMessages>(sent);
  if ('cells' in body) return body.cells['']?.call ?? '';
  return 'call' in body ? body.call : String(body.requestId);
}

function listTags(cancellation: Cancellation): [Status, ...CancellationTag[]] {
  const { saves, failure, missedUpdate, isUpdateFirst } = cancellation;
  const comparison = compareSaves(cancellation);
  if (!comparison) return saves[1] && failure?.type === 'dropped' ? ['unknown', 'only-ordered'] : ['unknown'];
  if (comparison.isReversed) return ['wrong'];
  const tags: [Status, ...CancellationTag[]] = [missedUpdate ? 'unsynced' : 'right', 'cancelled'];
  const { order, cancel, waitUs } = comparison;
  const skewUs = order.arrival.local - order.arrival.at - (cancel.arrival.local - cancel.arrival.at);
  if (skewUs > waitUs && !isUpdateFirst) tags.push('lucky');
  const shorterWaitUs = Math.min(waitUs, cancel.stored.at - cancel.arrival.at);
  if (skewUs <= shorterWaitUs && skewUs >= LARGE_SKEW_US) tags.push('covered');
  return tags;
}

export function createCancellationJudge(
  params: Params,
  report: (outcome: Outcome<CancellationTag>) => void,
): RunningJudge<CancellationFacts> {
  const open = new Map<string, Cancellation>();
  const ledger = new Ledger((sent) => open.get(getOrderId(getCall(sent))));
  let facts: CancellationFacts = { saveUs: null, status: null };
  let latestId = '';

  function end(cancellation: Cancellation, { at: endUs }: Entry): void {
    const { op: id, node, at: startUs } = cancellation.invoked;
    if (!open.delete(id)) return;
    const tags = listTags(cancellation);
    const [status] = tags;
    const { cancel } = compareSaves(cancellation) ?? {};
    facts = {
      saveUs: cancel ? cancel.stored.at - cancel.arrival.at : null,
      status: id === latestId ? status : facts.status,
    };
    const explain = () => explainCancellation(cancellation, params);
    report({ id, node, startUs, endUs, status, listTags: () => tags, explain });
  }

  function onSent(owner: Cancellation, message: LoggedMessage): void {
    const { sent } = message;
    owner.messages.push(message);
    const { kind, body } = asMessage<OrderMessages>(sent);
    const [cell, save] = [kind === 'gossip' ? body.cells[''] : undefined, owner.saves.at(-1)];
    // A server sends its update in the event in which it stores the write.
    if (cell && save) save.stored = { at: sent.at, timestamp: cell.timestamp };
  }

  function onEnded(owner: Cancellation, entry: EntryOf<'delivered' | 'dropped'>): void {
    if (!open.has(owner.invoked.op)) return;
    const isDropped = entry.type === 'dropped';
    if (entry.kind === 'gossip' && entry.to === 'B') {
      owner.isUpdateFirst = !isDropped && owner.saves.length === 1;
    } else if (entry.kind === 'gossip') {
      if (isDropped) owner.missedUpdate = entry;
      end(owner, entry);
    } else if (isDropped) {
      owner.failure = entry;
      end(owner, entry);
    } else if (entry.kind === 'write') owner.saves.push({ arrival: entry });
  }

  /** A write that waits for its timestamp or its commit is only in its server's memory. */
  function onCrash(entry: EntryOf<'crashed'>): void {
    for (const cancellation of open.values()) {
      if (!cancellation.saves.some(({ arrival, stored }) => arrival.to === entry.node && !stored)) continue;
      cancellation.failure = entry;
      end(cancellation, entry);
    }
  }

  return {
    onEntry(entry) {
      if (entry.type === 'invoked') {
        open.set(entry.op, { invoked: entry, messages: [], saves: [], isUpdateFirst: false });
        latestId = entry.op;
        facts = { ...facts, status: null };
      }
      const message = ledger.read(entry);
      if (message?.subject && message.end) onEnded(message.subject, message.end);
      else if (message?.subject) onSent(message.subject, message);
      if (entry.type === 'crashed') onCrash(entry);
    },
    getFacts: () => facts,
  };
}
