/** The specs of the `store` role: four properties that matter to its customers, and the two checks on its dashboard. */

import { formatCauses } from '#/engine/contracts/rank-causes';
import {
  asMessage,
  getNodeDisk,
  getRoleNodes,
  getRoleStates,
  getRunParams,
} from '#/engine/contracts/selectors';
import {
  defineSpec,
  getEffects,
  isErased,
  type LivenessProperty,
  type RunSnapshot,
  type SpecProperty,
  type Subject,
  type Violation,
} from '#/engine/contracts/spec';
import type { Effect, RequestRecord, View } from '#/engine/sim';
import { capitalize, formatCount, formatDuration } from '#/engine/text';
import { second } from '#/engine/units';
import type { BusyShopState } from './busy-shop';
import { findCauses } from './busy-shop-causes';
import { formatCustomer } from './crowd';
import { getUnsentOrders } from './outbox';
import type { CheckoutParams } from './params';
import { PRICE } from './payments';
import type { Safeguard } from './safeguards';
import type { Charge, CheckoutDisk, CheckoutMessages, Order } from './types';

/** Returns the orders whose message to the warehouse is in the network. */
const getOrdersInTransit = ({ messages }: View): readonly Order[] =>
  messages
    .map((message) => asMessage<CheckoutMessages>(message))
    .flatMap(({ kind, body }) => (kind === 'ship' ? [body] : []));

/** The safeguards that count toward `safeguards`: all except `metrics`. */
const COUNTED_SAFEGUARDS: readonly Safeguard[] = ['timeouts', 'deduplicates', 'breaker', 'outbox', 'review'];

function countByCustomer(orders: readonly { readonly value: Order }[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { value } of orders) counts.set(value.from, (counts.get(value.from) ?? 0) + 1);
  return counts;
}

/** Counts the seconds in which fewer than half of the purchases succeeded. */
function countOutageSeconds(purchases: readonly RequestRecord[]): number {
  const balances = new Map<number, number>();
  for (const { startedAt, outcome } of purchases) {
    const bucket = Math.floor(startedAt / second);
    balances.set(bucket, (balances.get(bucket) ?? 0) + (outcome === 'ok' ? 1 : -1));
  }
  return [...balances.values()].filter((balance) => balance < 0).length;
}

/** Returns the orders that the shop will send to the warehouse again. */
export const getOutbox = (view: View): readonly Order[] =>
  getRunParams<CheckoutParams>(view).outbox
    ? getUnsentOrders(getNodeDisk<CheckoutDisk>(getRoleNodes(view, 'store')[0]))
    : [];

const toCustomers = (orders: readonly Order[]): ReadonlySet<string> =>
  new Set(orders.map(({ from }) => from));

/** Returns the customers whose order is in the network, at a worker or in the outbox. */
export const getPendingCustomers = (view: View): ReadonlySet<string> =>
  toCustomers([
    ...getOrdersInTransit(view),
    ...getRoleStates<BusyShopState>(view, 'store').flatMap(({ purchases }) =>
      Object.values(purchases).map(({ order }) => order),
    ),
    ...getOutbox(view),
  ]);

export function createReport(run: RunSnapshot) {
  const { counts, view, shortfall } = run;
  const abandoned = new Set(run.abandoned);
  const requests = run.requests.filter((request) => !abandoned.has(request));
  const params = getRunParams<CheckoutParams>(view);
  const charges = getEffects<Charge>(run, 'charges');
  const chargeCounts = countByCustomer(charges);
  const parcels = getEffects<Order>(run, 'parcels');
  const parcelCounts = countByCustomer(parcels);
  const findRepeats = (effects: readonly Effect<Order>[], byCustomer: typeof chargeCounts) =>
    effects.filter(({ value }) => Number(byCustomer.get(value.from)) > 1);
  const tampered = charges.filter(({ value }) => value.amount !== PRICE);
  const unshipped = charges.filter(({ value }) => !parcelCounts.has(value.from));
  const [outbox, pending] = [toCustomers(getOutbox(view)), getPendingCustomers(view)];
  const saves = getEffects<Order>(run, 'orders');
  const erasedOrders = saves.filter((save) => isErased(run, save));
  const erasedCharges = charges.filter((charge) => isErased(run, charge));
  const forgotten = countByCustomer(erasedOrders);
  const countRepeats = (byCustomer: typeof chargeCounts) =>
    [...byCustomer.values()].filter((n) => n > 1).length;
  const pageCount = getEffects(run, 'page requested').length;
  // The network can duplicate a page.
  const fastPageCount = new Set(getEffects(run, 'page loaded fast').map(({ value }) => value)).size;
  const getWaitUs = ({ startedAt, endedAt }: RequestRecord) => (endedAt ?? view.at) - startedAt;
  const answered = requests.filter(({ outcome }) => outcome === 'ok' || outcome === 'failed');
  const totalWaitUs = answered.reduce((sum, request) => sum + getWaitUs(request), 0);
  const timedOut = requests.filter((request) => getWaitUs(request) >= params.resubmitAfterUs);
  const saved = countByCustomer(saves);
  const [shop] = getRoleStates<BusyShopState>(view, 'store');
  const paidUnconfirmed = shortfall.filter(({ id }) => chargeCounts.has(formatCustomer(Number(id))));
  const shipping = Object.values(shop?.purchases ?? {}).filter(({ step }) => step === 'shipping');
  return {
    customers: counts.total,
    /** This and the following numbers count customers. */
    paid: chargeCounts.size,
    chargedTwice: countRepeats(chargeCounts),
    wrongAmount: countByCustomer(tampered).size,
    shipped: parcelCounts.size,
    missing: countByCustomer(unshipped).size,
    doubleParcels: countRepeats(parcelCounts),
    errors: counts.failed,
    paidWithError: paidUnconfirmed.filter(({ outcome }) => outcome === 'failed').length,
    /** Customers who were charged, but got an error or no answer. */
    paidUnconfirmed: paidUnconfirmed.length,
    unanswered: counts.unanswered,
    /** Customers who waited so long that they submit the order again. */
    timeouts: timedOut.length,
    mostCharges: Math.max(0, ...chargeCounts.values()),
    mostParcels: Math.max(0, ...parcelCounts.values()),
    meanLatencyMs: Math.round(totalWaitUs / Math.max(1, answered.length) / 1000),
    fastPagePercent: pageCount === 0 ? 100 : Math.floor((100 * fastPageCount) / pageCount),
    outageSeconds: countOutageSeconds(requests),
    calls: getEffects(run, 'call billed').length,
    safeguards: COUNTED_SAFEGUARDS.filter((safeguard) => params[safeguard]).length,
    lostOrders: erasedOrders.length,
    lostCharges: erasedCharges.length,
    involved: {
      wrongCharges: [...new Set([...findRepeats(charges, chargeCounts), ...tampered])],
      repeatedParcels: findRepeats(parcels, parcelCounts),
      unshipped,
      erased: [
        ...erasedOrders,
        ...run.requests.filter(({ id }) => forgotten.has(formatCustomer(Number(id)))),
        ...erasedCharges,
      ],
      shortfall,
      failed: shortfall.filter(({ outcome }) => outcome === 'failed'),
      unanswered: shortfall.filter(({ outcome }) => outcome !== 'failed'),
      timedOut,
    },
    params,
    /** Customers who have paid, and whose order the shop hasn't saved. */
    unsaved: countByCustomer(unshipped.filter(({ value }) => !saved.has(value.from))).size,
    hasLateParcel: saves.some(({ value, at }) =>
      parcels.some((parcel) => parcel.value.from === value.from && parcel.at - at > params.timeoutUs),
    ),
    /** Whether a crash of the shop has interrupted every paid order that isn't saved. */
    hasCrashedBeforeSaving: unshipped.every(
      ({ value, at }) =>
        saved.has(value.from) ||
        run.outages.some(({ node, from }) => node === 'shop' && Math.abs(from - at) < params.timeoutUs),
    ),
    /** Customers who never ordered, because their node was down. */
    absent: run.outages.some(({ node }) => getRoleNodes(view, 'crowd').some(({ id }) => id === node))
      ? params.purchases - counts.total
      : 0,
    causes: run.hasEnded ? findCauses(run, unshipped) : null,
    isInOutbox: unshipped.every(({ value }) => outbox.has(value.from)),
    mayShip: unshipped.every(({ value }) => pending.has(value.from)),
    hasAnswers: answered.length > 0,
    hasEnded: run.hasEnded,
    isShopUp: getRoleNodes(view, 'store').every(({ status }) => status === 'running'),
    busyWorkers: shop?.busyWorkers ?? 0,
    workersAtWarehouse: shipping.length,
    isShopStuck: run.isSettled && shop?.busyWorkers === params.workers,
  };
}

export type Report = ReturnType<typeof createReport>;
type Property = SpecProperty<Report>;

const formatCustomers = (count: number): string => formatCount(count, 'customer');
const hasPayments = ({ paid }: Report): boolean => paid > 0;

const haveMostPaidWithError = ({ paidWithError, customers }: Report): boolean =>
  2 * paidWithError > customers;

const toViolation = (text: string | null, involved: readonly Subject[]): Violation | null =>
  text === null ? null : { text, involved };

/** An incident alone makes a few orders fail, which would distract from its main harm. */
const FEW_CUSTOMERS = 4;

/** Returns the harm that has hit the most customers by the end, if they are more than a few and more than `count`. */
function findWiderHarm({ missing, errors, unanswered, causes }: Report, count = 0) {
  if (!causes) return undefined;
  return [
    { size: missing, fate: 'got no parcel', cause: causes.missing },
    { size: errors, fate: 'saw an error', cause: causes.errors },
    { size: unanswered, fate: 'got no answer', cause: causes.unanswered },
  ]
    .filter(({ size }) => size > Math.max(count, FEW_CUSTOMERS))
    .sort((a, b) => b.size - a.size)[0];
}

/** @param count How many customers `text` is about. */
function addWiderHarm(text: string, report: Report, count = 0): string {
  const harm = findWiderHarm(report, count);
  return harm ? `${text} ${harm.size} ${harm.fate}.` : text;
}

function describeCharges(report: Report): string | null {
  const { chargedTwice, mostCharges, wrongAmount, isShopStuck } = report;
  const repeats = `${formatCustomers(chargedTwice)} paid ${mostCharges > 2 ? 'more than once' : 'twice'}.`;
  if (chargedTwice > 0)
    return isShopStuck ? `The shop stopped, and ${repeats}` : addWiderHarm(repeats, report, chargedTwice);
  return wrongAmount > 0
    ? addWiderHarm(`${formatCustomers(wrongAmount)} paid a wrong amount.`, report, wrongAmount)
    : null;
}

const paysOnce: Property = {
  findViolation: (report) => toViolation(describeCharges(report), report.involved.wrongCharges),
  isExercised: hasPayments,
};

const noSecondParcel: Property = {
  findViolation(report) {
    const { doubleParcels, mostParcels, involved } = report;
    if (doubleParcels === 0) return null;
    const text = `${formatCustomers(doubleParcels)} got ${mostParcels > 2 ? 'more than one parcel' : 'two parcels'}.`;
    return { text: addWiderHarm(text, report, doubleParcels), involved: involved.repeatedParcels };
  },
  isExercised: ({ shipped }) => shipped > 0,
};

const keepsRecords: Property = {
  findViolation({ lostOrders, lostCharges, involved }) {
    if (lostOrders + lostCharges === 0) return null;
    const text =
      lostOrders > 0
        ? `The shop lost its record of ${formatCount(lostOrders, 'order')}.`
        : `Payments lost its record of ${formatCount(lostCharges, 'charge')}.`;
    return { text, involved: involved.erased };
  },
  isExercised: hasPayments,
};

const oneParcel: LivenessProperty<Report> = {
  label: 'each payment gets one parcel',
  harm: 'lost',
  findViolation(report, isPermanent) {
    const { missing, paidWithError, isInOutbox, involved } = report;
    if (missing === 0) return noSecondParcel.findViolation(report, isPermanent);
    const waiting = isInOutbox
      ? `${formatCount(missing, 'parcel waits', 'parcels wait')} in the outbox.`
      : `${formatCount(missing, 'parcel hasn’t', 'parcels haven’t')} shipped.`;
    const state = isPermanent ? `${formatCount(missing, 'paid parcel')} will never ship.` : waiting;
    const text =
      !isPermanent && haveMostPaidWithError(report)
        ? `${paidWithError} paid but saw an error. ${state}`
        : addWiderHarm(state, report, missing);
    return { text, involved: involved.unshipped };
  },
  mayRecover: ({ mayShip }) => mayShip,
  isExercised: hasPayments,
};

const isNotStuck: LivenessProperty<Report> = {
  label: 'every worker’s wait ends',
  harm: 'stuck',
  findViolation({ isShopStuck, unanswered, involved }, isPermanent) {
    if (!isShopStuck || unanswered === 0) return null;
    const text = `The shop stopped. Every worker ${isPermanent ? 'will wait forever' : 'is blocked'}.`;
    return { text, involved: involved.unanswered };
  },
};

/** Neither an error nor silence means that the card wasn't charged. Returns null if none of those cards was. */
function describeHiddenCharges({ errors, unanswered, paidUnconfirmed }: Report): string | null {
  if (paidUnconfirmed === 0) return null;
  const count = errors + unanswered;
  const seen =
    errors > 0 && unanswered > 0
      ? `${count} got an error or no answer`
      : `${formatCustomers(count)} ${errors > 0 ? 'saw an error' : 'got no answer'}`;
  const share = paidUnconfirmed < count ? `${paidUnconfirmed} ` : '';
  return `${seen}, but ${share}${paidUnconfirmed === 1 ? 'was' : 'were'} charged anyway.`;
}

/** The thresholds of this and the following properties are arbitrary. */
function describeOutage(report: Report): string | null {
  const { outageSeconds, fastPagePercent } = report;
  const hiddenCharges = describeHiddenCharges(report);
  if (outageSeconds > 13)
    return hiddenCharges ?? addWiderHarm(`For ${outageSeconds} s, most customers couldn’t buy.`, report);
  if (fastPagePercent >= 90) return null;
  const harm = findWiderHarm(report);
  if (harm) return hiddenCharges ?? `${formatCustomers(harm.size)} ${harm.fate}.`;
  return fastPagePercent === 0
    ? 'Almost no page opened within 1 s.'
    : `Only ${fastPagePercent} % of pages opened within 1 s.`;
}

const isOpen: Property = {
  findViolation: (report) =>
    toViolation(describeOutage(report), report.involved.shortfall) ?? isNotStuck.findViolation(report, false),
};

const noNeedlessCalls: Property = {
  label: 'few payment calls are repeated',
  findViolation(report) {
    const { calls, customers } = report;
    const text = `Payments bills ${calls} calls for ${formatCount(customers, 'order')}.`;
    return calls > customers + 0.1 * report.params.purchases
      ? { text: addWiderHarm(text, report), involved: [] }
      : null;
  },
  isExercised: ({ calls }) => calls > 0,
};

/** The shop survives an incident if these properties hold, even if some customers see an error. */
const VITAL_PROPERTIES = [paysOnce, oneParcel, isOpen, noNeedlessCalls];

function explainCharges(report: Report): string | null {
  const { chargedTwice, params, isShopStuck } = report;
  if (chargedTwice === 0) return 'An attacker changed the amounts, and none of these patterns notices that.';
  if (params.deduplicates) return null;
  const awaited = 2 * report.workersAtWarehouse > params.workers ? 'Warehouse' : 'Payments';
  if (isShopStuck) return `With no timeout, workers wait for ${awaited}. With no key, a retry pays again.`;
  const cause = findWiderHarm(report, chargedTwice)?.cause;
  return cause
    ? formatCauses('without keys, a retry pays again', cause)
    : 'Without idempotency keys, payments takes a repeated charge for a new one.';
}

function explainExtraParcels(report: Report): string | null {
  if (report.params.deduplicates) return null;
  const cause = findWiderHarm(report, report.doubleParcels)?.cause;
  return cause
    ? formatCauses('without keys, a retry ships again', cause)
    : 'Without idempotency keys, the warehouse ships every copy of an order.';
}

function explainBlockedWorkers({ workersAtWarehouse, params }: Report): string {
  const awaited = [workersAtWarehouse < params.workers && 'Payments', workersAtWarehouse > 0 && 'Warehouse'];
  return `Each waits for ${awaited.filter(Boolean).join(' or ')} to answer, and no timeout ends the wait.`;
}

function explainMissingParcels(report: Report): string {
  const { params, missing, unsaved } = report;
  if (unsaved === missing && report.hasCrashedBeforeSaving)
    return 'The shop crashed between charging a card and saving the order.';
  const cause = findWiderHarm(report, missing)?.cause;
  if (unsaved === missing && (haveMostPaidWithError(report) || (!cause && report.paidWithError >= missing)))
    return 'No receipt came in time, but a timeout doesn’t stop a charge.';
  if (2 * unsaved > missing)
    return cause
      ? formatCauses('not every paid order was saved', cause)
      : 'A card was charged, but the shop hasn’t saved the order that goes with it.';
  const fault = cause ?? report.causes?.warehouseOutage;
  if (fault && params.outbox && fault === report.causes?.warehouseOutage)
    return `${capitalize(fault)}, so the shop keeps those orders.`;
  if (fault)
    return formatCauses(params.outbox ? 'orders wait in the outbox' : 'no outbox resends lost orders', fault);
  if (unsaved > 0 && params.outbox)
    return 'Some paid orders aren’t saved, and others haven’t reached the warehouse.';
  return params.outbox
    ? 'The outbox keeps each order until the warehouse confirms it.'
    : 'Those orders haven’t reached the warehouse, and no outbox sends them again.';
}

function explainFailedOrders(report: Report): string | null {
  const { errors, unanswered, causes } = report;
  if (unanswered > errors)
    return causes?.unanswered ? `${capitalize(causes.unanswered)}, and customers try only twice.` : null;
  if (2 * report.paidWithError > errors && report.params.deduplicates)
    return `${capitalize(causes?.errors ?? 'no receipt came in time')}. The shop kept retrying after the error.`;
  return causes?.errors
    ? `${capitalize(causes.errors)}, so the shop got no receipt in time.`
    : 'The shop showed an error whenever it couldn’t get a receipt from payments.';
}

function explainExtraCalls(report: Report): string {
  const cause = findWiderHarm(report)?.cause;
  if (cause) return formatCauses('every retry is billed', cause);
  return report.params.breaker
    ? 'Charges were sent again, and every retry is billed.'
    : 'Charges were sent again, and no circuit breaker held them back.';
}

const explainWait = (cause: string | undefined): string | null =>
  cause ? `${capitalize(cause)}, so orders had to wait.` : null;

function explain(report: Report, property: string | null): string | null {
  const { causes } = report;
  switch (property) {
    case 'everybody pays once':
      return explainCharges(report);
    case 'nobody gets two parcels':
      return explainExtraParcels(report);
    case 'no record is lost':
      return 'Its disk was wiped.';
    case 'the workers don’t wait forever':
      return explainBlockedWorkers(report);
    case 'one parcel per payment':
      return explainMissingParcels(report);
    case 'the shop is open':
      if (findWiderHarm(report)) return explainFailedOrders(report);
      return causes?.slowPages
        ? `${capitalize(causes.slowPages)}, so pages came late or not at all.`
        : 'Pages queued behind orders that kept every worker waiting.';
    case 'no needless calls':
      return explainExtraCalls(report);
    case 'every order is confirmed':
      return explainFailedOrders(report);
    case 'nobody sees an error':
      return explainWait(causes?.timeouts);
    case 'answers are fast':
      return explainWait(causes?.slowAnswers);
    default:
      return explainSuccess(report);
  }
}

function explainSuccess(report: Report): string | null {
  const { params, calls } = report;
  if (params.outbox && params.timeouts && report.hasLateParcel)
    return 'The outbox sent each late order again until the warehouse confirmed it.';
  return params.deduplicates && calls > report.paid
    ? 'Some charges were sent again, but each key counts only once.'
    : null;
}

/** Operations that stage an incident, and are not orders. */
const INCIDENT_OPS = ['move', 'search'];

const incidentRules = {
  requests: { noun: ['order', 'orders'], ignoredOps: INCIDENT_OPS },
  effect: 'charges',
  measure(run: RunSnapshot) {
    const report = createReport(run);
    const hasSurvived =
      hasPayments(report) && VITAL_PROPERTIES.every((property) => !property.findViolation(report, false));
    return { ...report, survived: Number(hasSurvived) };
  },
  safety: {
    'everybody pays once': paysOnce,
    'nobody gets two parcels': noSecondParcel,
    'no record is lost': keepsRecords,
  },
  liveness: {
    'the workers don’t wait forever': isNotStuck,
    'one parcel per payment': oneParcel,
    'the shop is open': isOpen,
    'no needless calls': noNeedlessCalls,
    'every order is confirmed': {
      findViolation(report: Report) {
        const { errors, unanswered, involved } = report;
        if (errors + unanswered === 0) return null;
        const outcome =
          unanswered === 0
            ? `${formatCustomers(errors)} saw an error`
            : `${formatCount(unanswered, 'order')} got no answer${errors > 0 ? `, ${errors} an error` : ''}`;
        return {
          text: describeHiddenCharges(report) ?? `${outcome}. No parcel is missing.`,
          involved: involved.shortfall,
        };
      },
    },
  },
  describeProgress: ({ customers, paid, shipped }: Report) =>
    customers > 0 ? `${paid} paid, ${formatCount(shipped, 'parcel')} sent so far.` : null,
  describeSuccess: ({ paid }: Report) => `${formatCustomers(paid)} paid once, and got one parcel each.`,
  explain,
  findCaveat: ({ absent }: Report) =>
    absent > 0
      ? `${formatCount(absent, 'customer was', 'customers were')} offline, and never ordered.`
      : null,
} as const;

export const incidentSpec = defineSpec<Report>(incidentRules);

/** While the shop is down, its earlier answers say nothing about its health. */
const hasDashboardData = ({ hasAnswers, isShopUp, hasEnded }: Report): boolean =>
  hasAnswers && (isShopUp || hasEnded);

const findTimeouts = ({ timeouts, involved }: Report): Violation | null =>
  timeouts > 0
    ? { text: `${formatCustomers(timeouts)} timed out. No parcel is missing.`, involved: involved.timedOut }
    : null;

/** Adds the dashboard's checks, which can both pass while customers lose money. */
export const dashboardSpec = defineSpec<Report>({
  ...incidentRules,
  liveness: {
    ...incidentRules.liveness,
    'nobody sees an error': {
      label: 'every order succeeds without an error',
      findViolation: (report) =>
        report.errors > 0
          ? { text: `${formatCustomers(report.errors)} saw an error.`, involved: report.involved.failed }
          : findTimeouts(report),
      isExercised: hasDashboardData,
    },
    'answers are fast': {
      // The mean can still fall before the end, but a timeout can't be taken back.
      findViolation: (report) =>
        report.hasEnded && report.meanLatencyMs >= 1000
          ? { text: `Answers took ${formatDuration(report.meanLatencyMs * 1000)} on average.`, involved: [] }
          : findTimeouts(report),
      // An open breaker's instant errors lower the mean, but they mustn't be called fast answers.
      isExercised: (report) => hasDashboardData(report) && report.errors === 0,
    },
  },
  describeSuccess: ({ paid }) => `${paid} paid, and no parcel is missing.`,
});
