/** What the puzzles and the timeline ask about a run. */

import { keyMoment, now, run } from '#/course/author';

export const hasStatus = (node: string, status: string) => now.node(node, { durable: { status } });
export const hasRoom = hasStatus('hotel', 'committed');
export const hasLogged = (log: string) => now.node('site', { durable: { log } });
export const hasBenSeat = run.endsWith('ben-buys', 'ok');
export const isSiteDown = now.node('site', { status: 'crashed' });
export const isBenWaiting = now.node('airline', { state: { waiting: [{ customer: 'ben' }] } });
export const isSeatLocked = hasStatus('airline', 'prepared');
export const hasSeat = hasStatus('airline', 'committed');
export const isHalfBooked = run.violates('atomic');
export const isSeatSold = now.stores('airline', 'buyer', 'ben');
export const abortsAtRestart = run.hasFacts({ isAbortedAtRestart: true });

export const airlineAsks = { type: 'sent', kind: 'inquiry', from: 'airline' } as const;
export const asksCrashedSite = keyMoment(
  { after: airlineAsks },
  'The airline asks for the decision, but the site is down.',
  isSeatLocked,
  isSiteDown,
);
