import { definePlayground } from '#/course/author';
import { tracking } from '#/protocols/live-updates/running/tracking/tracking';

export default definePlayground({
  system: tracking,
  rows: [
    {
      id: 'poll',
      label: 'Poll',
      rule: 'The tracker answers every poll with its whole page.',
      params: {},
    },
    {
      id: 'conditional',
      label: 'Poll + 304',
      rule: 'If a poll names the tracker’s latest report, the answer is a short 304.',
      params: { hasConditionalPolls: true },
    },
    {
      id: 'push',
      label: 'Push + 304',
      rule: 'The tracker also pushes each report. Polls go on, and can get a 304.',
      params: { hasConditionalPolls: true, delivery: 'both' },
    },
  ],
  sliders: ['poll', 'reports'],
  meters: [
    { type: 'gauge', gauge: 'bill', label: 'paid in 12 s' },
    { type: 'gauge', gauge: 'wait', label: 'longest wait' },
  ],
  steps: [
    {
      id: 'same-page-three-times',
      text: 'Make “Poll + 304” deliver the same page to Nora three times.',
      hint: 'Set “Nora’s delay” to 1600 ms. Her phone then polls again before the answer is back.',
      conclusion: 'Polls keep fetching a page until the phone has it.',
      needs: [{ row: 'conditional', tag: 'repeated' }],
      solution: [{ type: 'set', slider: 'delay', value: 1600 }],
    },
    {
      id: 'nothing-to-save',
      text: 'Make “Poll + 304” send only whole pages, and no 304, for 12 s.',
      hint: 'Set “Report every” to 2 s, and “Poll every” to 3 s. Reports then come more often than polls.',
      conclusion: '304 saves nothing if every poll needs a newer page.',
      needs: [{ row: 'conditional', tag: 'only-pages' }],
      solution: [
        { type: 'set', slider: 'reports', value: 2 },
        { type: 'set', slider: 'poll', value: 3 },
      ],
    },
    {
      id: 'ignored-page',
      text: 'In “Push + 304”, make an old page reach Nora after a newer one.',
      hint: 'Press “Delay the next page by 8 s”, and wait for the next push to overtake that page.',
      conclusion: 'The phone ignored the older page, but the shop paid for it.',
      needs: [{ row: 'push', tag: 'ignored' }],
      solution: [{ type: 'act', action: 'hold' }],
    },
  ],
});
