/** Follows each order through its tries, and compares what the app shows with what the server has done. */

import { asMessage } from '#/engine/contracts/selectors';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { shouldRetry } from '../app';
import {
  createExplainer,
  getLeadUs,
  type Harm,
  isDoneAfterRefusal,
  type TrackedOrder,
  type Try,
} from './explain-order';
import {
  getOrderNumber,
  MAX_PENDING,
  type StreamDisk,
  type StreamMessages,
  type StreamParams,
  type TryId,
} from './roles';
import type { Story } from './story';

/**
 * `silent-never`, `silent-once`: the app gave up, and the work was done never, or once.
 * `two-silences`: of this order and another on the stage, one is `silent-never` and one `silent-once`.
 * `overtaken`: it is right, but a newer order was done first.
 * `early`: its confirmation arrived before its work was done.
 * `found-down`: its first try arrived while the server was down.
 * `done-before-refusal`: its first try did the work, and the app shows the refusal of a later one.
 * `done-after-refusal`: the work followed the refusal that the app shows.
 */
export type StreamTag =
  | Status
  | Harm
  | `silent-${'never' | 'once'}`
  | 'two-silences'
  | 'overtaken'
  | 'early'
  | 'found-down'
  | `done-${'before' | 'after'}-refusal`;

export interface ShownOrder extends Pick<TrackedOrder, 'number' | 'status' | 'workCount' | 'hasKey'> {
  readonly harm: Harm | null;
}

export interface StreamFacts {
  /** The orders with the latest news, by number. */
  readonly shown: readonly ShownOrder[];
  /**
   * Totals. All count orders, except for `surplus`, which is work beyond an order's first, and `repeats`, which are tries.
   * `unknown`: the app gave up, and all tries have ended. `silentDone`: those of them whose work was done.
   */
  readonly counts: Readonly<
    Record<Harm | 'unknown' | 'silentDone' | 'early' | 'surplus' | 'repeats', number>
  >;
  /** The orders that the app is repeating now. */
  readonly overdueCount: number;
  /** How long the latest confirmation took, among the orders since the last change of a fault or a slider. */
  readonly latestWaitUs: Micros | null;
}

/** An explanation draws this many first tries, and this many that did the work. */
const FIRST_TRIES = 3;
const MAX_WORKS = 4;

const isAtServer = ({ request, reply, crash }: Try) => request.end?.type === 'delivered' && !reply && !crash;
const hasEnded = ({ request, reply, crash }: Try) =>
  request.end?.type === 'dropped' || !!crash || !!reply?.end;

function findHarm({ status, workCount, tries }: TrackedOrder, { timeoutHarm }: Story): Harm | undefined {
  if (workCount > 1) return 'extra';
  if (status === 'confirmed') return workCount === 0 && !tries.some(isAtServer) ? 'unpaid' : undefined;
  if (status === 'pending') return undefined;
  if (workCount === 0) return timeoutHarm === 'lost' && tries.every(hasEnded) ? 'lost' : undefined;
  return timeoutHarm === 'mislabelled' ? 'mislabelled' : undefined;
}

function getStatus({ harm, status, tryCount }: TrackedOrder): Status {
  if (harm) return 'wrong';
  if (tryCount === 0 || status === 'wrong-address') return 'error';
  return status === 'confirmed' ? 'right' : 'unknown';
}

const isSilent = ({ status, tries }: TrackedOrder) => status === 'timed-out' && tries.every(hasEnded);

function listTags(order: TrackedOrder, shown: readonly TrackedOrder[]): StreamTag[] {
  const { harm, workCount, status } = order;
  const [first] = order.tries;
  const firstEnd = first?.request.end;
  const tags: StreamTag[] = [getStatus(order)];
  if (harm) tags.push(harm);
  if (status === 'timed-out' && workCount < 2) tags.push(workCount === 0 ? 'silent-never' : 'silent-once');
  if (isSilent(order) && shown.some((other) => isSilent(other) && other.workCount + workCount === 1))
    tags.push('two-silences');
  if (tags[0] === 'right' && order.overtaker) tags.push('overtaken');
  if (getLeadUs(order) > 0) tags.push('early');
  if (firstEnd?.type === 'dropped' && firstEnd.reason === 'receiver down') tags.push('found-down');
  if (isDoneAfterRefusal(order)) tags.push('done-after-refusal');
  else if (status === 'wrong-address' && first?.work) tags.push('done-before-refusal');
  return tags;
}

/**
 * An order's outcome is reported once all its tries have ended, so that its explanation is complete. An app that never
 * gives up gets an outcome at each timeout as well.
 */
export function createStreamJudge(
  story: Story,
  params: StreamParams,
  report: (outcome: Outcome<StreamTag>) => void,
): RunningJudge<StreamFacts> {
  const explainOrder = createExplainer(story, params);
  const orders = new Map<number, TrackedOrder>();
  const ledger = new Ledger<TryId>(({ body }) => body as TryId);
  const reportedWrong = new WeakSet<TrackedOrder>();
  const counts = {
    extra: 0,
    lost: 0,
    unpaid: 0,
    mislabelled: 0,
    unknown: 0,
    silentDone: 0,
    early: 0,
    surplus: 0,
    repeats: 0,
  };
  let shown: readonly TrackedOrder[] = [];
  let latestWaitUs: Micros | null = null;
  let lastChangeId = 0;
  let newestDone = { number: 0, at: 0 };

  function show(order: TrackedOrder): void {
    if (order.tryCount === 0 || shown.includes(order)) return;
    const isFull = shown.length >= MAX_PENDING;
    const leaving = isFull && (shown.find(({ status }) => status !== 'pending') ?? shown[0]);
    shown = [...shown.filter((other) => other !== leaving), order].sort((a, b) => a.number - b.number);
  }

  function reportOrder(order: TrackedOrder, endUs: Micros): void {
    if (reportedWrong.has(order)) return;
    if (order.harm) reportedWrong.add(order);
    show(order);
    const { op: id, node, at: startUs } = order.invoked;
    const tags = listTags(order, shown);
    report({
      id,
      node,
      startUs,
      endUs,
      status: getStatus(order),
      listTags: () => tags,
      explain: explainOrder(order, endUs),
    });
  }

  function judge(order: TrackedOrder, nowUs: Micros): void {
    const harm = !order.harm && findHarm(order, story);
    if (harm) {
      order.harm = harm;
      counts[harm]++;
    }
    if (order.status === 'pending' || !order.tries.every(hasEnded)) return;
    if (order.status === 'timed-out') {
      counts.unknown++;
      if (order.workCount > 0) counts.silentDone++;
    }
    orders.delete(order.number);
    reportOrder(order, nowUs);
  }

  function find({ orderNumber, attempt }: TryId): [TrackedOrder, Try] {
    const order = orders.get(orderNumber);
    const found = order?.tries.find((other) => other.attempt === attempt);
    if (!order || !found) throw new Error(`Try ${attempt} of #${orderNumber} isn’t under way.`);
    return [order, found];
  }

  function onTry(order: TrackedOrder, request: LoggedMessage, attempt: number): void {
    const isKept = (one: Try) =>
      one.attempt <= FIRST_TRIES ||
      !hasEnded(one) ||
      (one.work?.nth ?? Infinity) <= MAX_WORKS ||
      one === order.recognised ||
      one === order.erased;
    order.tries = [...order.tries.filter(isKept), { request, attempt }];
    if (order.tryCount++ > 0) counts.repeats++;
    show(order);
  }

  function onSent(message: LoggedMessage): void {
    const { sent } = message;
    const { kind, body } = asMessage<StreamMessages>(sent);
    if (kind === 'order') return onTry(orders.get(body.orderNumber) as TrackedOrder, message, body.attempt);
    const [order, one] = find(body);
    one.reply = message;
    if (body.isRepeat) order.recognised ??= one;
    judge(order, sent.at);
  }

  function onEnded(id: TryId, end: EntryOf<'delivered' | 'dropped'>): void {
    const [order, one] = find(id);
    if (one.reply && end.type === 'delivered' && order.status === 'pending') {
      order.status = end.kind === 'confirmation' ? 'confirmed' : 'wrong-address';
      order.ending = end;
      order.answered = one;
      if (order.status === 'confirmed' && order.invoked.id > lastChangeId)
        latestWaitUs = end.at - order.invoked.at;
    }
    judge(order, end.at);
  }

  function onWork(entry: EntryOf<'persisted'>): void {
    const [order, one] = find(entry.value as TryId);
    one.work = { entry, nth: ++order.workCount };
    if (order.workCount === 1 && getLeadUs(order) > 0) counts.early++;
    if (order.workCount > 1) counts.surplus++;
    else if (newestDone.number > order.number) order.overtaker = newestDone;
    else newestDone = { number: order.number, at: entry.at };
    judge(order, entry.at);
  }

  function onKey({ value, at }: EntryOf<'persisted'>): void {
    const [order, one] = find((value as StreamDisk['keys']).at(-1) as TryId);
    one.keyAt = at;
    order.hasKey = true;
  }

  function onTimeout(entry: Entry & { readonly name: string }): void {
    const order = orders.get(Number(entry.name.split(' ').at(-1))) as TrackedOrder;
    if (!shouldRetry(params, order.tryCount)) {
      order.status = 'timed-out';
      order.ending = entry;
      judge(order, entry.at);
    } else if (params.sends === 'until confirmed') {
      // A wrong outcome is final, so it waits while each new try adds to the harm.
      const isGrowing = order.workCount < MAX_WORKS && order.tries.at(-1)?.work;
      if (!order.harm || !isGrowing) reportOrder(order, entry.at);
    }
  }

  function onServerCrashed(crash: EntryOf<'crashed'>): void {
    for (const order of [...orders.values()]) {
      for (const one of order.tries.filter(isAtServer)) {
        one.crash = crash;
        order.erased ??= one;
      }
      judge(order, crash.at);
    }
  }

  function onInvoked(invoked: EntryOf<'invoked'>): void {
    const number = getOrderNumber(invoked.op);
    orders.set(number, {
      invoked,
      number,
      tries: [],
      tryCount: 0,
      workCount: 0,
      hasKey: false,
      status: 'pending',
    });
  }

  function onRejected(op: string, at: Micros): void {
    const order = orders.get(getOrderNumber(op)) as TrackedOrder;
    orders.delete(order.number);
    order.blockers = [...orders.values()]
      .filter(({ status }) => status === 'pending')
      .map(({ number, invoked }) => ({ number, at: invoked.at }));
    reportOrder(order, at);
  }

  return {
    onEntry(entry: Entry) {
      const message = ledger.read(entry);
      if (message?.end) onEnded(message.subject, message.end);
      else if (message) onSent(message);
      else if (entry.type === 'invoked') onInvoked(entry);
      else if (entry.type === 'completed' && entry.outcome === 'failed') onRejected(entry.op, entry.at);
      else if (entry.type === 'persisted') (entry.key === 'ledger' ? onWork : onKey)(entry);
      else if (entry.type === 'timer fired' && entry.node === 'client') onTimeout(entry);
      else if (entry.type === 'crashed') onServerCrashed(entry);
      else if (entry.type === 'command' && entry.command.verb !== 'invoke') {
        lastChangeId = entry.id;
        latestWaitUs = null;
      }
    },
    getFacts: () => ({
      shown: shown.map(({ number, status, workCount, hasKey, harm }) => ({
        number,
        status,
        workCount,
        hasKey,
        harm: harm ?? null,
      })),
      counts: { ...counts },
      latestWaitUs,
      overdueCount: [...orders.values()].filter(
        ({ status, tryCount }) => status === 'pending' && tryCount > 1,
      ).length,
    }),
  };
}
