/** Judges whether the cache catches up with the database, and whether it protects the database. */

import { findFault } from '#/engine/contracts/find-fault';
import { describeFault, rankCauses } from '#/engine/contracts/rank-causes';
import { getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, hasLostDisk, isErased, type RunSnapshot } from '#/engine/contracts/spec';
import type { RequestRecord, RunHistory, View } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import type { CacheState } from './cache';
import { getPrice } from './database';
import { type CacheDisk, EFFECTS, formatPrice, type PriceChange } from './types';
import type { WriterState } from './writer';

export const getCachedPrice = (view: View): number | null =>
  getNodeState<CacheState>(getRoleNodes(view, 'cache')[0])?.price ?? null;

export const getStoredPrice = (view: View): number =>
  getPrice(getNodeDisk<CacheDisk>(getRoleNodes(view, 'database')[0]).changes);

export const getReads = ({ requests }: RunHistory): readonly RequestRecord[] =>
  requests.filter(({ f }) => f !== 'change');

/** Returns the database's price changes, each with its request if that was confirmed. */
const getChanges = (history: RunHistory) =>
  getEffects<PriceChange>(history, 'changes').map((write) => ({
    write,
    confirmed: history.requests.find(({ id, outcome }) => id === write.value.id && outcome === 'ok'),
  }));

/** Returns the reads that started after a change was confirmed, and got a price from before that change. */
export function findStaleReads(history: RunHistory): readonly RequestRecord[] {
  const changes = getChanges(history);
  return getReads(history).filter(({ startedAt, observation }) => {
    const last = changes.findLastIndex(({ confirmed }) => (confirmed?.endedAt ?? startedAt) < startedAt);
    if (last < 0 || observation?.as !== 'value') return false;
    return !changes.slice(last).some(({ write }) => write.value.price === observation.value);
  });
}

/** Returns the reads that started after the database had changed the price, and got another price. */
export function findOutdatedReads(run: RunSnapshot): readonly RequestRecord[] {
  const changedAt = getEffects(run, 'changes').at(-1)?.at ?? Infinity;
  const price = getStoredPrice(run.view);
  return getReads(run).filter(
    ({ outcome, observation, startedAt }) =>
      outcome === 'ok' && startedAt > changedAt && observation?.value !== price,
  );
}

/** Says why a visitor got no price. */
function explainUnservedRead(run: RunSnapshot, read: RequestRecord): string {
  if (read.id === null || read.observation?.as === 'crash')
    return 'The web server serves no visitors while it isn’t running.';
  const path = [read.node, ...getRoleNodes(run.view, 'database').map(({ id }) => id)];
  // The web server's own pause only holds a read up.
  const faults = run.faults.filter(({ nodes }) => nodes.some((node) => node !== read.node));
  const fault = findFault({ faults }, path, read);
  const hasLeaseExpired = getEffects<number>(run, EFFECTS.refused).some(
    ({ value }) => value === getStoredPrice(run.view),
  );
  if (fault?.kind === 'delay' && hasLeaseExpired)
    return 'Slow queries outlasted their leases, so the cache refused their sets.';
  return fault
    ? `The cache gave no price, and ${describeFault(run, fault)}.`
    : 'The web server got no price in time from the cache or the database.';
}

/** Says why a run without harm has left no old price in the cache. */
function explainFreshCache(run: RunSnapshot, refusedPrice: number | undefined): string | null {
  const price = getStoredPrice(run.view);
  const fill = getEffects<number>(run, EFFECTS.filled).findLast(({ value }) => value !== price);
  if (refusedPrice !== undefined)
    return `The cache refused “set ${formatPrice(refusedPrice)}”, because its lease was no longer valid.`;
  if (!fill) return getChanges(run).length > 0 ? 'No set with the old price reached the cache.' : null;
  const emptiedAt = getEffects(run, EFFECTS.emptied).find(({ index }) => index > fill.index)?.at ?? null;
  const nextFillAt = getEffects(run, EFFECTS.filled).find(({ index }) => index > fill.index)?.at ?? null;
  if (findFault(run, [fill.node], { startedAt: fill.at, endedAt: emptiedAt ?? nextFillAt })?.kind === 'crash')
    return 'The cache crashed, and lost the old price with its memory.';
  return getEffects(run, EFFECTS.deleted).some(({ at }) => at === emptiedAt)
    ? 'The set came before the delete, so the delete removed it.'
    : null;
}

const formatQueries = (count: number): string => formatCount(count, 'query', 'queries');

function describeRequests(requests: readonly RequestRecord[]): string {
  const writes = requests.filter(({ f }) => f === 'change').length;
  if (writes === 0) return requests.length === 1 ? 'a visitor’s read' : 'visitors’ reads';
  if (writes < requests.length) return 'reads and writes';
  return writes === 1 ? 'the admin’s write' : 'the admin’s writes';
}

export const priceSpec = defineSpec({
  requests: {
    noun: ['request', 'requests'],
    serverRoles: ['reader', 'writer'],
    describe: describeRequests,
    // A crowd is a single request until the web server starts it.
    countUnstarted: ({ requests }, { params }) =>
      requests.filter(({ f, id }) => f === 'crowd' && id === null).length * (Number(params.crowdSize) - 1),
  },
  measure(run) {
    const [cachedPrice, price] = [getCachedPrice(run.view), getStoredPrice(run.view)];
    const stale = findStaleReads(run);
    const deletes = getEffects<string>(run, EFFECTS.deleted);
    const change = run.requests.find(({ f }) => f === 'change');
    const lateFill = getEffects<number>(run, EFFECTS.filled).find(
      ({ index, value }) => value !== price && deletes.some((other) => other.index < index),
    );
    return {
      /** A price other than the database's that the cache stored after a delete. */
      latePrice: lateFill ? formatPrice(lateFill.value) : null,
      refusedPrice: getEffects<number>(run, EFFECTS.refused).find(({ value }) => value !== price)?.value,
      run,
      outdatedReads: findOutdatedReads(run).length,
      /** What the first delete removed, if one has arrived. */
      removed: deletes[0]?.value,
      isOldPriceDeleted: deletes.some(
        ({ value, index }) =>
          value === 'entry' &&
          getEffects(run, EFFECTS.filled).findLast((fill) => fill.index < index)?.value !== price,
      ),
      hasWriterCrashed: change?.observation?.as === 'crash',
      awaitedStep: getNodeState<WriterState>(getRoleNodes(run.view, 'writer')[0])?.steps[0],
      isChangeUnsent: change?.id === null,
      hasLostDisk: hasLostDisk(run, 'database'),
      connections: Number(run.view.params.connections),
      price,
      cachedPrice,
      isCacheStale: cachedPrice !== null && cachedPrice !== price,
      lastFill: getEffects(run, EFFECTS.filled).slice(-1),
      stale,
      staleReads: stale.length,
      answeredReads: getReads(run).filter(({ outcome }) => outcome === 'ok').length,
      queries: getEffects(run, EFFECTS.queried).length,
      rejectedQueries: getEffects(run, EFFECTS.rejected).length,
      rejectedReads: getReads(run).filter(({ outcome }) => outcome === 'failed'),
      erased: getChanges(run).flatMap(({ write, confirmed }) => {
        const isStored = getChanges(run).some(
          (other) => other.write.index >= write.index && !isErased(run, other.write),
        );
        return confirmed && !isStored ? [confirmed] : [];
      }),
    };
  },
  safety: {
    'a confirmed price is stored': {
      findViolation: ({ erased }) =>
        erased.length > 0 ? { text: 'The database lost a confirmed price change.', involved: erased } : null,
    },
  },
  liveness: {
    'the cache catches up': {
      harm: 'stuck',
      findViolation({ isCacheStale, cachedPrice, price, lastFill, stale, run }, isPermanent) {
        if (!isCacheStale || cachedPrice === null) return null;
        const [cached, stored] = [cachedPrice, price].map(formatPrice);
        const state = isPermanent ? `keeps ${cached} forever` : `still has ${cached}`;
        const unserved = run.shortfall.filter(({ f }) => f !== 'change').length + run.unstarted;
        return {
          text:
            unserved > 0
              ? `The cache ${state}, and ${formatCount(unserved, 'visitor')} got no price.`
              : `The price is ${stored}, but the cache ${state}.`,
          involved: [...lastFill, ...stale],
        };
      },
    },
    'reads are fresh': {
      findViolation: ({ stale }) =>
        stale.length > 0
          ? { text: `${formatCount(stale.length, 'visitor')} saw an old price.`, involved: stale }
          : null,
    },
    'the database keeps up': {
      findViolation({ rejectedReads, rejectedQueries, run: { counts } }) {
        if (rejectedReads.length === 0 || rejectedQueries === 0) return null;
        const text =
          counts.unanswered > 0
            ? `${formatCount(rejectedQueries, 'query was', 'queries were')} rejected, and ${formatCount(counts.unanswered, 'request')} got no answer.`
            : `The database was overloaded, and rejected ${formatQueries(rejectedQueries)}.`;
        return { text, involved: rejectedReads };
      },
    },
  },
  explain(facts, property) {
    const { isCacheStale, staleReads, latePrice, run, removed, hasWriterCrashed, awaitedStep } = facts;
    if (facts.hasLostDisk) return 'The database’s disk was wiped.';
    if (isCacheStale || staleReads > 0) {
      if (latePrice) return `The web server’s “set ${latePrice}” reached the cache after the delete.`;
      if (!removed)
        return hasWriterCrashed
          ? 'The admin server crashed, and no delete reached the cache.'
          : 'No delete has reached the cache.';
      return null;
    }
    if (property === 'the database keeps up')
      return `The cache had no price to give, so more than ${facts.connections} reads queried at once.`;
    const [readCause] = rankCauses(
      run.shortfall.filter(({ f }) => f !== 'change').map((read) => explainUnservedRead(run, read)),
    );
    if (readCause) return readCause;
    if (facts.isChangeUnsent) return 'The admin server isn’t running, so the price hasn’t changed.';
    if (awaitedStep)
      return `The admin server has no confirmation of its ${awaitedStep} from the ${awaitedStep === 'write' ? 'database' : 'cache'}.`;
    if (hasWriterCrashed) return 'The admin server crashed before both of its steps were confirmed.';
    return explainFreshCache(run, facts.refusedPrice);
  },
  findCaveat: ({ outdatedReads }) =>
    outdatedReads > 0 ? 'They came after the write, but before the admin server had finished.' : null,
  describeProgress: ({ price, cachedPrice }) =>
    `The database has ${formatPrice(price)}, and the cache ${cachedPrice === null ? 'is empty' : `has ${formatPrice(cachedPrice)}`}.`,
  describeSuccess({ answeredReads, outdatedReads, queries }) {
    if (outdatedReads > 0)
      return `${formatCount(outdatedReads, 'visitor')} saw the old price during the change.`;
    return answeredReads > 0
      ? `No stale reads. ${formatCount(answeredReads, 'visitor')} caused ${formatQueries(queries)}.`
      : null;
  },
});
