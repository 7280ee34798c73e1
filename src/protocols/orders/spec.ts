/** The specs of the pizza scenarios. All require one pizza per order, and each adds its lesson's properties. */

import { getRoleNodes } from '#/engine/contracts/selectors';
import {
  defineSpec,
  getEffects,
  isErased,
  type LivenessProperty,
  type RunSnapshot,
  type SpecProperty,
} from '#/engine/contracts/spec';
import { formatShortfall } from '#/engine/results/format-result';
import type { Params, RunHistory, View } from '#/engine/sim';
import { formatCount, formatDuration, formatNumber } from '#/engine/text';
import { second } from '#/engine/units';
import {
  explainAlarms,
  explainAttack,
  explainMove,
  explainPizzas,
  explainRename,
  explainSilence,
  findInterruptedApp,
  findStoppedApp,
  getStoppedApps,
} from './explain';
import { countMisdirected, findTimeout, getRecorded, getRequests, measureOrders } from './order-outcomes';
import { formatOrderId, type LedgerEntry, SERVER_ROLE } from './types';

function measurePizzas(run: RunSnapshot) {
  const { fulfilled, ...outcomes } = measureOrders(run);
  const waitsUs = outcomes.histories.map(
    ({ request }) => (request.endedAt ?? run.view.at) - request.startedAt,
  );
  return {
    ...outcomes,
    pizzas: fulfilled,
    /** The longest that an app has waited for the result of an order. */
    slowestMs: Math.round(Math.max(0, ...waitsUs) / 1000),
    run,
    shortfall: run.shortfall,
  };
}

type PizzaFacts = ReturnType<typeof measurePizzas>;

const formatTotals = ({ orders, pizzas }: PizzaFacts): string =>
  `${formatCount(orders, 'order')}, ${formatCount(pizzas, 'pizza')}`;

/** Also counts the pizzas that are missing at the end, because duplicates hide them in the totals. */
function describeDuplicates(facts: PizzaFacts): string {
  const duplicates = `${formatTotals(facts)}. ${formatCount(facts.extra, 'is a duplicate', 'are duplicates')}`;
  const missing = facts.histories.filter(({ entries }) => entries.length === 0).length;
  return facts.run.hasEnded && missing > 0
    ? `${duplicates}, ${formatCount(missing, 'is', 'are')} missing.`
    : `${duplicates}.`;
}

/** Counts the customers who can't order, because the app that takes their orders isn't running. */
const countUnstarted = (history: RunHistory, view: View): number =>
  getStoppedApps(history, view).reduce((sum, { unplaced }) => sum + unplaced, 0);

const requests = { noun: ['order', 'orders'], ignoredOps: ['deploy', 'move out', 'move'] } as const;

/** For apps that order until the time limit. */
const endlessRequests = {
  ...requests,
  getDeadlineUs: (params: Params) => Number(params.timeoutUs),
};

const safety = {
  'every pizza was ordered': {
    findViolation: (facts) =>
      facts.extra > 0
        ? {
            text: describeDuplicates(facts),
            involved: facts.surplus,
          }
        : null,
    isExercised: ({ pizzas }) => pizzas > 0,
  },
} satisfies Record<string, SpecProperty<PizzaFacts>>;

const obligations = {
  'a confirmation means a pizza': {
    harm: 'lost',
    findViolation({ confirmedUnfulfilled }, isPermanent) {
      if (confirmedUnfulfilled.length === 0) return null;
      const subject = formatCount(confirmedUnfulfilled.length, 'order was', 'orders were');
      return {
        text: `${subject} confirmed, but ${isPermanent ? 'never' : 'not'} baked.`,
        involved: getRequests(confirmedUnfulfilled),
      };
    },
  },
} satisfies Record<string, LivenessProperty<PizzaFacts>>;

const timelyConfirmations: LivenessProperty<PizzaFacts> = {
  findViolation: ({ late }) =>
    late.length > 0
      ? {
          text: `${formatCount(late.length, 'order was', 'orders were')} confirmed only after the timeout.`,
          involved: getRequests(late),
        }
      : null,
};

/** Each customer gets exactly one pizza. */
export const pizzasSpec = defineSpec<PizzaFacts & { readonly givenUp: number }>({
  requests: { ...requests, countUnstarted },
  effect: 'ledger',
  measure(run) {
    const facts = measurePizzas(run);
    return { ...facts, givenUp: facts.histories.filter(findTimeout).length };
  },
  safety,
  liveness: {
    ...obligations,
    'every customer gets a pizza': {
      findViolation(facts) {
        // Repeating an order is the app's job, so an order that it has forgotten counts too.
        const hungry = facts.histories.filter(({ entries }) => entries.length === 0);
        const { unstarted } = facts.run;
        const count = hungry.length + unstarted;
        if (count === 0) return null;
        const subject =
          unstarted > 0 && count > 1
            ? `${count} of ${facts.orders + unstarted} customers stay`
            : formatCount(count, 'customer stays', 'customers stay');
        return {
          text: `${formatTotals(facts)}. ${subject} hungry.`,
          involved: getRequests(hungry),
        };
      },
    },
    'confirmations come in time': timelyConfirmations,
  },
  describeProgress: (facts) => (facts.orders > 0 ? `${formatTotals(facts)} so far.` : null),
  describeSuccess: (facts) => `${formatTotals(facts)}. Every customer got one.`,
  explain: ({ run }) => explainPizzas(run),
});

function measureAttack(run: RunSnapshot) {
  const facts = measurePizzas(run);
  const discardedIds = new Set(getRecorded(run, 'order discarded').map(({ value }) => formatOrderId(value)));
  const { unfulfilled } = facts;
  const cardReads = getRecorded(run, 'card read');
  const discarded = unfulfilled.filter((order) => discardedIds.has(formatOrderId(order)));
  const refused = unfulfilled.filter(({ status }) => status === 'invalid-certificate');
  return {
    ...facts,
    cardReads,
    cards: Math.min(1, cardReads.length),
    protections: ['encrypts', 'usesMac', 'checksCertificate'].filter((name) => run.view.params[name]).length,
    /** Orders that the MAC or the certificate check stopped. */
    rejected: discarded.length + refused.length,
    isCertificateRejected: refused.length > 0,
  };
}

/** The learner controls the router, and must gain neither extra pizzas nor the card number. */
export const attackSpec = defineSpec<ReturnType<typeof measureAttack>>({
  requests,
  effect: 'ledger',
  measure: measureAttack,
  safety: {
    'every pizza was ordered': {
      ...safety['every pizza was ordered'],
      findViolation({ extra, ordered, pizzas, cards, surplus: involved }) {
        if (extra <= 0) return null;
        if (pizzas <= ordered)
          return { text: `Sam baked ${formatCount(extra, 'pizza')} that Nora didn’t order.`, involved };
        const text =
          cards > 0
            ? `Sam baked ${pizzas} pizzas, not ${ordered}. You have Nora’s card.`
            : `Nora ordered ${formatCount(ordered, 'pizza')}. Sam baked ${pizzas}.`;
        return { text, involved };
      },
    },
    'the card number stays secret': {
      findViolation({ cardReads, orders, pizzas }) {
        if (cardReads.length === 0) return null;
        const text =
          orders === 1 && pizzas > 0
            ? 'Nora gets her pizza. You have her card number.'
            : 'You have Nora’s card number.';
        return { text, involved: cardReads };
      },
      isExercised: ({ orders }) => orders > 0,
    },
  },
  liveness: {
    ...obligations,
    'Nora gets her pizzas': {
      findViolation({ orders, missing, unfulfilled, rejected, isCertificateRejected }) {
        if (missing === 0) return null;
        const involved = getRequests(unfulfilled);
        const shortfall = orders === 1 ? 'gets no pizza' : `is ${formatCount(missing, 'pizza')} short`;
        if (rejected < unfulfilled.length)
          return { text: `The card number stayed secret, but Nora ${shortfall}.`, involved };
        if (rejected > 1) return { text: `${rejected} attacks were detected. Nora ${shortfall}.`, involved };
        const rejection = isCertificateRejected
          ? 'Your certificate was rejected'
          : 'Sam rejected the changed order';
        return { text: `${rejection}. Nora ${shortfall}.`, involved };
      },
    },
    'confirmations come in time': timelyConfirmations,
    'Nora gets a confirmation': {
      findViolation: ({ histories: [order, ...others] }) =>
        order && others.length === 0 && order.status !== 'confirmed' && !order.isAbandoned
          ? { text: 'Sam baked the pizza, but Nora got no confirmation.', involved: [order.request] }
          : null,
    },
  },
  describeProgress({ orders, pizzas, rejected, isCertificateRejected }) {
    if (orders === 0) return 'Nora hasn’t ordered yet.';
    if (rejected > 0)
      return isCertificateRejected ? 'Your certificate was rejected.' : 'Sam rejected the changed order.';
    return pizzas === 0
      ? 'Nora wants a pizza. Sam has baked nothing yet.'
      : `Sam has baked ${formatCount(pizzas, 'pizza')}. The card number is still secret.`;
  },
  describeSuccess: ({ pizzas, ordered }) =>
    `Sam baked ${formatCount(pizzas, 'pizza')}${pizzas === ordered ? ', as ordered' : ''}. The card number is safe.`,
  explain: ({ run }) => explainAttack(run),
});

function describeMisdirected({
  misdirected,
  lastMisdirectedSeconds,
  unanswered,
}: {
  misdirected: number;
  lastMisdirectedSeconds: number;
  unanswered: number;
}): string | null {
  if (misdirected === 0) return null;
  if (unanswered > 0)
    return `${formatCount(unanswered, 'order')} got no answer, and ${misdirected} went to the hairdresser.`;
  return misdirected === 1
    ? '1 order went to the hairdresser.'
    : `${misdirected} orders went to the hairdresser, for ${lastMisdirectedSeconds} s after the move.`;
}

function measureMove(run: RunSnapshot) {
  const rejections = getRecorded(run, 'order misdirected');
  const lastRejection = rejections.at(-1);
  const moves = getEffects(run, 'moved at');
  const move = moves.findLast(({ event }) => event < (lastRejection?.event ?? 0));
  const [listing, lastMove] = [getEffects(run, 'address').at(-1), moves.at(-1)];
  const isAddressLost = listing && isErased(run, listing) && lastMove && !isErased(run, lastMove);
  return {
    ...measurePizzas(run),
    rejections,
    unanswered: run.counts.unanswered,
    /** The rejections since the address book lost the new address, which no other node can give back. */
    hopelessRejections: isAddressLost
      ? rejections.filter(({ at }) =>
          run.outages.some(
            ({ node, from, isDiskLost }) =>
              node === listing.node && isDiskLost && listing.at <= from && from < at,
          ),
        )
      : [],
    misdirected: countMisdirected(run),
    /** Whole seconds from the move to the last misdirected order. */
    lastMisdirectedSeconds: move && lastRejection ? Math.floor((lastRejection.at - move.at) / second) : 0,
    lookups: getRecorded(run, 'address looked up').length,
    hasMoved: moves.length > 0 || getEffects(run, 'address').length > 0,
  };
}

/** No order goes to the kitchen's old address after it has closed. */
export const moveSpec = defineSpec<ReturnType<typeof measureMove>>({
  requests: endlessRequests,
  effect: 'ledger',
  measure: measureMove,
  safety,
  liveness: {
    ...obligations,
    'the phones find the new kitchen': {
      harm: 'stuck',
      findViolation: ({ hopelessRejections: involved }) =>
        involved.length > 0
          ? { text: 'The new address is lost. Orders go to the hairdresser.', involved }
          : null,
      mayRecover: () => false,
    },
    'no order goes to the old address': {
      findViolation(facts) {
        const text = describeMisdirected(facts);
        return text === null ? null : { text, involved: facts.rejections };
      },
    },
    'every order is baked': {
      findViolation({ orders, histories, shortfall }) {
        const unbaked = histories.filter(({ entries }) => entries.length === 0);
        if (!unbaked.some(({ request }) => shortfall.includes(request))) return null;
        // The phones order up to the time limit.
        const recent = unbaked.filter(
          ({ request, isAbandoned }) => !isAbandoned && !shortfall.includes(request),
        ).length;
        const rest = recent > 0 ? `, ${recent} just placed` : '';
        return {
          text: `${formatCount(orders, 'order')}: ${orders - unbaked.length} baked, ${unbaked.length - recent} not baked${rest}.`,
          involved: shortfall,
        };
      },
    },
    'confirmations come in time': timelyConfirmations,
  },
  describeProgress(facts) {
    const { pizzas, orders, hasMoved } = facts;
    const baked = `${formatNumber(pizzas)} of ${formatCount(orders, 'order')} baked`;
    if (orders === 0) return null;
    return (
      describeMisdirected(facts) ?? `${baked}. The kitchen ${hasMoved ? 'has moved' : 'is where it was'}.`
    );
  },
  describeSuccess: ({ hasMoved, pizzas, lookups }) =>
    hasMoved
      ? `No order was misdirected. It took ${formatCount(lookups, 'lookup')}.`
      : `${formatCount(pizzas, 'pizza')} baked. The kitchen is where it was.`,
  explain: ({ run }) => explainMove(run),
  findCaveat: ({ run }) => findInterruptedApp(run),
});

const getUnaddressed = (run: RunSnapshot) =>
  getEffects<LedgerEntry>(run, 'ledger').filter(({ value }) => value.to === null);

const measureRename = (run: RunSnapshot) => ({
  ...measurePizzas(run),
  unaddressed: getUnaddressed(run),
  lost: getUnaddressed(run).length,
  timeouts: getRecorded(run, 'status changed').filter(({ value }) => value.status === 'timed-out').length,
  shortfallText: formatShortfall(run, requests.noun),
});

/** The kitchen can read every order's address while the field is renamed. */
export const renameSpec = defineSpec<ReturnType<typeof measureRename>>({
  requests,
  effect: 'ledger',
  measure: measureRename,
  safety: {
    'every pizza has an address': {
      findViolation({ lost, unaddressed: involved, shortfall, late }) {
        if (lost === 0) return null;
        const harm = `${formatCount(lost, 'pizza')} had no address`;
        if (shortfall.length > 0)
          return { text: `${harm}, and ${formatCount(shortfall.length, 'order')} got no answer.`, involved };
        return { text: `${harm}${late.length > 0 ? '' : ', and nobody saw an error'}.`, involved };
      },
      isExercised: ({ pizzas }) => pizzas > 0,
    },
    ...safety,
  },
  liveness: {
    ...obligations,
    'every order is confirmed in time': {
      findViolation: (facts, isPermanent) =>
        facts.shortfallText
          ? { text: facts.shortfallText, involved: facts.shortfall }
          : timelyConfirmations.findViolation(facts, isPermanent),
    },
  },
  describeProgress: (facts) => {
    if (facts.orders === 0) return null;
    return `${formatTotals(facts)} so far.${facts.pizzas > 0 ? ' No address is missing.' : ''}`;
  },
  describeSuccess: ({ pizzas }) => `${formatCount(pizzas, 'pizza')}, and each has an address.`,
  explain: ({ run }) => explainRename(run),
  findCaveat: ({ run }) => findStoppedApp(run),
});

const MAX_DETECTION_MS = 50;

export function measureAlarms(run: RunSnapshot) {
  const facts = measurePizzas(run);
  const firstApp = getRoleNodes(run.view, 'app')[0]?.id ?? '';
  const outages = run.outages.filter(({ node }) => getRoleNodes(run.view, SERVER_ROLE)[0]?.id === node);
  // The first app detects a crash when an order that it placed during the outage times out.
  const detections = facts.histories.flatMap((order) => {
    const { from, placedAt } = order;
    const isDuringOutage = outages.some(
      (outage) => outage.from < placedAt && placedAt <= (outage.to ?? placedAt),
    );
    const timeout = findTimeout(order);
    return from === firstApp && isDuringOutage && timeout
      ? [{ request: order.request, waitUs: timeout.at - placedAt }]
      : [];
  });
  const falseAlarms = facts.histories.filter((order) => findTimeout(order) && order.entries.length > 0);
  return {
    ...facts,
    /** Orders that timed out although they were baked. */
    alarms: falseAlarms.length,
    falseAlarms,
    detections,
    /** The first app's longest wait for a crashed kitchen, in milliseconds. 0 if it detected no crash. */
    detectionMs: Math.round(Math.max(0, ...detections.map(({ waitUs }) => waitUs)) / 1000),
    /** True if silence is the greatest harm. Noticing a crash costs each app one order anyway. */
    isMostlySilent:
      run.hasEnded &&
      facts.unfulfilledOrders > Math.max(falseAlarms.length, getRoleNodes(run.view, 'app').length),
    app: run.getName(firstApp).toLowerCase(),
  };
}

function describeAlarms({
  alarms,
  detectionMs,
  app,
  isMostlySilent,
  run,
}: ReturnType<typeof measureAlarms>): string {
  const falseAlarms = alarms === 0 ? 'No false alarm' : formatCount(alarms, 'false alarm');
  if (isMostlySilent) return `${formatShortfall(run, requests.noun)} ${falseAlarms}.`;
  if (detectionMs > 0)
    return `${falseAlarms}. After the crash, the ${app} waited ${formatDuration(detectionMs * 1000)}.`;
  return alarms === 0 ? `${falseAlarms}.` : `${falseAlarms}: the app gave up, but the pizza was baked.`;
}

/**
 * Timeouts are neither too short nor too long. Even then, a run in which the kitchen crashes is degraded: a
 * good timeout reports the outage sooner, but the orders still get no answer.
 */
export const alarmsSpec = defineSpec<ReturnType<typeof measureAlarms>>({
  requests,
  effect: 'ledger',
  measure: measureAlarms,
  safety,
  liveness: {
    ...obligations,
    'no false alarm': {
      label: 'every alarm is a real crash',
      findViolation: (facts) =>
        facts.alarms > 0 ? { text: describeAlarms(facts), involved: getRequests(facts.falseAlarms) } : null,
      isExercised: ({ pizzas }) => pizzas > 0,
    },
    'a crash is noticed within 50 ms': {
      findViolation(facts) {
        const { detectionMs, detections, app, isMostlySilent } = facts;
        if (detectionMs <= MAX_DETECTION_MS) return null;
        return {
          text: isMostlySilent
            ? describeAlarms(facts)
            : `Late alarm: after the crash, the ${app} waited ${formatDuration(detectionMs * 1000)}.`,
          involved: detections.map(({ request }) => request),
        };
      },
      isExercised: ({ detectionMs }) => detectionMs > 0,
    },
    'every order is confirmed': {
      findViolation: (facts) =>
        facts.shortfall.length > 0 && facts.detectionMs > 0
          ? { text: describeAlarms(facts), involved: facts.shortfall }
          : null,
    },
  },
  describeProgress(facts) {
    if (facts.alarms + facts.detectionMs > 0) return describeAlarms(facts);
    return facts.orders > 0 ? `${formatCount(facts.orders, 'order')}, and no false alarm so far.` : null;
  },
  describeSuccess: ({ orders }) => `${formatCount(orders, 'order')}, and no alarm.`,
  explain: ({ run, isMostlySilent }, property) =>
    isMostlySilent || (property === null && run.shortfall.length > 0)
      ? explainSilence(run)
      : explainAlarms(run),
  findCaveat: ({ run }) => findStoppedApp(run),
});
