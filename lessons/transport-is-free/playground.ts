import { definePlayground } from '#/course/author';
import { tracking } from '#/protocols/live-updates/running/tracking/tracking';
import curves from './curves.json' with { type: 'json' };

const late = { type: 'count', status: 'unknown', label: 'late reports', singular: 'late report' } as const;
const paid = { type: 'gauge', gauge: 'paid', label: 'dollars paid', singular: 'dollar paid' } as const;

export default definePlayground({
  system: tracking,
  intro:
    'A courier sends numbered reports to the shop’s tracker, and the shop pays for all that the tracker sends to Nora’s phone.',
  rows: [
    { id: 'poll', label: 'Poll', rule: 'The tracker answers every poll with its whole page.', params: {} },
    {
      id: 'conditional',
      label: 'Poll + 304',
      rule: 'If a poll names the tracker’s latest report, the answer is a short 304.',
      params: { hasConditionalPolls: true },
    },
    {
      id: 'push',
      label: 'Push + 304',
      rule: 'The tracker pushes each report. Polls go on, and get a 304 if nothing is new.',
      params: { hasConditionalPolls: true, delivery: 'both' },
    },
  ],
  sliders: ['poll', 'reports'],
  meters: [late, { type: 'gauge', gauge: 'bill', label: 'paid in the last 12 s' }, paid],
  curves,
  steps: [
    {
      id: 'when-polling-is-cheaper',
      guess: {
        facts:
          'The courier reports about every 6 s. A whole page costs $1.80 per million customers, polled or pushed. A 304 (“not modified”) costs almost nothing.',
        question: 'From which polling interval on is “Poll” the cheaper design?',
        options: ['3 s', '5 s', '7 s', 'Never'],
        answer: 2,
      },
      rows: ['poll', 'push'],
      meters: [paid, late],
      controls: [{ type: 'slider', slider: 'poll' }],
      curve: { slider: 'poll', unit: 'per 100 reports' },
      text: 'Poll less and less often, until “Poll” is cheaper.',
      hint: 'Drag “Poll every” all the way up, and wait for three reports.',
      range: { slider: 'poll', min: 7 },
      needs: [{ row: 'push', tag: 'right' }],
      // By then, the stage’s last 12 s show only the rare polls.
      count: 3,
      solution: [{ type: 'set', slider: 'poll', value: 7 }],
      conclusion:
        '“Poll” is cheaper only once polls are rarer than reports. But then about 40 of 100 reports are late: they take over 5 s. Push pays once per report, and none is late.',
    },
    {
      id: 'same-page-three-times',
      guess: {
        facts:
          'The phone polls every second, without waiting for its last answer. Suppose that each message between Nora and the tracker takes 1.6 s.',
        question: 'How many times does “Poll + 304” send each new page?',
        options: ['Once', 'Twice', '4 times', '6 times'],
        answer: 2,
      },
      rows: ['poll', 'conditional'],
      meters: [paid],
      controls: [{ type: 'slider', slider: 'delay' }],
      curve: { slider: 'delay', unit: 'per 100 reports' },
      text: 'Raise Nora’s delay to 1600 ms, and count the pages.',
      hint: 'Set “Nora’s delay” to 1600 ms, and wait for the courier’s next report.',
      range: { slider: 'delay', min: 1600 },
      needs: [{ row: 'conditional', tag: 'repeated' }],
      solution: [{ type: 'set', slider: 'delay', value: 1600 }],
      conclusion:
        'At 1600 ms, each page goes out 4 times, because this phone doesn’t wait, and keeps naming the old report for a whole round trip. Conditional requests still save a third of the bill here.',
    },
    {
      id: 'repair-a-lost-push',
      rows: ['poll', 'push'],
      meters: [paid],
      controls: [{ type: 'links' }],
      text: 'Make a push get lost, and still get that same report to Nora, before the next one replaces it.',
      hint: 'Cut the link to Nora. As soon as the tracker has a new report, heal the link.',
      needs: [{ row: 'push', tag: 'repaired' }],
      misses: [
        {
          row: 'push',
          tag: 'unknown',
          text: 'While the link is cut, polls fail too. Heal it just after the tracker gets a new report.',
        },
      ],
      solution: [
        { type: 'cut', link: 'tracker-phone' },
        4,
        { type: 'heal', link: 'tracker-phone' },
        1,
        { type: 'cut', link: 'tracker-phone' },
        3.5,
        { type: 'heal', link: 'tracker-phone' },
      ],
      conclusion:
        'The tracker didn’t notice that its push was lost. Nora got the report because her phone keeps polling. That safety net is cheap: while pushes arrive, a poll needs only a short answer.',
    },
  ],
});
