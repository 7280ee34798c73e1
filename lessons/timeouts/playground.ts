import { definePlayground } from '#/course/author';
import { deadlines } from '#/protocols/cascade/running/deadlines/deadlines';
import { MARGIN_US } from '#/protocols/cascade/running/deadlines/query';

export default definePlayground({
  system: deadlines,
  rows: [
    {
      id: 'timeout',
      label: 'Timeout',
      rule: 'A user leaves after 1 s, but the database doesn’t know, and skips nothing.',
      params: { propagatesDeadline: false, minRemainingUs: 0 },
    },
    {
      id: 'deadline',
      label: 'Deadline',
      rule: 'The database skips a request that has spent its whole 1 s in the queue.',
      params: { propagatesDeadline: true, minRemainingUs: 0 },
    },
    {
      id: 'margin',
      label: 'Margin',
      rule: 'The database skips a request if queueing has left it 500 ms or less.',
      params: { propagatesDeadline: true, minRemainingUs: MARGIN_US },
    },
  ],
  sliders: ['work', 'delay'],
  meters: [
    { type: 'gauge', gauge: 'wasted', label: 'wasted' },
    { type: 'answered', label: 'served' },
    { type: 'gauge', gauge: 'skipped', label: 'skipped' },
  ],
  steps: [
    {
      id: 'forget-the-travel',
      text: 'Make “Margin” answer too late, with less than 500 ms of work per request.',
      hint: 'Set “Work per request” to 300 ms, so that requests queue. Then set “Delay each way” to 210 ms.',
      conclusion: 'The database can’t see the time on the network. The margin must cover that too.',
      needs: [{ row: 'margin', tag: 'travel' }],
      solution: [
        { type: 'set', slider: 'work', value: 300 },
        { type: 'set', slider: 'delay', value: 210 },
      ],
    },
    {
      id: 'keep-up-and-stay-late',
      text: 'Overload “Timeout”, so that it serves no user even back at 200 ms of work.',
      hint: 'Set “Work per request” to 400 ms until the queue is full. Then set it to 200 ms, and wait.',
      conclusion: 'Without spare time, the queue never shrinks. “Margin” skips the old requests.',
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
      id: 'skip-too-early',
      text: 'Make “Margin” skip a request that had time, while “Deadline” is too late.',
      hint: 'Set “Work per request” to 250 ms, and wait. That overloads the database only a little.',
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
