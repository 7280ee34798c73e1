/** The spec of the checkouts: every customer's order is stored, and stays stored. */

import { rankCauses } from '#/engine/contracts/rank-causes';
import { getNodeDisk, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, isErased, type RunSnapshot } from '#/engine/contracts/spec';
import type { RequestRecord, RunHistory } from '#/engine/sim';
import { formatCount, groupDigits } from '#/engine/text';
import { formatId } from './generators';
import { type Arrival, DUPLICATE_ID, type IdParams, NO_ID, type OrderRequest, type Write } from './types';

const getOverwrites = (run: RunHistory) =>
  getEffects<Write>(run, 'writes').filter(({ value }) => value.replaced !== null);

/** Counts the orders whose timestamp is smaller than that of an order taken before them. */
function countOutOfOrder(requests: readonly RequestRecord[]): number {
  let [count, maxMs] = [0, Number.NEGATIVE_INFINITY];
  for (const { id, clockMs } of requests.map(({ value }) => value as OrderRequest)) {
    if (id === null) continue;
    if (clockMs < maxMs) count++;
    maxMs = Math.max(maxMs, clockMs);
  }
  return count;
}

/** Counts the orders whose ID another of them had got a millisecond or more earlier. */
const countRepeatedLater = (requests: readonly RequestRecord[]): number =>
  requests.filter(({ value, startedAt }) => {
    const { id } = value as OrderRequest;
    return (
      id !== null &&
      requests.some((other) => (other.value as OrderRequest).id === id && other.startedAt <= startedAt - 1000)
    );
  }).length;

/** Counts the customers that the checkouts drew, and those that the scenario put on their disks. */
function countCustomers(run: RunSnapshot): number {
  const arrivals = [
    ...getEffects<readonly Arrival[]>(run, 'arrivals').flatMap(({ value }) => value),
    ...getRoleNodes(run.view, 'till').flatMap(
      (till) => getNodeDisk<{ arrivals: Arrival[] }>(till).arrivals ?? [],
    ),
  ];
  return new Set(arrivals.map(({ customer }) => customer)).size;
}

/** Names the first fault that an unanswered order met, as a clause. */
function findLossCause(run: RunSnapshot, { node, startedAt }: RequestRecord): string | null {
  const path = [node, ...getRoleNodes(run.view, 'database').map(({ id }) => id)];
  const fault = run.faults.find(
    ({ kind, nodes, to }) =>
      (kind === 'crash' || kind === 'cut') &&
      (to ?? Infinity) >= startedAt &&
      nodes.every((id) => path.includes(id)),
  );
  if (!fault) return null;
  if (fault.kind === 'cut') return 'Messages were lost on a cut link';
  return fault.nodes.includes(node) ? 'A checkout forgot its orders in a crash' : 'The database crashed';
}

function measure(run: RunSnapshot) {
  const { requests } = run;
  const params = getRunParams<IdParams>(run.view);
  const overwrites = getOverwrites(run).map(({ value }) => value);
  const erased = new Set(
    getEffects<Write>(run, 'writes').flatMap((write) => (isErased(run, write) ? [write.value.customer] : [])),
  );
  const getFailed = (error: string) =>
    requests.filter(({ outcome, observation }) => outcome === 'failed' && observation?.value === error);
  const rejected = getFailed(DUPLICATE_ID);
  const customers = countCustomers(run);
  const written = new Set(getEffects<Write>(run, 'writes').map(({ value }) => value.customer));
  const replaced = new Set(overwrites.map((write) => write.replaced));
  const erasedOrders = requests.filter(({ id, outcome }) => outcome === 'ok' && erased.has(String(id)));
  const refused = getFailed(NO_ID);
  const arrived = requests.filter((order) => written.has(String(order.id)) || rejected.includes(order));
  return {
    params,
    /** The orders that reached the database. */
    arrived,
    /** How many of them repeat the clock reading of another. */
    repeatedReadings:
      arrived.length - new Set(arrived.map(({ value }) => (value as OrderRequest).clockMs)).size,
    unanswered: run.counts.unanswered,
    /** The orders that were overwritten, and the writes that did it. */
    collisions: [...requests.filter(({ id }) => replaced.has(String(id))), ...getOverwrites(run)],
    erasedOrders,
    rejectedOrders: rejected,
    refusedOrders: refused,
    hasRestartedTill: run.outages.some(
      ({ node, to }) => to !== null && getRoleNodes(run.view, 'till').some(({ id }) => id === node),
    ),
    lossCause: rankCauses(
      run.shortfall.filter(({ outcome }) => outcome !== 'failed').map((order) => findLossCause(run, order)),
    )[0],
    customers,
    confirmed: run.counts.answered,
    overwritten: replaced.size,
    firstOverwrite: overwrites[0],
    /** The customer whose order was overwritten last. */
    lastOverwritten: overwrites.at(-1)?.replaced ?? null,
    erased: erasedOrders.length,
    rejected: rejected.length,
    firstRejected: rejected[0]?.id,
    refused: refused.length,
    /** Customers whose checkout was down or paused. */
    missed: run.hasEnded ? customers - requests.length : 0,
    outOfOrder: params.scheme === 'random' ? 0 : countOutOfOrder(requests),
  };
}

type OrderFacts = ReturnType<typeof measure>;

function findBrokenAssumption({
  params,
  overwritten,
  rejected,
  hasRestartedTill,
}: OrderFacts): string | null {
  if (params.scheme !== 'snowflake' || overwritten + rejected === 0) return null;
  if (params.sharesMachineId) return 'Snowflake IDs need a different machine ID on each checkout.';
  return hasRestartedTill ? 'A checkout that restarts forgets the timestamp of its last ID.' : null;
}

function explainCollisions(facts: OrderFacts): string | null {
  const { params, arrived, overwritten, rejected } = facts;
  if (params.scheme === 'snowflake') return findBrokenAssumption(facts);
  if (params.scheme === 'random')
    return `${params.randomBits} random bits give only ${groupDigits(String(1n << BigInt(params.randomBits)))} different IDs.`;
  const repeated = countRepeatedLater(arrived);
  if (repeated > 0)
    return `${formatCount(repeated, 'order')} got a clock reading that had already been used earlier.`;
  return `${overwritten + rejected > 1 ? 'Each time, two' : 'Two'} customers ordered in the same millisecond.`;
}

function explain(facts: OrderFacts): string | null {
  const { params, overwritten, erased, rejected, refused, missed, unanswered } = facts;
  if (overwritten === 0 && erased > 0) return 'Its disk held the only copy.';
  if (overwritten > 0) return explainCollisions(facts);
  const most = Math.max(1, rejected, refused, missed, unanswered);
  if (rejected === most) return explainCollisions(facts);
  if (refused === most) return 'Snowflake refuses orders rather than use a millisecond again.';
  if (missed === most) return 'A checkout takes no orders while it isn’t running.';
  if (unanswered === most)
    return `${facts.lossCause ?? 'No confirmation arrived'}, and checkouts don’t retry.`;
  if (params.scheme === 'snowflake' && !params.sharesMachineId)
    return 'Each ID also has a machine ID and a counter.';
  return params.scheme === 'random' && params.randomBits >= 64
    ? `With ${params.randomBits} random bits, a repeat is extremely unlikely.`
    : 'Nothing prevents a collision, but none happened this time.';
}

/** Gives the total if customers were let down in several ways. Returns null otherwise. */
function describeMixedHarm({ rejected, refused, missed, unanswered, customers }: OrderFacts): string | null {
  const total = rejected + refused + missed + unanswered;
  return total > Math.max(rejected, refused, missed, unanswered)
    ? `${total} of ${formatCount(customers, 'customer')} got no confirmation.`
    : null;
}

export const ordersSpec = defineSpec({
  requests: { noun: ['order', 'orders'], serverRoles: ['till'] },
  effect: 'writes',
  measure,
  safety: {
    'no order is overwritten': {
      findViolation({ overwritten, firstOverwrite, collisions, missed, unanswered, refused }) {
        if (!firstOverwrite) return null;
        const unconfirmed = missed + unanswered + refused;
        if (unconfirmed > overwritten)
          return {
            text: `${formatCount(overwritten, 'order was', 'orders were')} overwritten, and ${unconfirmed} got no confirmation.`,
            involved: collisions,
          };
        const { customer, replaced, id } = firstOverwrite;
        const text =
          overwritten === 1
            ? `${customer}’s order overwrote ${replaced}’s. Both got the ID ${formatId(id)}.`
            : `${overwritten} orders were overwritten by orders with the same ID.`;
        return { text, involved: collisions };
      },
    },
    'a confirmed order stays on the disk': {
      findViolation: ({ erased, erasedOrders }) =>
        erased > 0
          ? { text: `The database lost ${formatCount(erased, 'confirmed order')}.`, involved: erasedOrders }
          : null,
    },
  },
  liveness: {
    'no order is rejected for its ID': {
      findViolation(facts) {
        const { rejected, firstRejected, rejectedOrders } = facts;
        if (rejected === 0) return null;
        const text =
          rejected === 1
            ? `${firstRejected}’s order was rejected: its ID was already in use.`
            : `${rejected} orders were rejected: their IDs were already in use.`;
        return { text: describeMixedHarm(facts) ?? text, involved: rejectedOrders };
      },
    },
    'every order gets an ID': {
      // A hundred orders can't use up the sequence numbers of a millisecond.
      findViolation: (facts) =>
        facts.refused > 0
          ? {
              text:
                describeMixedHarm(facts) ??
                `${formatCount(facts.refused, 'order')} got no ID, because a clock went back.`,
              involved: facts.refusedOrders,
            }
          : null,
    },
    'every customer can order': {
      findViolation: (facts) =>
        facts.missed > 0
          ? {
              text:
                describeMixedHarm(facts) ??
                `${facts.missed} of ${formatCount(facts.customers, 'customer')} couldn’t order.`,
              involved: [],
            }
          : null,
    },
  },
  describeProgress: ({ confirmed, customers }) =>
    `${confirmed} of ${formatCount(customers, 'order')} confirmed.`,
  describeSuccess: ({ confirmed, outOfOrder }) =>
    outOfOrder > 0
      ? `${confirmed} unique IDs, but some later orders have smaller IDs.`
      : `${formatCount(confirmed, 'order')} stored, each under its own ID.`,
  explain,
});
