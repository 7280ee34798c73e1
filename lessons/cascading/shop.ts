/** The running shop that the opening and the sandbox share, and the conditions that tell its runs apart. */

import { anyOf, ms, run, second } from '#/course/author';
import scenario from '#/protocols/cascade/scenarios/short-slowdown';

export const chart = {
  title: 'Calls',
  stepUs: 500 * ms,
  max: 10,
  series: [
    { outcomes: ['ok'], label: 'served', tone: 'ok' },
    { outcomes: ['failed', 'unknown'], label: 'failed', tone: 'waiting' },
  ],
  band: { param: 'slowdown', label: 'slow' },
} as const;

export const liveShop = {
  // Each try looks this far past its end for lasting harm. These short queues turn over several times in 3 s.
  scenario: { ...scenario, gracePeriodUs: 3 * second },
  chart,
  slider: 'slowdown',
  moments: [{ id: 'soon', label: 'after 1 s', atUs: second }],
  faultDurationUs: 2 * second,
  // The last 2 s are judged, so a backlog has 5 s to drain.
  settleUs: 7 * second,
};

export const staysDown = run.measures('goodput', [8, 10], { atMost: 0 });
export const isBack = run.measures('errors', [8, 10], { atMost: 0 });
export const hasNoFailure = run.measures('errors', [0, 10], { atMost: 0 });
export const hasFewFailures = run.measures('errors', [0, 10], { atMost: 0.02 });
/** The database rejects a request only if its queue is full. */
export const hasOverflowed = run.has({ type: 'sent', kind: 'rejection', from: 'database' });
export const haveUsersCrashed = run.has({ type: 'crashed', node: 'users' });
export const hasCallMissedWeb = run.has({ type: 'dropped', from: 'users' });
export const hasKeptCallsOut = anyOf(haveUsersCrashed, hasCallMissedWeb);
