/** Follows each order to its “saved”. It is wrong once a database takes over without it. */

import { sum } from 'd3-array';
import { asMessage } from '#/engine/contracts/selectors';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import { KEPT_GAPS } from '#/engine/running/session';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { ms } from '#/engine/units';
import type { FailoverParams, Receipt } from '../types';
import { type Check, explainOrder, type TrackedOrder, type Verdict } from './explain-order';
import {
  compareVersions,
  FIRST_LOG,
  getOrderId,
  type Log,
  MAX_WAITING,
  SHOWN_ORDERS,
  type TakeoverMessages,
  type Version,
} from './roles';

/**
 * `stalled`: it was rejected while the primary was running, and had answered that it waits for a replica.
 * `protected`: the only replica that answered lacked it, and wasn't promoted. Only for orders in the stage's table.
 */
export type TakeoverTag = Status | 'stalled' | 'protected';

type ShownState = 'saved' | 'lost' | 'waiting' | 'rejected';

export interface TakeoverFacts {
  /** The database that took over last. */
  readonly primary: string;
  /** Oldest first: the latest confirmed orders, and the next ones that are waiting. */
  readonly orders: readonly { readonly id: number; readonly state: ShownState }[];
  /** The orders of the latest event with outcomes, oldest first. The table can't show all of them. */
  readonly decided: { readonly state: ShownState; readonly ids: readonly number[] };
  /** The orders that a failover lost last, oldest first. */
  readonly lostIds: readonly number[];
  readonly waitingCount: number;
  readonly lostCount: number;
}

/** The time between two orders. */
export const GAP_US = 400 * ms;

const STATUSES: Readonly<Record<Verdict['state'], Status>> = {
  confirmed: 'right',
  protected: 'right',
  waiting: 'unknown',
  rejected: 'error',
  lost: 'wrong',
};
/** More than a strip shows. Older orders that get lost are only counted. */
const EXPLAINED_ORDERS = 20;
/** So that a queue doesn't push the confirmed orders off the stage. */
const SHOWN_WAITING = 2;

/** The numbers that one primary has confirmed, above `after`, and that no failover has lost. */
type Span = { readonly epoch: number; readonly after: number; readonly length: number };

/** Holds for an order that no failover has lost: every primary of a later epoch began with it. */
const contains = (log: Version, { epoch, number }: Receipt) =>
  compareVersions(log, { epoch, length: number }) >= 0;

/** Returns the part of a span that a log has. */
function cutSpan(span: Span, log: Version): Span {
  if (compareVersions(log, span) >= 0) return span;
  return { ...span, length: log.epoch < span.epoch ? span.after : Math.max(span.after, log.length) };
}

const countOrders = (spans: readonly Span[]) => sum(spans, ({ after, length }) => length - after);

function getShownState({ state, confirmation }: TrackedOrder): ShownState {
  if (state === 'lost' || state === 'rejected') return state;
  return confirmation ? 'saved' : 'waiting';
}

export function createTakeoverJudge(
  params: FailoverParams,
  report: (outcome: Outcome<TakeoverTag>) => void,
): RunningJudge<TakeoverFacts> {
  const logs: Record<string, Log> = { A: FIRST_LOG, B: FIRST_LOG, C: FIRST_LOG };
  const ledger = new Ledger(() => null, ['replicate', 'stored', 'saved', 'status']);
  const crashed = new Set<string>();
  /** By primary: the “stored” that reported the longest log. Each “saved” notes the one that it rests on. */
  const longestStored: Record<string, LoggedMessage | undefined> = {};
  const storedBySaved = new WeakMap<LoggedMessage, LoggedMessage | undefined>();
  let pending: readonly TrackedOrder[] = [];
  let confirmed: readonly TrackedOrder[] = [];
  /** Only those that some database lacks. */
  let spans: readonly Span[] = [];
  /** The shop's choice, and the log with which a database took over last. */
  let chosen = FIRST_LOG.primary;
  let current = FIRST_LOG;
  /** The messages of the check that is running. */
  let probes: LoggedMessage[] | undefined;
  /** The latest check since the latest “saved”, and the latest that chose a primary. */
  let check: Check | undefined;
  let promotion: Check | undefined;
  let lostCount = 0;
  let lostIds: readonly number[] = [];
  let event = 0;
  let decidedEvent = 0;
  let decided: TakeoverFacts['decided'] = { state: 'saved', ids: [] };

  const getLog = (node: string) => logs[node] ?? FIRST_LOG;
  const listShown = () =>
    [...confirmed.slice(-SHOWN_ORDERS), ...pending.slice(0, SHOWN_WAITING)].slice(-SHOWN_ORDERS);
  const listMissing = (log: Version) =>
    confirmed.filter(
      ({ state, confirmation }) => state !== 'lost' && confirmation && !contains(log, confirmation.receipt),
    );

  function decide(order: TrackedOrder, verdict: Verdict, nowUs: Micros): void {
    const { op: id, node, at: startUs } = order.invoked;
    const { state } = verdict;
    const status = STATUSES[state];
    const tags: TakeoverTag[] = [status];
    if (state === 'rejected' && verdict.check?.result === 'waiting' && !crashed.has(verdict.check.primary))
      tags.push('stalled');
    if (state === 'protected') tags.push('protected');
    order.state = state;
    // A protected order is in the table. All other orders of one event share their state.
    if (state !== 'protected') {
      decided = {
        state: getShownState(order),
        ids: [...(decidedEvent === event ? decided.ids : []), order.id],
      };
      decidedEvent = event;
      if (state === 'lost') lostIds = decided.ids;
    }
    // The end gives the customer's wait. But a loss that has left the strip is shown at its end, so that must be now.
    const endUs = nowUs - startUs < KEPT_GAPS * GAP_US ? (order.confirmation?.at ?? nowUs) : nowUs;
    report({
      id,
      node,
      startUs,
      endUs,
      status,
      listTags: () => tags,
      explain: explainOrder(order, verdict, nowUs),
    });
  }

  const listAnswers = () =>
    probes?.filter(({ sent, end }) => sent.kind === 'status' && end?.type === 'delivered');

  function endCheck(result: Check['result'], replica: string | undefined, nowUs: Micros): Check {
    const answered = listAnswers()?.map(({ sent }) => sent.from) ?? [];
    const ended = probes?.filter(({ sent, end }) => sent.kind === 'status' || end?.type === 'dropped') ?? [];
    const copies = Object.values(pending[0]?.copies ?? {}).flatMap((copy) => [
      copy,
      ...(copy.reply ? [copy.reply] : []),
    ]);
    const shown =
      result === 'waiting' ? [...copies, ...ended.filter(({ sent }) => sent.from === chosen)] : ended;
    const isNews = result !== check?.result || replica !== check.replica;
    check = { result, primary: chosen, replica, answered, messages: shown };
    probes = undefined;
    for (const order of pending)
      if (isNews || !order.state) decide(order, { state: 'waiting', check }, nowUs);
    return check;
  }

  /** The shop asks again if a check has had too few answers. */
  function startCheck(nowUs: Micros): void {
    const answer = listAnswers()?.[0]?.sent;
    if (answer) {
      const ended = endCheck('one answer', answer.from, nowUs);
      for (const order of listMissing(getLog(answer.from)))
        if (order.state !== 'protected' && listShown().includes(order))
          decide(order, { state: 'protected', check: ended }, nowUs);
    } else if (probes) endCheck('no answer', undefined, nowUs);
    probes = [];
  }

  function onCopySent(message: LoggedMessage, log: Log): void {
    const { to } = message.sent;
    const carried = [
      ...pending.filter(({ id }) => log.epoch === current.epoch && log.ids.includes(id)),
      ...confirmed.filter(({ confirmation }) => confirmation && contains(log, confirmation.receipt)),
    ];
    for (const order of carried) {
      if (order.copies[to]?.end?.type === 'dropped') order.hasRepeats = true;
      // A new primary also sends its log to a database that has long had the order.
      if (!order.confirmation || !contains(getLog(to), order.confirmation.receipt))
        order.copies[to] ??= message;
    }
  }

  function onSent(message: LoggedMessage): void {
    const { sent } = message;
    const { kind, body } = asMessage<TakeoverMessages>(sent);
    if (kind === 'probe' && sent.to === FIRST_LOG.primary) startCheck(sent.at);
    if (kind === 'probe' || kind === 'status') probes?.push(message);
    else if (kind === 'replicate') onCopySent(message, body);
    else if (kind === 'saved' && params.replicasToWaitFor > 0)
      storedBySaved.set(message, longestStored[sent.from]);
    else if (kind === 'order' || kind === 'promote')
      for (const order of pending) {
        order.request ??= message;
        if (order.request.end?.type === 'dropped') order.hasRepeats = true;
      }
  }

  function onDelivered(message: LoggedMessage, end: EntryOf<'delivered'>): void {
    const { kind, body } = asMessage<TakeoverMessages>(end);
    if (kind === 'status' && probes && end.from === chosen)
      endCheck(body.isWaiting ? 'waiting' : 'ready', undefined, end.at);
    const longest = longestStored[end.to]?.sent.body as Version | undefined;
    if (kind === 'stored' && (!longest || compareVersions(body, longest) > 0))
      longestStored[end.to] = message;
  }

  function onConfirmed(receipt: Receipt, at: Micros): void {
    const [order, ...others] = pending;
    const delivered = ledger.trigger;
    if (order?.id !== receipt.id || !delivered) throw new Error(`Order ${receipt.id} isn’t the next.`);
    order.confirmation = { receipt, at, message: delivered, stored: storedBySaved.get(delivered) };
    pending = others;
    confirmed = [...confirmed.slice(1 - EXPLAINED_ORDERS), order];
    const { epoch, number } = receipt;
    const after = spans.find((span) => span.epoch === epoch)?.after ?? number - 1;
    const isAtRisk = (span: Span) => Object.values(logs).some((log) => compareVersions(log, span) < 0);
    spans = [
      ...spans.filter((span) => span.epoch !== epoch && isAtRisk(span)),
      { epoch, after, length: number },
    ];
    probes = undefined;
    check = undefined;
    decide(order, { state: 'confirmed' }, at);
  }

  /** @param old The new primary's log before it took over. */
  function onTakeover(old: Log, nowUs: Micros): void {
    const delivered = ledger.trigger;
    if (!delivered || !promotion) throw new Error('A database took over without the shop.');
    const kept = spans.map((span) => cutSpan(span, old));
    const count = countOrders(spans) - countOrders(kept);
    spans = kept.filter(({ after, length }) => length > after);
    lostCount += count;
    const { primary, answered } = promotion;
    const silent = Object.keys(logs).filter((node) => node !== primary && !answered.includes(node));
    for (const order of listMissing(old)) {
      const holder = silent.find((node) => listMissing(getLog(node)).every((other) => other !== order));
      decide(
        order,
        { state: 'lost', takeover: delivered, check: promotion, holder, lostCount: count },
        nowUs,
      );
    }
    for (const order of pending) order.copies = {};
  }

  function onPersisted({ key, value, node, at }: EntryOf<'persisted'>): void {
    if (key === 'receipts') onConfirmed(value as Receipt, at);
    else if (key === 'primary') {
      const next = (value as { node: string }).node;
      promotion = endCheck('promoted', next, at);
      chosen = next;
    } else if (node) {
      const log = value as Log;
      if (log.epoch > current.epoch) {
        current = log;
        onTakeover(getLog(node), at);
      }
      logs[node] = log;
    }
  }

  function onInvoked(invoked: EntryOf<'invoked'>): void {
    const order: TrackedOrder = { invoked, id: getOrderId(invoked.op), copies: {}, hasRepeats: false };
    if (pending.length < MAX_WAITING) {
      pending = [...pending, order];
      return;
    }
    decide(order, { state: 'rejected', check }, invoked.at);
  }

  return {
    onEntry(entry: Entry) {
      event = entry.event;
      const message = ledger.read(entry);
      if (entry.type === 'invoked') onInvoked(entry);
      else if (message && entry.type === 'sent') onSent(message);
      else if (message && entry.type === 'delivered') onDelivered(message, entry);
      else if (entry.type === 'persisted') onPersisted(entry);
      else if (entry.type === 'crashed') crashed.add(entry.node ?? '');
      else if (entry.type === 'restarted') crashed.delete(entry.node ?? '');
    },
    getFacts: () => ({
      primary: current.primary,
      orders: listShown().map((order) => ({ id: order.id, state: getShownState(order) })),
      decided,
      lostIds,
      waitingCount: pending.length,
      lostCount,
    }),
  };
}
