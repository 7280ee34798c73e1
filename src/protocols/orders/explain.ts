/** Says why a finished run of each pizza scenario has ended as it has. Each returns null unless the run proves it. */

import { getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects, hasLostDisk, type RunSnapshot } from '#/engine/contracts/spec';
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
import { type LedgerEntry, type ReadableFields, SERVER_ROLE } from './types';

const getParams = ({ view }: RunSnapshot) => getRunParams<OrdersParams>(view);

/** Names an app that is down and hasn't placed all its orders. */
export function findStoppedApp(run: RunSnapshot): string | null {
  const placed = getRecorded(run, 'order placed');
  const app = getRoleNodes(run.view, 'app').find(
    ({ id, status }) =>
      status !== 'running' && placed.filter(({ node }) => node === id).length < getParams(run).orders,
  );
  if (!app) return null;
  return app.status === 'paused'
    ? `${run.getName(app.id)} is paused, and places no more orders.`
    : `${run.getName(app.id)} is down. It has forgotten its orders, and places no more.`;
}

/** Names a fault that met an order which got no answer in time. */
function explainSilence(run: RunSnapshot): string | null {
  const { view, outages, getName } = run;
  const silent = getOrderHistories(run).filter(
    (order) => findTimeout(order) || (isWaiting(order) && run.shortfall.includes(order.request)),
  );
  const isApp = (node: string) => getRoleNodes(view, 'app').some(({ id }) => id === node);
  const outage = outages.find(
    ({ node, from, to }) =>
      !isApp(node) &&
      silent.some((order) => from < (findTimeout(order)?.at ?? view.at) && order.placedAt < (to ?? Infinity)),
  );
  if (outage) return `No answer came in time: ${getName(outage.node)} was down.`;
  const links = view.links.filter(({ from, to }) =>
    silent.some((order) => [from, to].every((node) => node === order.from || !isApp(node))),
  );
  const [cut, lossy, slow] = [
    links.find(({ cut }) => cut),
    links.find(({ rules }) => rules.loss > 0),
    links.find(({ rules }) => rules.delayUs > 0),
  ];
  const link = cut ?? lossy ?? slow;
  if (!link) return silent.length > 0 ? 'No answer came in time, and the app can’t tell why.' : null;
  const degradation = lossy ? 'loses messages' : 'is slow';
  const fault = cut ? 'is cut' : degradation;
  return `No answer came in time: the link ${getName(link.from)}–${getName(link.to)} ${fault}.`;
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
  if (unfulfilled.length > 0 && sends === 'once')
    return 'The app sends each order only once, so a lost order stays lost.';
  if (run.shortfall.length > 0) return explainSilence(run);
  if (histories.some(({ isAbandoned }) => isAbandoned))
    return 'The app crashed, and forgot the orders that it was waiting for.';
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
    return 'Without the key, you can’t compute the MAC that fits your change.';
  const isReplayHarmless = attack === 'copy' && extra === 0 && run.counts.answered > 0;
  return (
    explainSilence(run) ??
    (isReplayHarmless ? 'Sam bakes each message ID only once, so an exact copy does no harm.' : null)
  );
}

export function explainMove(run: RunSnapshot): string | null {
  const [move, listing] = [getEffects(run, 'moved at')[0], getEffects(run, 'address')[0]];
  const [book] = getRoleNodes(run.view, 'address book');
  const isMisdirected = countMisdirected(run) > 0;
  const isListed = listing !== undefined && book?.durable.address === listing.value;
  if (isMisdirected && !isListed && hasLostDisk(run, 'address book'))
    return 'The address book lost its disk, and lists the old address.';
  const isLookupLost = run.outages.some(
    ({ node, from, to }) =>
      node === book?.id &&
      getRecorded(run, 'address looked up').some(({ at }) => from <= at && at < (to ?? Infinity)),
  );
  if (run.counts.unanswered > 0)
    return isLookupLost
      ? 'The address book was down, and a phone without a copy can’t order.'
      : explainSilence(run);
  if (!move || !listing) return null;
  const { gracePeriodUs } = getParams(run);
  if (isMisdirected && listing.at > move.at) return 'The address book learned of the move late.';
  if (isMisdirected)
    return gracePeriodUs > 0
      ? 'The old kitchen closed while orders for its address were still coming.'
      : 'Nothing tells a phone that its copy of the address is out of date.';
  const hasDrained = getEffects(run, 'ledger').some(({ node, at }) => node === move.node && at > move.at);
  return (
    explainSilence(run) ?? (hasDrained ? 'The old kitchen stayed open until no more orders came.' : null)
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
  const isDown = getRoleNodes(run.view, SERVER_ROLE)[0]?.status === 'crashed';
  const answered = histories.findLast(
    (order) => order.from === histories[0]?.from && order.status === 'confirmed',
  );
  const isAdaptive = getParams(run).timeoutMode === 'adaptive';
  const [first] = histories;
  if (isAdaptive && first && !answered && findTimeout(first))
    return `No answer reached the ${getPlace(first)} in time, so its app had little to measure.`;
  if (!isDown || !answered) return explainSilence(run);
  const reason = isAdaptive ? 'Each app measures its own link' : 'All apps share one timeout';
  return `${reason}. The ${getPlace(answered)}’s last answer took ${formatDuration(getRoundTripUs(answered) ?? 0)}.`;
}
