/** The spec of a failover: an order that has been confirmed stays in the database. */

import { findFault, formatFault } from '#/engine/contracts/find-fault';
import { getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, hasLostDisk } from '#/engine/contracts/spec';
import { formatShortfall } from '#/engine/results/format-result';
import { formatCount, formatList } from '#/engine/text';
import { getFailovers, getPrimaryNode, getReceipts, hasOrder } from './failovers';
import { getCustomer } from './labels';
import { getOrderCount } from './shop';
import type { FailoverParams, Receipt } from './types';

const NOUN = ['order', 'orders'] as const;

const formatConfirmed = (count: number) => formatCount(count, 'confirmed order');

export const failoverSpec = defineSpec({
  requests: { noun: NOUN, serverRoles: ['shop'] },
  effect: 'receipts',
  measure(run) {
    const params = getRunParams<FailoverParams>(run.view);
    const receipts = getReceipts(run);
    const failovers = getFailovers(run);
    const latest = failovers.at(-1);
    const incomplete = failovers.find(({ missing }) => missing.length > 0);
    const databases = getRoleNodes(run.view, 'database');
    const running = databases.filter(({ status }) => status !== 'crashed');
    const primary = getPrimaryNode(run.view);
    // Before the end, a message in flight may still carry the order to a replica.
    const unavailable = run.hasEnded
      ? receipts.filter((receipt) => !running.some((node) => hasOrder(node, receipt)))
      : [];
    const getOrders = (some: readonly Receipt[]) => {
      const ids = new Set<unknown>(some.map(({ id }) => id));
      return run.requests.filter(({ id }) => ids.has(id));
    };
    const isCut = (a: string | undefined, b: string) =>
      run.view.links.some(({ from, to, cut }) => cut && [from, to].every((id) => id === a || id === b));
    const reachable = running.filter((node) => node !== primary && !isCut(primary?.id, node.id));
    const primaryFault = findFault(
      { faults: run.faults.filter(({ nodes, to }) => to === null && nodes.some((id) => id === primary?.id)) },
      run.view.nodes.filter(({ status }) => status !== 'crashed').map(({ id }) => id),
    );
    const waitsUs = run.requests.flatMap(({ outcome, startedAt, endedAt }) =>
      outcome === 'ok' && endedAt !== null ? [endedAt - startedAt] : [],
    );
    return {
      confirmed: receipts.length,
      unanswered: run.counts.unanswered,
      unplaced: getOrderCount(params) - run.counts.total,
      lost: latest?.missing.length ?? 0,
      lostCustomers: formatList(latest?.missing.map(({ id }) => getCustomer(id)) ?? []),
      reused: new Set(
        receipts.map(({ number }) => number).filter((number, i, all) => all.indexOf(number) < i),
      ).size,
      erased: unavailable.filter((receipt) => !databases.some((node) => hasOrder(node, receipt))).length,
      unavailableOrders: getOrders(unavailable),
      /** The orders that any new primary lacked. */
      droppedOrders: getOrders(failovers.flatMap(({ missing }) => missing)),
      waitingOrders: run.requests.filter(
        ({ outcome, startedAt }) => outcome === 'open' && startedAt <= (run.repairedAt ?? startedAt),
      ),
      shortfallText: formatShortfall(run, NOUN),
      failovers: failovers.length,
      fastestMs: waitsUs.length > 0 ? Math.min(...waitsUs) / 1000 : 0,
      slowestMs: Math.max(0, ...waitsUs) / 1000,
      promoted: latest && run.getName(latest.node),
      incomplete: incomplete && { name: run.getName(incomplete.node), count: incomplete.missing.length },
      replicasToWaitFor: params.replicasToWaitFor,
      isFailoverBlocked: params.needsAllReplicas && primary?.status === 'crashed' && running.length === 1,
      waitingPrimary:
        primary && running.includes(primary) && reachable.length < params.replicasToWaitFor
          ? run.getName(primary.id)
          : null,
      deadPrimary: primary?.status === 'crashed' ? run.getName(primary.id) : null,
      primaryFault: primaryFault && formatFault(run, primaryFault),
      wasShopDown: run.outages.some(({ node }) => !databases.some(({ id }) => id === node)),
      isShopAlone: !running.some(({ id }) => !isCut(getRoleNodes(run.view, 'shop')[0]?.id, id)),
      hasLostDisk: hasLostDisk(run, 'database'),
    };
  },
  safety: {
    'a new primary has every confirmed order': {
      findViolation({ lost, reused, incomplete, droppedOrders: involved }) {
        if (lost > 0 && reused > 0)
          return {
            text: `${formatConfirmed(lost)} lost, ${formatCount(reused, 'order number')} reused.`,
            involved,
          };
        if (lost > 0) return { text: `${formatConfirmed(lost)} lost in a failover.`, involved };
        // A later failover can bring the orders back.
        return incomplete
          ? {
              text: `Database ${incomplete.name} took over without ${formatConfirmed(incomplete.count)}.`,
              involved,
            }
          : null;
      },
      isExercised: ({ failovers, confirmed }) => failovers > 0 && confirmed > 0,
    },
  },
  liveness: {
    'confirmed orders are available': {
      harm: 'lost',
      findViolation({ unavailableOrders: involved }, isPermanent) {
        if (involved.length === 0) return null;
        const orders = formatConfirmed(involved.length);
        return {
          text: isPermanent ? `${orders} lost: no disk has a copy.` : `The running databases lack ${orders}.`,
          involved,
        };
      },
    },
    'customers can order': {
      findViolation({ unplaced, unanswered }) {
        if (unplaced === 0) return null;
        const others = unanswered > 0 ? `, and ${unanswered} got no answer` : '';
        return {
          text: `${formatCount(unplaced, 'customer')} couldn’t place an order${others}.`,
          involved: [],
        };
      },
    },
    // The shop sends an order again until it is confirmed.
    'waiting orders are confirmed': {
      harm: 'stuck',
      findViolation({ waitingOrders: involved, shortfallText }, isPermanent) {
        if (involved.length === 0 || !shortfallText) return null;
        return {
          text: isPermanent
            ? `${formatCount(involved.length, 'order')} will never be confirmed.`
            : shortfallText,
          involved,
        };
      },
    },
  },
  describeProgress: ({ confirmed, promoted }) =>
    `${formatCount(confirmed, 'order')} confirmed.${promoted ? ` Database ${promoted} has taken over.` : ''}`,
  describeSuccess: ({ confirmed, promoted, fastestMs }) =>
    promoted
      ? `Database ${promoted} took over. All ${confirmed} orders confirmed, none lost.`
      : `All ${confirmed} orders confirmed, the fastest in ${Math.round(fastestMs)} ms.`,
  explain(facts, property) {
    const { incomplete, erased, unavailableOrders, unanswered, promoted, replicasToWaitFor } = facts;
    if (incomplete || erased > 0) {
      if (replicasToWaitFor === 0) return 'The primary said “saved” without waiting for a replica.';
      if (facts.hasLostDisk) return 'A database lost its disk, and its copy with it.';
      return incomplete ? `The primary had waited for a replica, but not for ${incomplete.name}.` : null;
    }
    if (unavailableOrders.length > 0) return 'Every database with a copy is down.';
    if (facts.wasShopDown && property === 'customers can order') return 'The shop crashed.';
    if (facts.wasShopDown && property === null && unanswered > 0)
      return 'The shop crashed, and forgot which orders were waiting.';
    if (unanswered > 0) {
      if (facts.isFailoverBlocked) return 'A failover needs an answer from both replicas.';
      if (facts.isShopAlone) return 'The shop can’t reach a running database.';
      if (facts.waitingPrimary)
        return `Database ${facts.waitingPrimary} waits for ${formatCount(replicasToWaitFor, 'replica')}, and can reach too few.`;
      return facts.primaryFault && `The shop keeps trying, but ${facts.primaryFault}.`;
    }
    if (!promoted || facts.confirmed === 0) return null;
    return replicasToWaitFor === 0
      ? `That was luck: ${promoted} happened to have every confirmed order.`
      : `Database ${promoted} had every confirmed order, and the shop sent the others again.`;
  },
  findCaveat: ({ deadPrimary }) =>
    deadPrimary && `Now ${deadPrimary} is down. The shop fails over only when an order gets no answer.`,
});
