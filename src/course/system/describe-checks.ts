/** The words for what a row checks beyond its worst run: loads, counts, the shock, and other slowdowns. */

import { sum } from 'd3-array';
import { formatCount, formatList, formatNumber } from '#/engine/text';
import { estimateRareHarm } from './estimate-rare-harm';
import type { Cause } from './explain/blame';
import { isSameFault } from './fault';
import { formatRate, formatRounded, formatSeconds, formatShare } from './format';
import { getUnconsumedFullS, getUtilization, isOverloaded, type PartLoad } from './loads';
import { SHOCK } from './protocol/timing';
import { isEnough, listTested, MIN_ATTEMPTS, MIN_REQUESTS, type Tally } from './run/tally';
import { FAILING_SHARE } from './symptoms';
import { getPart, getTotalPerSecond, isSimulated, MAX_SIMULATED_PER_SECOND, type System } from './system';
import type { FaultRow } from './table';

/** Once queues build up, a run's own numbers differ from these. */
export const LOADS_TITLE = 'Loads by arithmetic, before any queue builds up';

/** Says how much of its capacity a part uses, as in "2,400 of 2,000 per second". */
export function describeLoad({ perSecond, capacity, isDown }: PartLoad, unit = 'per second'): string {
  if (isDown) return 'down';
  if (perSecond === 0) return 'no requests';
  const rate = formatRate(perSecond);
  return capacity === null ? `${rate} ${unit}, no limit` : `${rate} of ${formatRate(capacity)} ${unit}`;
}

/** Adds the share to a part's load, as in "150 of 167 per second, 90 % busy". */
export function describeUtilization(load: PartLoad): string {
  if (load.capacity === null) return describeLoad(load);
  return `${describeLoad(load)}, ${isOverloaded(load) ? 'overloaded' : `${formatShare(getUtilization(load))} busy`}`;
}

/** Says what the loads show to be wrong. */
export function describeOverloads(system: System, loads: readonly PartLoad[]): string[] {
  const overloads = loads
    .filter(isOverloaded)
    .map((load) => `${getPart(system, load.part).name} (${describeLoad(load)})`);
  const unconsumed = loads
    .filter(({ unconsumedPerSecond }) => unconsumedPerSecond > 0)
    .map(
      (load) =>
        `${getPart(system, load.part).name} gets ${formatRate(load.unconsumedPerSecond)} messages per second that no consumer takes. It is full after ${formatSeconds(getUnconsumedFullS(system, load))}, and then rejects every message.`,
    );
  return overloads.length > 0
    ? [
        `By arithmetic, more is asked of ${formatList(overloads)} than ${overloads.length > 1 ? 'they' : 'it'} can handle.`,
        ...unconsumed,
      ]
    : unconsumed;
}

/** Says why a row has only its loads. */
export const describeUnsimulated = (system: System): string =>
  isSimulated(system)
    ? 'This run has too many calls to simulate, so it has only the loads. To simulate it, lower the request rates, the retries or the number of calls.'
    : `The parts get ${formatRate(getTotalPerSecond(system))} requests per second in total, and up to ${formatNumber(MAX_SIMULATED_PER_SECOND)} are simulated. The loads can show that a part is overloaded, but not that requests are served.`;

function describeShortage(system: System, { fault }: FaultRow, { requests, attempts }: Tally): string {
  const kind = requests.findIndex((count) => count < MIN_REQUESTS);
  if (kind >= 0)
    return `Only ${formatNumber(requests[kind] ?? 0)} ${system.kinds[kind]?.name} requests ran, and green needs ${MIN_REQUESTS}.`;
  const index = attempts.findIndex((count) => count < MIN_ATTEMPTS);
  const { name } = getPart(system, listTested(system, fault)[index] as string);
  const when = fault?.type === 'replica' ? ' before the failover' : '';
  return `Only ${formatCount(attempts[index] ?? 0, 'request')} went to ${name}${when}, and green needs ${MIN_ATTEMPTS}.`;
}

const CAUSES: Readonly<Record<Cause['type'], (name: string) => string>> = {
  silent: (name) => `${name} didn’t answer`,
  refusal: (name) => `${name} refused connections`,
  throttle: (name) => `${name} was over its capacity`,
  breaker: (name) => `a circuit breaker rejected calls to ${name}`,
  bulkhead: (name) => `a bulkhead rejected calls to ${name}`,
  queue: (name) => `too many requests were waiting at ${name}`,
  work: (name) => `the work of ${name} took too long`,
};

/** Gives the count behind a row that has no failures, or too few for its shares to show. */
export function describeTally(system: System, row: FaultRow): string | null {
  const { tally, measures, runs, verdict } = row;
  if (!tally || !measures || verdict.tone === 'harm') return null;
  const { endedCount, failedCount } = tally;
  if (failedCount >= endedCount * FAILING_SHARE) return null;
  const runCount = sum(runs, (run) => Number('verdict' in run && isSameFault(run.fault, row.fault)));
  const ran = `In all, ${formatNumber(endedCount)} requests ran${runCount > 1 ? ` in ${runCount} runs` : ''}`;
  if (failedCount === 0)
    return `${ran}, and none failed.${isEnough(tally) || verdict.tone !== 'unknown' ? '' : ` ${describeShortage(system, row, tally)}`}`;
  const { failureCause } = measures;
  const cause = failureCause
    ? ` The main cause: ${CAUSES[failureCause.type](getPart(system, failureCause.part).name)}.`
    : '';
  return `${ran}, and ${formatNumber(failedCount)} failed.${cause}`;
}

/** Says what harm a row's runs have missed by luck. */
export function describeRareHarm(
  system: System,
  { fault, measures, tally, verdict }: FaultRow,
): string | null {
  const harm =
    verdict.tone === 'warning' && tally?.failedCount === 0 ? estimateRareHarm(system, fault) : null;
  if (!harm || harm.share >= FAILING_SHARE || measures?.damage.some(({ type }) => type === harm.type))
    return null;
  const what = harm.type === 'fail' ? 'fails' : 'is done twice';
  return `By arithmetic, about 1 in ${formatRounded(1 / harm.share)} requests ${what}, because work, or the wait for a worker, sometimes takes too long. These runs had none by luck.`;
}

/** Says what the shock does to a system. */
function describeShockRule({ parts }: System): string {
  const loss = parts.some(({ type }) => type === 'cache')
    ? `, and caches lose 1 in ${SHOCK.lostOneIn} entries`
    : '';
  return `users send ${SHOCK.trafficFactor}× as many requests for ${SHOCK.seconds} s${loss}`;
}

/** Says how the system came back from its shock. */
export function describeShock(system: System, { shock }: FaultRow): string | null {
  if (!shock) return null;
  const test = `In a further run, ${describeShockRule(system)}.`;
  const time = formatSeconds(shock.seconds);
  switch (shock.type) {
    case 'recovered':
      return `It is stable under a burst. ${test} Requests may be slow or fail for up to ${time} after that burst. Then users are served as before.`;
    case 'recovering':
      return `It is slow to recover. ${test} The system is still recovering ${time} after that burst.`;
    case 'stuck':
      return `It is not stable. ${test} The system isn’t back to normal ${time} after that burst, and isn’t getting there.`;
    case 'unknown':
      return 'A burst of requests is too large to simulate, so it isn’t known whether the system is stable.';
  }
}

/** Names the slowdowns among which a row is the worst. */
export function describeSlowdowns({ runs }: FaultRow): string | null {
  const factors = new Set(
    runs.flatMap(({ fault }) => (fault?.type === 'slow' ? `${formatNumber(fault.factor)}×` : [])),
  );
  return factors.size > 1
    ? `The part was tried ${formatList([...factors])} slower, and none was clearly worse than this.`
    : null;
}
