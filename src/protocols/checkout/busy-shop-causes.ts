/** Finds the faults that harmed most of the busy shop's customers. */

import { findFault } from '#/engine/contracts/find-fault';
import { describeFault, rankCauses } from '#/engine/contracts/rank-causes';
import { getRunParams } from '#/engine/contracts/selectors';
import { getEffects, type RunSnapshot } from '#/engine/contracts/spec';
import type { Effect, FaultPeriod, RequestRecord } from '#/engine/sim';
import { FAST_PAGE_US } from './crowd';
import type { CheckoutParams } from './params';

/** A delay applies both ways, so with the usual latency, this share of a time limit uses it up. */
const FATAL_DELAY_SHARE = 0.45;

type Interval = Pick<RequestRecord, 'startedAt' | 'endedAt'>;

/**
 * Returns a clause for each kind of harm, or undefined if no fault explains most of it.
 * @param unshipped The charges that have no parcel.
 */
export function findCauses(run: RunSnapshot, unshipped: readonly Effect<unknown>[]) {
  const { timeoutUs, resubmitAfterUs } = getRunParams<CheckoutParams>(run.view);
  // An incident's lossy link harms few orders, so any other fault comes first.
  const severe = { faults: run.faults.filter(({ kind }) => kind !== 'loss') };
  function find(peers: readonly string[], during: Interval, limitUs = timeoutUs): FaultPeriod | undefined {
    return [severe, run].flatMap((history) =>
      peers.flatMap((peer) => findFault(history, ['shop', peer], during, FATAL_DELAY_SHARE * limitUs) ?? []),
    )[0];
  }
  function blame(faults: readonly (FaultPeriod | undefined)[]): string | undefined {
    const clauses = faults.flatMap((fault) => (fault ? describeFault(run, fault) : []));
    return 2 * clauses.length >= faults.length ? rankCauses(clauses)[0] : undefined;
  }
  const blameWaits = (limitUs: number) =>
    blame(
      run.requests
        .filter(({ startedAt, endedAt }) => (endedAt ?? run.view.at) - startedAt >= limitUs)
        .map(
          (order) =>
            find([order.node, 'payments', 'warehouse'], order, limitUs) ??
            find([order.node, 'payments', 'warehouse'], order, 0),
        ),
    );
  const failed = run.shortfall.filter(({ outcome }) => outcome === 'failed');
  const unanswered = run.shortfall.filter(({ outcome }) => outcome !== 'failed');
  const fastPages = new Set(getEffects<number>(run, 'page loaded fast').map(({ value }) => value));
  const slowPages = getEffects(run, 'page requested').filter(({ at }) => !fastPages.has(at));
  return {
    // An error is about the last charge, whatever delayed the order before it.
    errors: blame(
      failed.map((order) =>
        find(['payments'], { startedAt: Number(order.endedAt) - timeoutUs, endedAt: order.endedAt }),
      ),
    ),
    unanswered: blame(
      unanswered.map(
        (order) =>
          find(
            [order.node],
            { startedAt: order.startedAt, endedAt: order.startedAt + resubmitAfterUs },
            Number.POSITIVE_INFINITY,
          ) ??
          find([order.node], order, Number.POSITIVE_INFINITY) ??
          find(['payments', 'warehouse'], order),
      ),
    ),
    missing: blame(
      unshipped.map(({ at }) => {
        const during = { startedAt: at, endedAt: at + resubmitAfterUs };
        return find(['warehouse'], during, Number.POSITIVE_INFINITY) ?? find(['payments'], during);
      }),
    ),
    warehouseOutage: blame(
      unshipped.map(({ at }) => {
        const during = { startedAt: at, endedAt: at + timeoutUs };
        return findFault(severe, ['shop', 'warehouse'], during, Number.POSITIVE_INFINITY) ?? undefined;
      }),
    ),
    timeouts: blameWaits(resubmitAfterUs),
    slowAnswers: blameWaits(timeoutUs),
    slowPages: blame(
      slowPages.map(({ node, at }) => find([node], { startedAt: at, endedAt: at }, FAST_PAGE_US)),
    ),
  };
}
