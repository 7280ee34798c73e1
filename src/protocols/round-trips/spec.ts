/** The spec of the menu: all of it loads, within a second. */

import { formatFault } from '#/engine/contracts/find-fault';
import { getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, type RunSnapshot } from '#/engine/contracts/spec';
import type { Micros, View } from '#/engine/sim';
import { capitalize, formatCount } from '#/engine/text';
import { cities } from './cities';
import type { MenuParams, MenuProgress } from './roles';

/** Customers tend to leave after this long. */
export const SLOW_THRESHOLD_MS = 1000;
/** The shop's goal for a usual visit. */
export const FAST_THRESHOLD_MS = 200;

/** Examples: "61 ms", "2.05 s". Two decimals show what a faster server saves. */
export const formatLoadTime = (ms: number): string =>
  ms < 1000 ? `${ms} ms` : `${Math.round(ms / 10) / 100} s`;

/** The time that light needs for a kilometre of fibre. */
export const US_PER_KM = 5;

/** Derives the distance from the link's latency. */
export function getDistanceKm({ links }: View): number {
  const latency = links[0]?.rules.latency;
  return latency?.profile === 'constant' ? latency.us / US_PER_KM : 0;
}

/** Names the city at this distance: "in Sydney", "near Mumbai". */
export function describeLocation(km: number): string {
  const getOffsetKm = (city: { readonly km: number }) => Math.abs(city.km - km);
  const nearest = cities.reduce((closest, city) =>
    getOffsetKm(city) < getOffsetKm(closest) ? city : closest,
  );
  if (getOffsetKm(nearest) > 500) return 'abroad';
  return `${getOffsetKm(nearest) <= 20 ? 'in' : 'near'} ${nearest.name}`;
}

const describeWait = ({ ms, km, trips }: { ms: number; km: number; trips: number }): string =>
  `Nora waited ${formatLoadTime(ms)} ${describeLocation(km)}: ${formatCount(trips, 'round trip')}.`;

const toMs = (us: Micros): number => Math.round(us / 1000);

/** Returns the part of an interval in which the server worked on at least one request. */
function measureWorkUs(run: RunSnapshot, startUs: Micros, endUs: Micros): Micros {
  const finished = getEffects<string>(run, 'work finished');
  let [workUs, countedUntilUs] = [0, startUs];
  for (const { node, at, value: job } of getEffects<string>(run, 'work started')) {
    const untilUs = Math.min(
      endUs,
      finished.find((other) => other.value === job && other.at >= at)?.at ?? endUs,
      run.outages.find((outage) => outage.node === node && outage.from >= at)?.from ?? endUs,
    );
    workUs += Math.max(0, untilUs - Math.max(at, countedUntilUs));
    countedUntilUs = Math.max(countedUntilUs, untilUs);
  }
  return workUs;
}

/** Returns the longest time for which an arrival followed the last step. For sequential requests, that is a message's travel. */
function measureSlowestUs({ effects }: RunSnapshot, startUs: Micros): Micros {
  const steps = effects.filter(({ at }) => at >= startUs);
  const gaps = steps.map(({ name, at }, i) =>
    name === 'work finished' ? 0 : at - (steps[i - 1]?.at ?? startUs),
  );
  return Math.max(0, ...gaps);
}

/** Returns the work that a menu has to wait for. Work on a second copy of a request adds nothing to it. */
function getNeededWorkUs(view: View): Micros {
  const { dishes, workUs, strategy, batchSize } = getRunParams<MenuParams>(view);
  return (strategy === 'parallel' ? Math.min(dishes, batchSize) : dishes) * workUs;
}

/** Returns how long the menu takes with the run's settings, but without faults. */
function getFaultFreeUs(view: View): Micros {
  const { dishes, strategy, batchSize } = getRunParams<MenuParams>(view);
  const trips = strategy === 'sequential' ? Math.ceil(dishes / batchSize) : 1;
  return 2 * trips * US_PER_KM * getDistanceKm(view) + getNeededWorkUs(view);
}

export function measureMenu(run: RunSnapshot) {
  const { view } = run;
  const request = run.requests.findLast(({ id }) => id !== null);
  const progress = getEffects<MenuProgress>(run, 'dishes shown').findLast(
    ({ value }) => value.op === request?.id,
  );
  const [startUs, endUs] = [request?.startedAt ?? view.at, request?.endedAt ?? view.at];
  const hasLostWork = view.ledger.dropped > 0 || run.outages.length > 0;
  const earlierFault = run.faults.find(
    ({ kind, nodes, from, to }) =>
      !(kind === 'crash' && nodes[0] === request?.node) && from < endUs && (to ?? Infinity) > startUs,
  );
  const waitsMs = run.requests.flatMap(({ outcome, startedAt, endedAt }) =>
    outcome === 'ok' && endedAt !== null ? toMs(endedAt - startedAt) : [],
  );
  return {
    /** Of every menu that has loaded. The other times are those of the latest. */
    waitsMs,
    slowMenus: waitsMs.filter((ms) => ms > SLOW_THRESHOLD_MS).length,
    dishes: progress?.value.dishes ?? 0,
    all: getRunParams<MenuParams>(view).dishes,
    trips: progress?.value.trips ?? 0,
    /** Each round trip crosses the link twice. */
    crossings: 2 * (progress?.value.trips ?? 0),
    requests: getEffects(run, 'work started').length,
    ms: toMs(endUs - startUs),
    wait: formatLoadTime(toMs(endUs - startUs)),
    workMs: toMs(Math.min(measureWorkUs(run, startUs, endUs), getNeededWorkUs(view))),
    faultFreeMs: toMs(getFaultFreeUs(view)),
    km: getDistanceKm(view),
    /** How long a request travels, with any delay on its link. */
    oneWayMs: Math.floor((US_PER_KM * getDistanceKm(view) + (view.links[0]?.rules.delayUs ?? 0)) / 100) / 10,
    slowestMs: Math.floor(measureSlowestUs(run, startUs) / 100) / 10,
    isHedging: getRunParams<MenuParams>(view).hedgeUs > 0,
    outcome: request?.outcome,
    involved: request ? [request] : [],
    isOnlyRequest: run.requests.length <= 1,
    hasLostWork,
    isOnlyTravel: !hasLostWork && !run.commands.some(({ verb }) => verb === 'pause' || verb === 'slow'),
    isAbandoned: run.abandoned.length > 0,
    /** A fault that met the menu before it ended, as a clause. */
    earlierFault: earlierFault ? formatFault(run, earlierFault) : null,
    hasServerCrashed: run.outages.some(({ node }) => node !== request?.node),
    isSettled: run.isSettled,
  };
}

function explainMenu(facts: ReturnType<typeof measureMenu>): string | null {
  const { outcome, ms, workMs, faultFreeMs, hasLostWork, hasServerCrashed, isSettled } = facts;
  if (facts.isAbandoned && facts.isOnlyRequest && facts.earlierFault)
    return `${capitalize(facts.earlierFault)}. Nora’s phone crashed only later.`;
  if (facts.isAbandoned && outcome === 'ok') return 'Nora’s phone crashed, and missed another visit.';
  if (facts.isAbandoned) return 'Nora’s phone crashed before it had the menu.';
  if (outcome === 'open' && isSettled && facts.isHedging)
    return 'The phone repeats a request only once, and that wasn’t enough.';
  if (outcome === 'open' && hasLostWork && isSettled)
    return `${hasServerCrashed ? 'The server crashed' : 'A message was lost'}, and the phone never repeats a request.`;
  if (outcome !== 'ok') return null;
  if (ms > faultFreeMs)
    return `The ${facts.isOnlyTravel ? 'delay' : 'faults'} added ${formatLoadTime(ms - faultFreeMs)} to her wait.`;
  return `Travel took ${formatLoadTime(ms - workMs)}, and the server worked for ${formatLoadTime(workMs)}.`;
}

export const menuSpec = defineSpec({
  requests: { noun: ['menu request', 'menu requests'] },
  measure: measureMenu,
  explain: explainMenu,
  safety: {},
  liveness: {
    'the whole menu loads': {
      harm: 'stuck',
      findViolation({ outcome, dishes, all, isOnlyRequest, involved }, isPermanent) {
        if (outcome !== 'open' || !isOnlyRequest) return null;
        const share = `${dishes} of ${formatCount(all, 'dish', 'dishes')}`;
        return {
          text: isPermanent ? `The menu is stuck forever at ${share}.` : `Nora got ${share}.`,
          involved,
        };
      },
    },
    'the menu loads within 1 s': {
      findViolation(facts) {
        const { outcome, ms, dishes, all, involved } = facts;
        if (outcome === 'ok') return ms > SLOW_THRESHOLD_MS ? { text: describeWait(facts), involved } : null;
        return facts.isAbandoned && outcome === 'unknown'
          ? { text: `Nora got ${dishes} of ${formatCount(all, 'dish', 'dishes')}.`, involved }
          : null;
      },
    },
  },
  describeProgress(facts) {
    const { outcome, dishes, all, km } = facts;
    if (outcome === undefined) return `Nora is ${describeLocation(km)}. She wants to see the menu.`;
    if (outcome === 'ok') return describeWait(facts);
    return `${dishes} of ${formatCount(all, 'dish', 'dishes')} so far.`;
  },
  describeSuccess: (facts) => (facts.outcome === 'ok' ? describeWait(facts) : null),
});
