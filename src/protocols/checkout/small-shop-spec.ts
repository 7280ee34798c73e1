/** The spec of the `shop` role: the orders that were saved, compared with the parcels that were sent. */

import { findFault } from '#/engine/contracts/find-fault';
import { describeFault, formatCauses, rankCauses } from '#/engine/contracts/rank-causes';
import { getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, hasLostDisk, isErased, type RunSnapshot } from '#/engine/contracts/spec';
import type { Effect } from '#/engine/sim';
import { capitalize, formatCount } from '#/engine/text';
import { getOrderNumber } from './customer';
import type { CheckoutParams } from './params';
import { type CheckoutDisk, formatOrder, isSameOrder, type Order } from './types';

/** Returns the effects whose order occurs more than once, including the first of each. */
const findRepeats = (effects: readonly Effect<Order>[]) =>
  effects.filter((effect) =>
    effects.some((other) => other !== effect && isSameOrder(other.value, effect.value)),
  );

/** Returns the saves that a crash of the shop followed as the very next step. */
function findInterrupted({ outages, commands, view }: RunSnapshot, saves: readonly Effect<Order>[]) {
  const { notifyDelayUs } = getRunParams<CheckoutParams>(view);
  if (notifyDelayUs > 0)
    return saves.filter((save) =>
      outages.some(
        ({ node, from }) => node === save.node && save.at <= from && from < save.at + notifyDelayUs,
      ),
    );
  const crashes = commands.flatMap((command) =>
    command.verb === 'crash' && command.node === 'shop' ? command : [],
  );
  const atCrash = saves.filter((save) =>
    outages.some(({ node, from }) => node === save.node && from === save.at),
  );
  return atCrash.length <= crashes.filter(({ afterEffect }) => afterEffect === 1).length ? atCrash : [];
}

/** Names the main fault that left customers without an answer, apart from those whose order a crash interrupted. */
function findSilenceCause(run: RunSnapshot, interrupted: readonly Effect<Order>[]): string | undefined {
  const { customerTimeoutUs } = getRunParams<CheckoutParams>(run.view);
  const linkFaults = { faults: run.faults.filter(({ nodes }) => nodes.length > 1) };
  const causes = run.shortfall
    .filter(({ id }) => interrupted.every(({ value }) => value.orderNumber !== getOrderNumber(String(id))))
    .map((request) => {
      const path = [request.node, 'shop'];
      // The scripted crash overlaps the wait of customers whom it doesn't affect.
      const fault =
        findFault(
          run,
          path,
          { startedAt: request.startedAt, endedAt: request.startedAt },
          customerTimeoutUs / 4,
        ) ??
        findFault(linkFaults, path, request, customerTimeoutUs / 4) ??
        findFault(run, path, request);
      return fault && describeFault(run, fault);
    });
  return rankCauses(causes)[0];
}

export const parcelsSpec = defineSpec({
  // Not "orders": the results count saved orders, and an order can be saved although its customer got no answer.
  requests: { noun: ['customer', 'customers'] },
  effect: 'parcels',
  measure(run) {
    const saves = getEffects<CheckoutDisk['orders'][number]>(run, 'orders');
    const parcels = getEffects<Order>(run, 'parcels');
    const saved = new Set(saves.map(({ value }) => formatOrder(value)));
    const shipped = new Set(parcels.map(({ value }) => formatOrder(value)));
    const unshipped = saves.filter(({ value }) => !shipped.has(formatOrder(value)));
    const skipped = getEffects<Order>(run, 'sent').filter(({ value }) => !shipped.has(formatOrder(value)));
    const unordered = parcels.filter(
      (parcel) => !saves.some(({ value, event }) => event < parcel.event && isSameOrder(value, parcel.value)),
    );
    const getConfirmed = (order: Order) =>
      run.operations.filter(
        ({ id, node, outcome }) =>
          outcome === 'ok' && isSameOrder(order, { from: node, orderNumber: getOrderNumber(id) }),
      );
    const erased = saves.filter((save) => isErased(run, save) && getConfirmed(save.value).length > 0);
    const { notification, deduplicates } = getRunParams<CheckoutParams>(run.view);
    const interrupted = notification === 'before saving' ? [] : findInterrupted(run, saves);
    return {
      /** An order counts as paid once the shop has saved it. */
      paid: saves.length,
      parcels: parcels.length,
      missing: new Set(unshipped.map(({ value }) => formatOrder(value))).size,
      /** Orders that the warehouse confirmed without a parcel. */
      skipped: skipped.length,
      /** Parcels for an order that already had one. */
      extra: parcels.length - shipped.size,
      repeatedOrders: saves.length - saved.size,
      parcelsWithoutOrder: unordered.length,
      lostOrders: erased.length,
      unanswered: run.counts.unanswered,
      involved: {
        unshipped,
        unordered,
        repeatedSaves: findRepeats(saves),
        repeatedParcels: findRepeats(parcels),
        erased: erased.flatMap((save) => [save, ...getConfirmed(save.value)]),
        unanswered: run.shortfall,
      },
      notification,
      deduplicates,
      /** Orders without a parcel whose message the shop never sent. */
      untold: unshipped.filter((save) => interrupted.includes(save)).length,
      wasInterrupted: interrupted.length > 0,
      silenceCause: run.hasEnded ? findSilenceCause(run, interrupted) : undefined,
      isInOutbox:
        skipped.length === 0 &&
        unshipped.every((save) => save.value.message === true && !isErased(run, save)),
      hasLateAnswer: run.operations.some(({ outcome, late }) => outcome !== 'ok' && late.length > 0),
      totals: `${formatCount(saves.length, 'order')} saved, ${formatCount(parcels.length, 'parcel')} sent`,
      hasEnded: run.hasEnded,
      isRequested: run.counts.total > 0,
      hasLostDisk: hasLostDisk(run, 'shop') || hasLostDisk(run, 'warehouse'),
    };
  },
  safety: {
    'no order is saved twice': {
      findViolation: ({ repeatedOrders, totals, involved }) =>
        repeatedOrders > 0
          ? {
              text: `${totals}. ${formatCount(repeatedOrders, 'order was a repeat', 'orders were repeats')}.`,
              involved: involved.repeatedSaves,
            }
          : null,
      isExercised: ({ paid }) => paid > 0,
    },
    'no order has two parcels': {
      findViolation: ({ extra, totals, involved }) =>
        extra > 0
          ? {
              text: `${totals}. ${formatCount(extra, 'parcel was a repeat', 'parcels were repeats')}.`,
              involved: involved.repeatedParcels,
            }
          : null,
      isExercised: ({ parcels }) => parcels > 0,
    },
    'every parcel has an order': {
      findViolation: ({ parcelsWithoutOrder, missing, hasEnded, totals, involved }) =>
        parcelsWithoutOrder > 0
          ? {
              text:
                hasEnded && missing > 0
                  ? `${formatCount(parcelsWithoutOrder, 'parcel')} had no order, and ${formatCount(missing, 'order has', 'orders have')} no parcel.`
                  : `${totals}. ${formatCount(parcelsWithoutOrder, 'parcel')} had no order.`,
              involved: involved.unordered,
            }
          : null,
      isExercised: ({ parcels }) => parcels > 0,
    },
    'thanks mean an order': {
      label: 'every confirmed order is saved',
      findViolation: ({ lostOrders, involved }) =>
        lostOrders > 0
          ? {
              text: `The shop lost ${formatCount(lostOrders, 'order')} that it had confirmed.`,
              involved: involved.erased,
            }
          : null,
    },
  },
  liveness: {
    'every order has a parcel': {
      harm: 'lost',
      findViolation({ missing, unanswered, isInOutbox, involved }, isPermanent) {
        if (missing === 0) return null;
        const waiting = isInOutbox
          ? `${formatCount(missing, 'parcel waits', 'parcels wait')} in the outbox`
          : `${formatCount(missing, 'parcel hasn’t', 'parcels haven’t')} shipped`;
        const state = isPermanent ? `${formatCount(missing, 'parcel')} will never ship` : waiting;
        const silence = unanswered > missing ? ` ${unanswered} customers got no answer.` : '';
        return { text: `${state}.${silence}`, involved: involved.unshipped };
      },
      isExercised: ({ paid }) => paid > 0,
    },
    'every customer is answered in time': {
      findViolation({ unanswered, hasLateAnswer, totals, involved }) {
        if (unanswered === 0) return null;
        const outcome = hasLateAnswer
          ? `${unanswered} got no answer in time`
          : `${formatCount(unanswered, 'customer')} got no answer`;
        return { text: `${totals}. ${outcome}.`, involved: involved.unanswered };
      },
    },
  },
  describeProgress: ({ isRequested, totals }) => (isRequested ? `${totals} so far.` : null),
  describeSuccess: ({ totals }) => `${totals}.`,
  explain(facts) {
    const { missing, untold, notification, deduplicates } = facts;
    if (facts.repeatedOrders > 0) return 'An order arrived twice, and the shop saved both copies.';
    if (facts.extra > 0) {
      if (deduplicates)
        return facts.hasLostDisk ? 'The warehouse forgot its order numbers with its disk.' : null;
      return notification === 'outbox'
        ? 'The warehouse got the same message again, and didn’t check the order number.'
        : 'A message arrived twice, and the warehouse shipped both copies.';
    }
    if (facts.parcelsWithoutOrder > 0)
      return missing > 0
        ? 'The shop crashed before saving an order, and it never resends a lost message.'
        : 'The shop told the warehouse, and crashed before it saved the order.';
    if (facts.lostOrders > 0) return 'The shop’s disk was wiped.';
    if (facts.skipped > 0) return 'The warehouse mistook a late order for a repeat.';
    if (missing > 0 && notification === 'outbox')
      return facts.isInOutbox
        ? 'A message stays on the shop’s disk until the warehouse confirms it.'
        : 'The outbox was wiped with the shop’s disk.';
    if (missing > 0 && untold === missing)
      return 'The shop saved the order, and crashed before it told the warehouse.';
    if (missing > 0)
      return untold > 0
        ? 'The crash kept one message from leaving, and the shop never resends a lost one.'
        : 'The shop sends each message only once, even if it doesn’t get through.';
    if (facts.silenceCause && facts.wasInterrupted)
      return formatCauses('the crash cut off one answer', facts.silenceCause);
    if (facts.silenceCause) return `${capitalize(facts.silenceCause)}, and customers don’t try again.`;
    return notification === 'outbox' && facts.wasInterrupted
      ? 'The crash cut off an answer, but the outbox kept the message to the warehouse.'
      : null;
  },
});
