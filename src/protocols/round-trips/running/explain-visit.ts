/** Says where the time of a menu went, or which of its messages failed. */

import { describeLoss, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { ms } from '#/engine/units';
import type { MenuParams } from '../roles';
import { formatLoadTime, SLOW_THRESHOLD_MS } from '../spec';
import { HEDGE_US } from './roles';

/** A request, and its answer. */
export interface Trip {
  readonly firstDish: number;
  readonly request: LoggedMessage;
  answer?: LoggedMessage;
  /** When the server crashed while it worked on the request. */
  crashUs?: Micros;
}

export interface Visit {
  readonly invoked: EntryOf<'invoked'>;
  readonly dishCount: number;
  readonly trips: Trip[];
}

/** How a visit ended. */
export interface VisitResult {
  readonly isLoaded: boolean;
  readonly waitUs: Micros;
  /** The server's work that Nora had to wait for. */
  readonly workUs: Micros;
  readonly requestCount: number;
  /** True if only the repeat was answered. */
  readonly isRescued: boolean;
}

const toMs = (us: Micros): number => Math.round(us / ms);
export const formatWait = (us: Micros): string => formatLoadTime(toMs(us));
export const isSlow = ({ waitUs }: VisitResult): boolean => toMs(waitUs) > SLOW_THRESHOLD_MS;
export const isAnswered = ({ answer }: Trip): boolean => answer?.end?.type === 'delivered';
export const isHedged = ({ trips }: Visit): boolean => trips[1]?.firstDish === 1;

function describeFailure({ request, answer, crashUs }: Trip, name: string): string | null {
  if (crashUs !== undefined) return `The server crashed while it worked on the ${name}.`;
  const message = answer ?? request;
  if (message.end?.type !== 'dropped') return null;
  const subject = answer ? `The answer to the ${name}` : `The ${name}`;
  return `${subject} ${describeLoss(message) ?? 'found the server down'}.`;
}

function describeVisit(visit: Visit, result: VisitResult, strategy: MenuParams['strategy']): string {
  const { trips, dishCount } = visit;
  const { isLoaded, waitUs, workUs } = result;
  const failures = trips.flatMap((trip, index) => {
    const name = strategy === 'batched' ? ['request', 'repeat'][index] : `request for dish ${trip.firstDish}`;
    return describeFailure(trip, String(name)) ?? [];
  });
  const hedge = `After ${formatWait(HEDGE_US)}, the phone asked again`;
  if (!isLoaded) {
    if (isHedged(visit)) return `${failures.join(' ')} The phone asks only twice.`;
    if (failures[0]) return `${failures[0]} Our phone never resends it, so the menu stayed incomplete.`;
    const count = trips.filter(isAnswered).length;
    return `Nora gave up after ${formatWait(waitUs)}. Only ${count} of ${dishCount} round trips in a row fitted into that time.`;
  }
  if (result.isRescued) return `${failures[0]} ${hedge}, so Nora had the menu after ${formatWait(waitUs)}.`;
  const split = `${formatWait(waitUs - workUs)} of travel, and ${formatWait(workUs)} of work`;
  switch (strategy) {
    case 'sequential':
      return `Nora waited for ${dishCount} round trips in a row: ${split}.`;
    case 'parallel':
      return `${dishCount} requests left together, so Nora waited for one round trip: ${split}.`;
    case 'batched':
      return `Nora waited for one round trip: ${split}.${isHedged(visit) ? ` ${hedge}, but the first answer won.` : ''}`;
  }
}

/** Returns the explanation of a visit that has just ended. Messages that are still under way get their ends later. */
export function explainVisit(
  visit: Visit,
  result: VisitResult,
  strategy: MenuParams['strategy'],
): () => Explanation {
  const text = describeVisit(visit, result, strategy);
  const { at } = visit.invoked;
  const marks: Explanation['marks'][number][] = [];
  if (isHedged(visit)) marks.push({ node: 'phone', at: at + HEDGE_US, label: 'asks again', tone: 'waiting' });
  const end = { node: 'phone', at: at + result.waitUs };
  if (result.isLoaded) marks.push({ ...end, label: 'menu', tone: isSlow(result) ? 'waiting' : 'ok' });
  else if (!visit.trips.some((trip) => describeFailure(trip, '')))
    marks.push({ ...end, label: 'gives up', tone: 'failed' });
  const crashUs = visit.trips.find((trip) => trip.crashUs !== undefined)?.crashUs;
  if (crashUs !== undefined) marks.push({ node: 'server', at: crashUs, label: 'crash', tone: 'fault' });
  return () => ({
    text,
    marks,
    entries: listEntries(visit.trips.flatMap(({ request, answer }) => [request, answer])),
  });
}
