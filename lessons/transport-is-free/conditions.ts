/** What the puzzles ask about a run. */

import { keyMoment, not, now, run } from '#/course/author';

export const shows = (text: string) => now.node('phone', { state: { current: { text } } });
export const trackerKnows = (text: string) => now.stores('tracker', 'latest', text);
const trackerLearns = (text: string) => ({ type: 'persisted', key: 'latest', contains: text }) as const;
export const phoneGets = (text: string) => ({ type: 'delivered', to: 'phone', contains: text }) as const;
export const answer = (message: number) => ({ type: 'sent', kind: 'answer', message }) as const;

export const isExpensive = run.counts('dollars', { atLeast: 50 });
export const hasNoNews = run.counts('news', 0);
const lostPush = { type: 'dropped', kind: 'change' } as const;
const losesPush = run.has(lostPush);

export const missesPush = keyMoment(
  { after: lostPush },
  'A push is lost, and Nora’s phone can’t tell.',
  losesPush,
);
export const pushesAtOnce = keyMoment(
  { after: { type: 'sent', kind: 'change' } },
  'The tracker has news, and sends it without being asked.',
  now.waiting('change'),
);
export const waitsForPoll = (text: string) =>
  keyMoment(
    { after: trackerLearns(text) },
    `The tracker knows “${text}”, but waits to be asked.`,
    now.params({ delivery: 'poll' }),
    not(run.has({ type: 'sent', to: 'phone', contains: text })),
  );
