/** Says why a finished run of each pizza scenario has ended as it has. Each returns null unless the run proves it. */

import { greatest } from 'd3-array';
import { findFault } from '#/engine/contracts/find-fault';
import { describeFault, formatCauses, rankCauses } from '#/engine/contracts/rank-causes';
import { getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects, hasLostDisk, type RunSnapshot } from '#/engine/contracts/spec';
import type { FaultPeriod, Micros, RunHistory, View } from '#/engine/sim';
import { formatCount, formatDuration } from '#/engine/text';
import type { AppState } from './app';
import {
  countMisdirected,
  findTimeout,
  getOrderHistories,
  getRecorded,
  getRoundTripUs,
  isWaiting,
  measureOrders,
  type OrderHistory,
} from './order-outcomes';
import type { OrdersParams } from './params';
import { isSameOrder, type LedgerEntry, type OrderId, type ReadableFields, SERVER_ROLE } from './types';

const getParams = ({ view }: RunSnapshot) => getRunParams<OrdersParams>(view);

/** Returns the apps that aren't running and still have orders to place, each with the number of these orders. */
export function getStoppedApps(history: RunHistory, view: View) {
  const placed = getRecorded(history, 'order placed');
  const { orders } = getRunParams<OrdersParams>(view);
  return getRoleNodes(view, 'app')
    .map(({ id, status }) => ({
      id,
      status,
      unplaced: orders - placed.filter(({ node }) => node === id).length,
    }))
    .filter(({ status, unplaced }) => status !== 'running' && unplaced > 0);
}

/** Names an app that is down and hasn't placed all its orders. */
export function findStoppedApp(run: RunSnapshot): string | null {
  const [app] = getStoppedApps(run, run.view);
  if (!app) return null;
  return app.status === 'paused'
    ? `${run.getName(app.id)} is paused, and places no more orders.`
    : `${run.getName(app.id)} is down. It has forgotten its orders, and places no more.`;
}

/** Names an app that has been down. One that orders until the time limit never makes up for that time. */
export function findInterruptedApp(run: RunSnapshot): string | null {
  const app = getRoleNodes(run.view, 'app').find(({ id }) => run.outages.some(({ node }) => node === id));
  return (
    explainAbandoned(run) ??
    (app ? `${run.getName(app.id)} was down for a while, and placed no orders then.` : null)
  );
}

/** Says why some orders have no result in their app. */
function explainAbandoned(run: RunSnapshot): string | null {
  const [order] = run.abandoned;
  return (
    findStoppedApp(run) ??
    (order ? `${run.getName(order.node)} crashed, and forgot the orders that it was waiting for.` : null)
  );
}

/** Returns the nodes that an order needed, other than its app, in the order of its hops. */
function getServers(run: RunSnapshot, { from, placedAt }: OrderHistory): readonly string[] {
  const [book] = getRoleNodes(run.view, 'address book');
  if (!book) return run.view.nodes.filter(({ role }) => role !== 'app').map(({ id }) => id);
  const lookup = getRecorded(run, 'address looked up').findLast(
    ({ node, at }) => node === from && at <= placedAt,
  );
  const listing = getEffects<string>(run, 'address').findLast(({ at }) => at <= (lookup?.at ?? 0));
  const kitchen = listing?.value ?? getRoleNodes(run.view, SERVER_ROLE)[0]?.id ?? '';
  return lookup?.at === placedAt ? [book.id, kitchen] : [kitchen];
}

/** Formats a fault as a clause. Cuts of all the links of a node are one fault. */
function describeCause(run: RunSnapshot, fault: FaultPeriod): string {
  const cuts = run.faults.filter(
    ({ kind, from, to }) => kind === 'cut' && from === fault.from && to === fault.to,
  );
  const isolated = fault.nodes.find((node) => {
    const links = run.view.links.filter(({ from }) => from === node);
    return links.length > 1 && links.every(({ to }) => findFault({ faults: cuts }, [node, to]));
  });
  if (fault.kind !== 'cut' || !isolated) return describeFault(run, fault);
  return `${run.getName(isolated)} ${fault.to === null ? 'is' : 'was'} cut off`;
}

/** Returns the last message that was lost while the app waited for the order's answer, with its link. */
function findLastLoss({ view }: RunSnapshot, order: OrderHistory) {
  const untilUs = findTimeout(order)?.at ?? Infinity;
  const losses = view.links
    .flatMap(({ from, to, recentLosses }) => recentLosses.map((loss) => ({ ...loss, from, to })))
    .filter(({ sentAt }) => order.placedAt <= sentAt && sentAt < untilUs)
    .filter(({ kind, body, from, to }) =>
      // A lookup names no order, and serves all that its app has waiting.
      kind === 'lookup' || kind === 'address'
        ? [from, to].some((node) => node === order.from)
        : isSameOrder(body as OrderId, order),
    );
  return greatest(losses, ({ lostAt }) => lostAt);
}

/** Names the fault that kept an order from its answer, as a clause. */
function findCause(run: RunSnapshot, order: OrderHistory): string | null {
  function blame(
    kinds: readonly FaultPeriod['kind'][],
    nodes: readonly string[],
    startedAt: Micros,
    endedAt: Micros,
  ) {
    const faults = run.faults.filter(({ kind }) => kinds.includes(kind));
    const fault = findFault({ faults }, nodes, { startedAt, endedAt });
    return fault && describeCause(run, fault);
  }

  const loss = findLastLoss(run, order);
  if (!loss) {
    const path = [order.from, ...getServers(run, order)];
    const endedAt = findTimeout(order)?.at ?? run.view.at;
    // A crash that loses no message can still erase the order's session key, or the work on it.
    const forgetful = order.entries.length === 0 ? path.slice(-1) : [];
    return (
      blame(['pause', 'delay'], path, order.placedAt, endedAt) ??
      blame(['crash'], forgetful, order.placedAt, endedAt)
    );
  }
  const { from, to, sentAt, lostAt, reason } = loss;
  switch (reason) {
    case 'cut':
      return blame(['cut'], [from, to], sentAt, lostAt);
    case 'receiver down':
      return blame(['crash'], [to], lostAt, lostAt);
    case 'lost':
      // A loss that the link has from its scenario has no period.
      return blame(['loss'], [from, to], sentAt, sentAt) ?? describeLossyLink(run, from, to);
    case 'queue full':
    case 'dropped manually':
      return null;
  }
}

/** Names the link by the order of its ends in the scenario, so that both directions are one cause. */
function describeLossyLink({ view, getName }: RunSnapshot, ...ends: readonly string[]): string {
  const names = view.nodes.filter(({ id }) => ends.includes(id)).map(({ id }) => getName(id));
  return `the link ${names.join('–')} loses messages`;
}

/** Returns the orders that got no answer, or else those whose answer came late. */
function getSilentOrders(run: RunSnapshot): readonly OrderHistory[] {
  const histories = getOrderHistories(run);
  const unanswered = histories.filter(
    (order) => (findTimeout(order) || isWaiting(order)) && run.shortfall.includes(order.request),
  );
  return unanswered.length > 0 ? unanswered : histories.filter(findTimeout);
}

const findCauses = (run: RunSnapshot) =>
  rankCauses(getSilentOrders(run).map((order) => findCause(run, order)));

/** Names the faults that met most of the orders which got no answer in time. */
export function explainSilence(run: RunSnapshot): string | null {
  const [first, second] = findCauses(run);
  if (first) return second ? formatCauses(first, second) : `No answer came in time: ${first}.`;
  return getSilentOrders(run).length > 0 ? 'No answer came in time, and the app can’t tell why.' : null;
}

export function explainPizzas(run: RunSnapshot): string | null {
  const { histories, extra, unfulfilled, confirmedUnfulfilled } = measureOrders(run);
  const { deduplication, sends } = getParams(run);
  const remembers = deduplication !== 'never';
  const placed = getNodeState<AppState>(getRoleNodes(run.view, 'app')[0])?.orders ?? {};
  const getAttempts = ({ orderNumber }: OrderHistory) => placed[orderNumber]?.attempts ?? 1;
  if (extra > 0) {
    if (remembers)
      return hasLostDisk(run, SERVER_ROLE) ? 'Sam lost his disk, and with it the IDs that he knew.' : null;
    return histories.every((order) => order.entries.length <= getAttempts(order))
      ? 'No confirmation came in time, so the app repeated orders that did arrive.'
      : 'Sam remembers nothing, so he baked every copy of an order that arrived.';
  }
  if (confirmedUnfulfilled.length > 0)
    return hasLostDisk(run, 'app')
      ? 'The app lost its disk and reused IDs, so Sam took new orders for repeats.'
      : null;
  if (run.unstarted > unfulfilled.length) return findStoppedApp(run);
  if (unfulfilled.length > 0 && sends === 'once')
    return 'The app sends each order only once, so a lost order stays lost.';
  if (run.shortfall.length > 0) return explainSilence(run);
  const abandonment = explainAbandoned(run);
  if (abandonment) return abandonment;
  const repeats = histories.reduce((sum, order) => sum + getAttempts(order) - 1, 0);
  if (repeats === 0) return null;
  const reason = remembers ? 'Sam bakes each ID only once' : 'only one copy of each order reached Sam';
  return `The app sent ${formatCount(repeats, 'repeat')}, but ${reason}.`;
}

export function explainAttack(run: RunSnapshot): string | null {
  const { histories, extra } = measureOrders(run);
  const { attack, encrypts, usesMac } = getParams(run);
  const hasCard = getRecorded(run, 'card read').length > 0;
  if (hasCard && attack === 'impersonate')
    return 'Nora’s phone didn’t check the certificate, so it trusted your key.';
  if (extra > 0 && attack === 'flip') return 'Without a MAC, Sam can’t tell that a bit was flipped.';
  if (extra > 0 && attack === 'copy with another number' && !usesMac)
    return 'Without a MAC, Sam took the changed copy for a new order.';
  if (hasCard) return encrypts ? null : 'The order wasn’t encrypted.';
  if (histories.some(({ status }) => status === 'invalid-certificate'))
    return 'Your key isn’t the one in Sam’s certificate.';
  if (getRecorded(run, 'order discarded').length > 0)
    return usesMac
      ? 'Without the key, you can’t compute the MAC that fits your change.'
      : 'After your change, the order had no valid amount.';
  if (run.abandoned.length > 0) return 'Nora’s phone crashed before it had a confirmation.';
  const isReplayHarmless = attack === 'copy' && extra === 0 && run.counts.answered > 0;
  return (
    explainSilence(run) ??
    (isReplayHarmless ? 'Sam bakes each message ID only once, so an exact copy does no harm.' : null)
  );
}

/** Counts the unanswered orders that a cached address sent to a crashed kitchen, although the book listed another. */
const countSentToDeadAddress = (
  run: RunSnapshot,
  listing: { readonly at: number; readonly value: unknown },
): number =>
  getSilentOrders(run).filter((order) => {
    const servers = getServers(run, order);
    const isStale = order.placedAt > listing.at && servers.at(-1) !== listing.value;
    return isStale && findFault(run, servers, order.request)?.kind === 'crash';
  }).length;

export function explainMove(run: RunSnapshot): string | null {
  const [move, listing] = [getEffects(run, 'moved at')[0], getEffects(run, 'address')[0]];
  const [book] = getRoleNodes(run.view, 'address book');
  const isMisdirected = countMisdirected(run) > 0;
  const isListed = listing !== undefined && book?.durable.address === listing.value;
  if (isMisdirected && !isListed && hasLostDisk(run, 'address book'))
    return 'The address book lost its disk, and lists the old address.';
  const { unanswered } = run.counts;
  if (unanswered > 0) {
    const [cause, otherCause] = findCauses(run);
    const isBookDown = getSilentOrders(run).every(
      (order) =>
        book &&
        getServers(run, order).includes(book.id) &&
        findFault(run, [book.id], order.request)?.kind === 'crash',
    );
    if (isBookDown && !otherCause)
      return 'The address book was down, and a phone without a copy can’t order.';
    if (listing && countSentToDeadAddress(run, listing) > unanswered / 2)
      return 'Phones kept the old address after the move, and the kitchen there was down.';
    return countMisdirected(run) > unanswered
      ? formatCauses('phones kept using the old address', cause)
      : explainSilence(run);
  }
  if (!move || !listing) return null;
  const { gracePeriodUs } = getParams(run);
  if (isMisdirected && listing.at > move.at) return 'The address book learned of the move late.';
  if (isMisdirected)
    return gracePeriodUs > 0
      ? 'The old kitchen closed while orders for its address were still coming.'
      : 'Nothing tells a phone that its copy of the address is out of date.';
  const hasDrained = getEffects(run, 'ledger').some(({ node, at }) => node === move.node && at > move.at);
  return (
    explainSilence(run) ??
    explainAbandoned(run) ??
    (hasDrained ? 'The old kitchen stayed open until no more orders came.' : null)
  );
}

export function explainRename(run: RunSnapshot): string | null {
  const hasNoAddress = ({ value }: { value: LedgerEntry }) => value.to === null;
  const lost = getOrderHistories(run).filter(({ entries }) => entries.some(hasNoAddress));
  const reads = getEffects<ReadableFields>(run, 'reads');
  const hasReadBoth = reads.some(({ value }) => value.address);
  if (lost.length === 0)
    return (
      explainSilence(run) ??
      explainAbandoned(run) ??
      (hasReadBoth ? 'Sam read both names until the last old order had arrived.' : null)
    );
  if (hasLostDisk(run)) return 'Sam couldn’t read the field name that those orders used.';
  const old = lost.filter(
    ({ from, placedEvent }) =>
      !getEffects(run, 'field').some(({ node, event }) => node === from && event < placedEvent),
  );
  if (old.length === 0) return 'An app wrote “deliverTo” before Sam could read it.';
  if (old.length < lost.length) return '“deliverTo” came too early for Sam, and “address” too late.';
  const droppedAt = reads.find(({ value }) => !value.address)?.at ?? 0;
  return old.every(({ placedAt }) => placedAt < droppedAt)
    ? 'An old order was still on its way when Sam stopped reading “address”.'
    : 'An app still wrote “address” after Sam had stopped reading it.';
}

export function explainAlarms(run: RunSnapshot): string | null {
  const histories = getOrderHistories(run);
  const getPlace = ({ from }: OrderHistory) => run.getName(from).toLowerCase();
  const alarms = histories.filter((order) => findTimeout(order) && order.entries.length > 0);
  // An alarm on a faster link is the more surprising one, and the apps are listed fastest first.
  const [alarm] = run.view.nodes.flatMap(({ id }) => alarms.filter(({ from }) => from === id));
  if (alarm) {
    const [roundTripUs, waitUs] = [getRoundTripUs(alarm), (findTimeout(alarm)?.at ?? 0) - alarm.placedAt];
    return roundTripUs === null
      ? `Sam baked a pizza for the ${getPlace(alarm)}, but its confirmation never arrived.`
      : `An answer to the ${getPlace(alarm)} took ${formatDuration(roundTripUs)}, but its app gave up after ${formatDuration(waitUs)}.`;
  }
  const own = histories.filter(({ from }) => from === getRoleNodes(run.view, 'app')[0]?.id);
  const failed = own.findLast(findTimeout);
  if (!failed) return explainSilence(run) ?? explainAbandoned(run);
  const answered = own.findLast(
    ({ status, placedAt }) => status === 'confirmed' && placedAt < failed.placedAt,
  );
  const isAdaptive = getParams(run).timeoutMode === 'adaptive';
  if (isAdaptive && own.every(({ status }) => status !== 'confirmed'))
    return `No answer reached the ${getPlace(failed)} in time, so its app had little to measure.`;
  if (!answered) return explainSilence(run);
  const ownFault = findFault(run, [failed.from], { startedAt: answered.placedAt, endedAt: failed.placedAt });
  if (isAdaptive && ownFault?.kind === 'crash')
    return `The ${getPlace(failed)}’s app restarted, and forgot what it had measured.`;
  const reason = isAdaptive ? 'Each app measures its own link' : 'All apps share one timeout';
  return `${reason}. The ${getPlace(answered)}’s last answer took ${formatDuration(getRoundTripUs(answered) ?? 0)}.`;
}
