/** Judges each order: whether it found a kitchen, the hairdresser, or no address. */

import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, Micros, Params } from '#/engine/sim';
import { getTimeoutTimerName } from '../../app';
import type { OrderId } from '../../types';
import { type Departure, explainOrder, type Order } from './explain-order';
import { QUIET_US } from './roles';

/**
 * `current-drain`: a wrong order met a drain of the length that is set now. A drain keeps the length with which it began.
 * `short-ttl`: the TTL that is set now is no longer than the silence that closes a kitchen.
 */
export type MoveTag = Status | 'current-drain' | 'short-ttl';

export interface MoveFacts {
  readonly lookupCount: number;
  /** The sum of all drains that have ended. */
  readonly drainedUs: Micros;
  /** Only while a kitchen drains. */
  readonly drainingSinceUs: Micros | null;
}

interface Phone {
  orderCount: number;
  /** The last answer that it got from the book. */
  address?: LoggedMessage;
  /** By the name of their timeout, which is all that a timer's entry tells. */
  readonly openOrders: Map<string, Order>;
}

export function createMovesJudge(
  params: Params,
  report: (outcome: Outcome<MoveTag>) => void,
): RunningJudge<MoveFacts> {
  const ledger = new Ledger(
    ({ body }) => body as OrderId | null,
    ['address', 'confirmation', 'wrong address'],
  );
  const phones = new Map<string, Phone>();
  const departures = new Map<string, Departure>();
  let drainUs = 0;
  let isTtlShort = false;
  let facts: MoveFacts = { lookupCount: 0, drainedUs: 0, drainingSinceUs: null };

  function getPhone(node: string): Phone {
    const phone = phones.get(node) ?? { orderCount: 0, openOrders: new Map() };
    phones.set(node, phone);
    return phone;
  }

  function decide(node: string, key: string, status: Status, endUs: Micros): void {
    const { openOrders } = getPhone(node);
    const order = openOrders.get(key);
    if (!order) return;
    openOrders.delete(key);
    const { invoked, departure } = order;
    const isCurrent = status === 'wrong' && departure && departure.closedUs - departure.movedUs === drainUs;
    const tags: MoveTag[] = isCurrent ? [status, 'current-drain'] : [status];
    if (isTtlShort) tags.push('short-ttl');
    const explain = explainOrder(order, status, params.closesWhenQuiet === true);
    report({ id: invoked.op, node, startUs: invoked.at, endUs, status, listTags: () => tags, explain });
  }

  function onLookup(lookup: LoggedMessage): void {
    const { openOrders, orderCount } = getPhone(lookup.sent.from);
    const order = openOrders.get(getTimeoutTimerName(orderCount));
    if (order) order.lookup = lookup;
    facts = { ...facts, lookupCount: facts.lookupCount + 1 };
  }

  /** Takes an order or its answer, when it is sent and when it ends. */
  function onOrderMessage(message: LoggedMessage, { from, orderNumber }: OrderId): void {
    const { sent, end } = message;
    const key = getTimeoutTimerName(orderNumber);
    const { openOrders, address } = getPhone(from);
    const order = openOrders.get(key);
    if (!order || end?.type === 'dropped') return;
    if (sent.kind === 'wrong address') decide(from, key, 'wrong', sent.at);
    else if (sent.kind === 'confirmation') {
      if (end) decide(from, key, 'right', end.at);
    } else if (!end) Object.assign(order, { message, address });
    else {
      const departure = departures.get(sent.to);
      if (departure && departure.movedUs > Number(order.address?.sent.at)) order.departure = departure;
    }
  }

  function onMessage(message: LoggedMessage<OrderId | null>): void {
    const { sent, end, subject } = message;
    if (sent.kind === 'address') {
      if (end?.type === 'delivered') getPhone(sent.to).address = message;
    } else if (subject) onOrderMessage(message, subject);
    else if (!end) onLookup(message);
  }

  function onTimer(node: string, name: string, at: Micros): void {
    const departure = departures.get(node);
    const order = phones.get(node)?.openOrders.get(name);
    if (order) decide(node, name, order.message ? 'unknown' : 'error', at);
    if (name !== 'close' || !departure) return;
    departures.set(node, { ...departure, closedUs: at });
    facts = { ...facts, drainedUs: facts.drainedUs + at - departure.movedUs, drainingSinceUs: null };
  }

  function onEntry(entry: Entry): void {
    const message = ledger.read(entry);
    const node = entry.node ?? '';
    if (message) onMessage(message);
    else if (entry.type === 'timer fired') onTimer(node, entry.name, entry.at);
    else if (entry.type === 'timer set' && entry.name === 'close')
      facts = { ...facts, drainingSinceUs: facts.drainingSinceUs ?? entry.at };
    else if (entry.type === 'persisted' && entry.key === 'moved at')
      departures.set(node, { movedUs: entry.at, closedUs: entry.at });
    else if (entry.type === 'invoked') {
      const phone = getPhone(node);
      phone.openOrders.set(getTimeoutTimerName(++phone.orderCount), { invoked: entry });
    } else if (entry.type === 'command' && entry.command.verb === 'set') {
      const { param, value } = entry.command;
      if (param === 'gracePeriodUs') drainUs = Number(value);
      else if (param === 'addressTtlUs') isTtlShort = Number(value) <= QUIET_US;
    }
  }

  return { onEntry, getFacts: () => facts };
}
