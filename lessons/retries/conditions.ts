/** The conditions and outcomes that the puzzles and the sandbox share. */

import { not, now, run, second } from '#/course/author';

export const NO_LIMIT_SECONDS = 600;

export const hasJitter = now.params({ backoff: 'full jitter' });
export const isGrowing = not(now.params({ backoffGrowthPercent: 0 }));
export const hasLongestWait = not(now.params({ backoffCapUs: NO_LIMIT_SECONDS * second }));

export const isFlooded = run.counts('callsWithoutRoom', { atLeast: 1 });
export const isAllBack = run.counts('offline', 0);
export const hasNoCall = run.counts('calls', 0);

export const complaint = { person: 'Nora', mood: 'annoyed', says: 'What did I miss?' } as const;

export const someOffline = {
  when: [not(isAllBack)],
  text: '{offline} of 100 still offline',
  status: 'degraded',
} as const;
export const noraOffline = {
  ...someOffline,
  when: [run.hasFacts({ isNoraOffline: true })],
  reaction: { person: 'Nora', mood: 'annoyed', says: 'Still no scores?' },
} as const;
