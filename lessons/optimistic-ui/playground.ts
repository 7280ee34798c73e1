import { definePlayground } from '#/course/author';
import { labelledComments } from '#/protocols/orders/running/streams';

const retriesWithKey = { sends: 'until confirmed', deduplication: 'with the work' };

export default definePlayground({
  system: labelledComments,
  rows: [
    {
      id: 'guess',
      label: 'Guess',
      rule: 'After 1 s of silence, your phone says “not sent”, and stops listening.',
      params: {},
    },
    {
      id: 'retry',
      label: 'Keep trying',
      rule: 'Your phone retries with a key. While closed, the server refuses every try.',
      params: retriesWithKey,
    },
    {
      id: 'same-answer',
      label: 'Same answer',
      rule: 'Your phone keeps trying, and the same key always gets the same yes or no.',
      params: { ...retriesWithKey, savesAnswers: true },
    },
  ],
  sliders: ['loss', 'closed'],
  meters: [
    { type: 'gauge', gauge: 'mislabelled', label: 'false labels' },
    { type: 'gauge', gauge: 'overdue', label: 'still retrying' },
  ],
  steps: [
    {
      id: 'lucky-guess',
      text: 'Make “Guess” say “not sent” about a comment that really wasn’t posted.',
      hint: 'Cut the link, so that no comment arrives.',
      conclusion: 'That was luck. A test that only cuts the link can easily miss this bug.',
      needs: [{ row: 'guess', tag: 'silent-never' }],
      solution: [{ type: 'cut', link: 'client-server' }],
    },
    {
      id: 'no-then-yes',
      text: 'Make “Keep trying” show “refused” for a comment that a retry posts.',
      hint: 'Set “Delay” to 750 ms, so that each comment is sent twice. Close the comments for 5 s, then reopen.',
      conclusion: 'The server must remember a “no” too, or a retry can turn it into a “yes”.',
      needs: [{ row: 'retry', tag: 'done-after-refusal' }],
      solution: [
        { type: 'set', slider: 'delay', value: 750 },
        { type: 'set', slider: 'closed', value: 1 },
        3,
        { type: 'set', slider: 'closed', value: 0 },
      ],
    },
    {
      id: 'three-labels',
      text: 'Make the three apps label one comment “not sent”, “refused” and “sent”.',
      hint: 'Set “Answers lost” to 100 %. After 3 s, close the comments, and set “Answers lost” back to 0 %.',
      conclusion: 'Only “Same answer” told the truth. Its price: “sending” for more than 1 s.',
      needs: [
        { row: 'same-answer', tag: 'right' },
        { row: 'guess', tag: 'mislabelled', isSameRequest: true },
        { row: 'retry', tag: 'mislabelled', isSameRequest: true },
      ],
      solution: [
        { type: 'set', slider: 'loss', value: 100 },
        2,
        { type: 'set', slider: 'closed', value: 1 },
        { type: 'set', slider: 'loss', value: 0 },
      ],
    },
  ],
});
