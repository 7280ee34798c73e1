import { definePlayground } from '#/course/author';
import { deadlines } from '#/protocols/cascade/running/deadlines/deadlines';
import { MARGIN_US } from '#/protocols/cascade/running/deadlines/query';

export default definePlayground({
  system: deadlines,
  rows: [
    {
      id: 'timeout',
      label: 'Timeout',
      rule: 'A user leaves after 1 s. Requests carry no deadline, so the database skips none.',
      params: { propagatesDeadline: false, minRemainingUs: 0 },
    },
    {
      id: 'deadline',
      label: 'Deadline',
      rule: 'The database counts down a request’s 1 s from its arrival, and skips it if no time is left.',
      params: { propagatesDeadline: true, minRemainingUs: 0 },
    },
    {
      id: 'margin',
      label: 'Margin',
      rule: 'The database counts down a request’s 1 s from its arrival, and skips it with 500 ms or less left.',
      params: { propagatesDeadline: true, minRemainingUs: MARGIN_US },
    },
  ],
  sliders: ['work', 'delay'],
  meters: [
    { type: 'gauge', gauge: 'wasted', label: 'wasted' },
    { type: 'answered', label: 'served' },
    { type: 'gauge', gauge: 'skipped', label: 'skipped' },
  ],
  goals: [
    {
      id: 'keep-up-and-stay-late',
      text: 'Overload the database until “Timeout” serves no user. Then let it just keep up, at 200 ms. Does it recover?',
      hint: 'Set the work to 400 ms until the queue is full. Then set it to 200 ms, and wait.',
      conclusion: 'No. Without spare time, its queue never shrinks. “Margin” skips the old requests.',
      needs: [
        { row: 'timeout', tag: 'backlog' },
        { row: 'margin', tag: 'right', isSameRequest: true },
      ],
      solution: [
        { type: 'set', slider: 'work', value: 400 },
        14,
        { type: 'set', slider: 'work', value: 200 },
        4,
      ],
    },
    {
      id: 'forget-the-travel',
      text: 'Keep the work below the margin of 500 ms, but make an answer of “Margin” come too late anyway.',
      hint: 'Set the work to 300 ms, so that requests queue. Then raise the delay to 210 ms.',
      conclusion: 'The database can’t see the time on the network. The margin must cover that too.',
      needs: [{ row: 'margin', tag: 'travel' }],
      solution: [
        { type: 'set', slider: 'work', value: 300 },
        { type: 'set', slider: 'delay', value: 210 },
      ],
    },
    {
      id: 'skip-too-early',
      text: 'Make “Margin” skip a request that had enough time, but still serve users while “Deadline” is too late.',
      hint: 'Overload the database only a little: set the work to 250 ms, and wait.',
      conclusion: 'The margin serves users. Its price: it also skips some requests that had enough time.',
      needs: [
        { row: 'margin', tag: 'had time' },
        { row: 'margin', tag: 'right' },
        { row: 'deadline', tag: 'late' },
      ],
      solution: [{ type: 'set', slider: 'work', value: 250 }, 6],
    },
  ],
});
