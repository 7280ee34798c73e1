/** The system and the conditions that the puzzles and the sandbox share. */

import { bothWays, latency, ms, range, run, slider } from '#/course/author';
import scenario from './scenario';

export const withTravelTime = {
  ...scenario,
  playbackUsPerSecond: 150 * ms,
  knobs: [
    ...scenario.knobs,
    slider('travel-time', 'Travel time', latency(bothWays('phone', 'server')), range(150, 750, 100, 'ms'), {
      default: 150,
      healthy: 150,
    }),
  ],
};

export const hasLied = run.violates('not sent means not shown');
export const isSent = run.counts('sent', 1);
export const isUnposted = run.counts('shown', 0);
export const isPostedTwice = run.counts('shown', { atLeast: 2 });
export const saysNotSent = run.counts('unsent', 1);
export const saysRefused = run.counts('refused', 1);
export const isStillSending = run.hasFacts({ sent: 0, unsent: 0, refused: 0 });
export const hasSentNothing = run.has({ type: 'sent' }, 0);
export const hasForgotten = run.has({ type: 'completed', node: 'phone', observation: 'crash' });

export const falseLabel = {
  when: [hasLied],
  text: '“Not sent”, but friends saw it',
  status: 'violated',
  reaction: { person: 'Nora', mood: 'calm', says: 'But I can read it!' },
} as const;
