/** Judges each order: confirmed in time, a true alarm, or a false one. */

import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { ms } from '#/engine/units';
import { getTimeoutTimerName } from '../../app';
import type { OrderId } from '../../types';
import { explainOrder, getRoundTripUs, type Order } from './explain-order';
import { APPS } from './roles';

export const FIXED_TIMEOUT_US = 500 * ms;
/** A timeout has become much longer if it has grown by this much. */
const RISE_US = 100 * ms;

/**
 * `slow-to-notice`: Sam had crashed, and the timeout was longer than the fixed one.
 * `short-timeout`: answered in time, although the timeout was shorter than the fixed one.
 */
export type AlarmTag = Status | 'slow-to-notice' | 'short-timeout';

export interface AppFacts {
  /** Of its latest order. */
  readonly timeoutUs: Micros;
  /** What it last told its customer: how long the answer took, or that the order failed. */
  readonly result: Micros | 'failed' | null;
}

export interface AlarmFacts {
  readonly apps: Readonly<Record<string, AppFacts>>;
}

interface AppRecord {
  orderCount: number;
  /** The smoothed round-trip time of RFC 6298. */
  meanUs: number | null;
  /** Since its latest order. */
  answers: { readonly tookUs: Micros; readonly isQuick: boolean }[];
}

const getOrderKey = (app: string | null, timerName: string) => `${app} ${timerName}`;

export function createAlarmsJudge(report: (outcome: Outcome<AlarmTag>) => void): RunningJudge<AlarmFacts> {
  /** Those without an outcome, by their app and timer. */
  const orders = new Map<string, Order>();
  const ledger = new Ledger(findOrder);
  const records = new Map<string, AppRecord>(
    APPS.map((app) => [app, { orderCount: 0, meanUs: null, answers: [] }]),
  );
  let facts: AlarmFacts = {
    apps: Object.fromEntries(APPS.map((app) => [app, { timeoutUs: 0, result: null }])),
  };

  const getRecord = (app: string | null) => records.get(app ?? '') as AppRecord;

  function updateApp(app: string, change: Partial<AppFacts>): void {
    facts = { apps: { ...facts.apps, [app]: { ...(facts.apps[app] as AppFacts), ...change } } };
  }

  function listTags(order: Order): [Status, ...AlarmTag[]] {
    const { request, answer, crashUs, timeoutUs, hasTimedOut } = order;
    if (!answer) {
      const isDown =
        crashUs !== undefined || (request?.end?.type === 'dropped' && request.end.reason === 'receiver down');
      return isDown && timeoutUs > FIXED_TIMEOUT_US ? ['error', 'slow-to-notice'] : ['error'];
    }
    if (hasTimedOut) return ['wrong'];
    return timeoutUs < FIXED_TIMEOUT_US ? ['right', 'short-timeout'] : ['right'];
  }

  /** An order ends once its app has stopped waiting, and nothing more can happen to its messages. */
  function endOrders(atUs: Micros): void {
    for (const [key, order] of orders) {
      const { invoked, app, request, answer, crashUs, hasTimedOut } = order;
      const roundTripUs = getRoundTripUs(order);
      const hasFailed = crashUs !== undefined || (answer ?? request)?.end?.type === 'dropped';
      if (roundTripUs === null && !(hasFailed && hasTimedOut)) continue;
      orders.delete(key);
      const tags = listTags(order);
      const [status] = tags;
      if (status === 'right') updateApp(app, { result: roundTripUs });
      const explain = () => explainOrder(order);
      report({
        id: invoked.op,
        node: app,
        startUs: invoked.at,
        endUs: atUs,
        status,
        listTags: () => tags,
        explain,
      });
    }
  }

  function findOrder({ body }: EntryOf<'sent'>): Order {
    const { from, orderNumber } = body as OrderId;
    return orders.get(getOrderKey(from, getTimeoutTimerName(orderNumber))) as Order;
  }

  function onSent(message: LoggedMessage<Order>): void {
    const { sent, subject: order } = message;
    if (sent.kind !== 'order') {
      order.answer = message;
      return;
    }
    order.request = message;
    const answers = getRecord(order.app).answers.splice(0);
    const previousTimeoutUs = Number(facts.apps[order.app]?.timeoutUs);
    const last = answers.at(-1);
    if (last && answers.every(({ isQuick }) => isQuick) && order.timeoutUs >= previousTimeoutUs + RISE_US)
      order.quickAnswer = { tookUs: last.tookUs, previousTimeoutUs };
    updateApp(order.app, { timeoutUs: order.timeoutUs });
  }

  function onMessageEnd(order: Order, end: EntryOf<'delivered' | 'dropped'>): void {
    const tookUs = getRoundTripUs(order);
    if (tookUs !== null) {
      const record = getRecord(end.to);
      const meanUs = record.meanUs ?? tookUs;
      record.answers.push({ tookUs, isQuick: tookUs < meanUs });
      record.meanUs = (7 * meanUs + tookUs) / 8;
    }
    endOrders(end.at);
  }

  function onEntry(entry: Entry): void {
    const message = ledger.read(entry);
    if (message?.end) onMessageEnd(message.subject, message.end);
    else if (message) onSent(message);
    else if (entry.type === 'invoked') {
      const key = getOrderKey(entry.node, getTimeoutTimerName(++getRecord(entry.node).orderCount));
      orders.set(key, { invoked: entry, app: entry.node ?? '', timeoutUs: 0, hasTimedOut: false });
    } else if (entry.type === 'crashed') {
      for (const order of orders.values())
        if (order.request?.end?.type === 'delivered' && !order.answer) order.crashUs ??= entry.at;
      endOrders(entry.at);
    } else if (entry.type === 'timer set' || entry.type === 'timer fired') {
      const order = orders.get(getOrderKey(entry.node, entry.name));
      if (!order) return;
      if (entry.type === 'timer set') order.timeoutUs = entry.delayUs;
      else {
        order.hasTimedOut = true;
        updateApp(order.app, { result: 'failed' });
        endOrders(entry.at);
      }
    }
  }

  return { onEntry, getFacts: () => facts };
}
