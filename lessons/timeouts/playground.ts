import { definePlayground } from '#/course/author';
import { deadlines } from '#/protocols/cascade/running/deadlines/deadlines';
import { MARGIN_US } from '#/protocols/cascade/running/deadlines/query';
import curves from './curves.json' with { type: 'json' };

const wasted = {
  type: 'gauge',
  gauge: 'wasted',
  label: 'requests wasted',
  singular: 'request wasted',
} as const;
const served = { type: 'count', status: 'right', label: 'users served', singular: 'user served' } as const;
const work = { type: 'slider', slider: 'work' } as const;
const curve = { slider: 'work', unit: 'per 100 users, in the long run' };
const setWork = (value: number) => ({ type: 'set', slider: 'work', value }) as const;

export default definePlayground({
  system: deadlines,
  intro: 'Users wait up to 1 s for a database, which works on one request at a time, oldest first.',
  rows: [
    {
      id: 'timeout',
      label: 'Timeout only',
      rule: 'A user leaves after 1 s, but the database doesn’t know, and skips nothing.',
      params: { propagatesDeadline: false, minRemainingUs: 0 },
    },
    {
      id: 'deadline',
      label: 'Deadline only',
      rule: 'The database skips a request that has spent its whole 1 s in the queue.',
      params: { propagatesDeadline: true, minRemainingUs: 0 },
    },
    {
      id: 'margin',
      label: 'Deadline + margin',
      rule: 'The database skips a request that has 500 ms or less of its 1 s left.',
      params: { propagatesDeadline: true, minRemainingUs: MARGIN_US },
    },
  ],
  sliders: ['work', 'delay'],
  meters: [
    wasted,
    served,
    { type: 'gauge', gauge: 'skipped', label: 'requests skipped', singular: 'request skipped' },
  ],
  curves,
  steps: [
    {
      id: 'find-the-cliff',
      guess: {
        facts:
          'A user comes every 200 ms. The queue holds 8 requests. Suppose that the database gets slower, and stays so.',
        question: 'Which of these work times first leaves “Timeout only” serving no user?',
        options: ['250 ms', '400 ms', '600 ms'],
        answer: 0,
      },
      rows: ['timeout', 'margin'],
      meters: [wasted, served],
      controls: [work],
      curve,
      text: 'Find the shortest work time at which “Timeout only” serves no user.',
      hint: 'Look for the first value at which the curve of served users is at 0. Stay there, and watch the queue.',
      range: { slider: 'work', min: 250, max: 250 },
      needs: [
        { row: 'timeout', tag: 'late' },
        { row: 'margin', tag: 'right' },
      ],
      count: 4,
      solution: [setWork(250), 10],
      conclusion:
        'At 250 ms, the database could serve 80 of 100 users, and “Deadline + margin” does. “Timeout only” ends up serving none, because even a small overload fills its queue, and every answer comes too late.',
    },
    {
      id: 'outgrow-the-margin',
      guess: {
        facts:
          'Now the work takes 600 ms, so the database can finish 33 of 100 requests, oldest first. The network adds 120 ms. A user comes exactly every 200 ms.',
        question: 'How many of 100 users does “Deadline + margin” serve?',
        options: ['33', 'About half of those', 'None'],
        answer: 2,
      },
      rows: ['deadline', 'margin'],
      meters: [wasted, served],
      controls: [work],
      curve,
      text: 'Raise the work to 600 ms, and see where the margin stops helping.',
      hint: 'Drag “Work per request” all the way up, to 600 ms.',
      range: { slider: 'work', min: 600 },
      needs: [{ row: 'margin', tag: 'late' }],
      count: 2,
      solution: [setWork(600)],
      conclusion:
        'At 600 ms, no user is served, because the oldest request that isn’t skipped has too little time left. The margin must cover work and travel. “Deadline only” already fails at 250 ms.',
    },
    {
      id: 'keep-up-and-stay-late',
      rows: ['timeout', 'margin'],
      meters: [wasted, served],
      controls: [work],
      text: 'At 200 ms of work, the database just keeps up. Make “Timeout only” answer every user too late anyway, at 200 ms.',
      hint: 'Set “Work per request” to 400 ms until the queue is full. Then set it to 200 ms, and wait.',
      needs: [
        { row: 'timeout', tag: 'backlog' },
        { row: 'margin', tag: 'right', isSameRequest: true },
      ],
      count: 2,
      misses: [
        {
          row: 'timeout',
          tag: 'late',
          text: 'The answers come too late now. Does that last at exactly 200 ms?',
        },
      ],
      solution: [setWork(400), 14, setWork(200), 4],
      conclusion:
        'The overload is over, but “Timeout only” stays late: with no spare time, its queue never shrinks. “Deadline + margin” serves everyone again, because it skipped the old requests.',
    },
  ],
});
