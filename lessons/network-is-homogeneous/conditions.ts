/** What the puzzles and the sandbox ask about a run. */

import { run } from '#/course/author';

export const hasAlarm = run.counts('alarms', { atLeast: 1 });
export const hasCrash = run.has({ type: 'crashed' });
export const hasLoss = run.has({ type: 'dropped' });

export const falseAlarm = {
  when: [hasAlarm],
  text: '“Failed”, but baked',
  reaction: { person: 'Sam', mood: 'annoyed', says: 'But I baked it!' },
} as const;
