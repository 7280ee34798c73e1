import { definePlayground } from '#/course/author';
import { labelledComments } from '#/protocols/orders/running/streams';

const retriesWithKey = { sends: 'until confirmed', deduplication: 'with the work' };
const falseLabels = {
  type: 'gauge',
  gauge: 'mislabelled',
  label: 'false labels',
  singular: 'false label',
} as const;

export default definePlayground({
  system: labelledComments,
  intro: 'Your phone sends comments on Nora’s photo to a server, and shows a label for each.',
  rows: [
    {
      id: 'guess',
      label: 'Give up',
      rule: 'After 1 s of silence, your phone says “not sent”, and stops listening.',
      params: {},
    },
    {
      id: 'retry',
      label: 'Keep trying',
      rule: 'Your phone retries with a key every second. While comments are closed, the server refuses every try.',
      params: retriesWithKey,
    },
    {
      id: 'same-answer',
      label: 'Same answer',
      rule: 'Your phone retries every second. The same key always gets the same yes or no.',
      params: { ...retriesWithKey, savesAnswers: true },
    },
  ],
  sliders: ['loss', 'closed'],
  meters: [
    falseLabels,
    { type: 'gauge', gauge: 'overdue', label: 'comments being retried', singular: 'comment being retried' },
  ],
  steps: [
    {
      id: 'slow-answers',
      guess: {
        facts: 'Nothing gets lost, but on a train, every message takes 550 ms instead of 350 ms.',
        question: 'How many of 100 comments get a false label in “Give up”?',
        options: ['None', 'About 10', 'About 50', 'All'],
        answer: 3,
      },
      rows: ['guess', 'retry'],
      meters: [falseLabels],
      controls: [{ type: 'slider', slider: 'delay' }],
      text: 'Raise the delay to 550 ms, and compare each label with what is posted.',
      hint: 'The answers still come in time. Set “Delay” to 550 ms.',
      range: { slider: 'delay', min: 550 },
      needs: [
        { row: 'guess', tag: 'mislabelled' },
        { row: 'retry', tag: 'right', isSameRequest: true },
      ],
      count: 2,
      solution: [{ type: 'set', slider: 'delay', value: 550 }],
      conclusion:
        'Every comment is posted, but “Give up” calls each “not sent”, because the round trip is longer than its timeout. “Keep trying” says “sending” until the answer comes, and posts each comment once.',
    },
    {
      id: 'no-then-yes',
      guess: {
        facts:
          'On the train, each comment is sent twice, 1 s apart. Nothing gets lost, and your phone believes the first answer. Nora closes the comments, and later reopens them.',
        question: 'When does “Keep trying” show a false label?',
        options: ['On closing', 'On reopening', 'Both times', 'Never'],
        answer: 1,
      },
      rows: ['retry', 'same-answer'],
      meters: [falseLabels],
      controls: [
        { type: 'slider', slider: 'delay' },
        { type: 'slider', slider: 'closed' },
      ],
      text: 'Set the delay to 550 ms. Close the comments, watch a few labels, and reopen them.',
      hint: 'Set “Delay” to 550 ms, so that each comment is sent twice. Then close the comments, and reopen them.',
      range: { slider: 'delay', min: 550 },
      needs: [{ row: 'retry', tag: 'done-after-refusal' }],
      misses: [
        {
          row: 'retry',
          tag: 'error',
          text: 'These refusals are true. With a delay of 550 ms or more, reopen the comments.',
        },
        {
          row: 'retry',
          tag: 'right',
          text: 'With a delay of 550 ms or more, close the comments for a few seconds.',
        },
      ],
      solution: [
        { type: 'set', slider: 'delay', value: 550 },
        { type: 'set', slider: 'closed', value: 1 },
        3,
        { type: 'set', slider: 'closed', value: 0 },
      ],
      conclusion:
        'The server refused a first try, and posted its retry after the reopening. “Same answer” shows no false label, because its server remembers a “no” as well as a “yes”.',
    },
    {
      id: 'three-labels',
      meters: [falseLabels],
      controls: [
        { type: 'slider', slider: 'loss' },
        { type: 'slider', slider: 'closed' },
      ],
      text: 'Make the three apps label the same comment “not sent”, “refused” and “sent”.',
      hint: 'Set “Answers lost” to 100 %. After 3 s, close the comments, and set “Answers lost” back to 0 %.',
      // All apps send the first try at the same moment, so this one outcome decides all three labels.
      needs: [{ row: 'retry', tag: 'done-before-refusal' }],
      misses: [
        {
          row: 'guess',
          tag: 'error',
          text: 'New comments get true refusals. A false refusal needs a posted comment that is still “sending”.',
        },
        {
          row: 'guess',
          tag: 'silent-never',
          text: 'The server refuses now. Its answers must also reach your phone.',
        },
        {
          row: 'guess',
          tag: 'mislabelled',
          text: '“Give up” says “not sent”. What could make the server refuse a retry?',
        },
      ],
      solution: [
        { type: 'set', slider: 'loss', value: 100 },
        2,
        { type: 'set', slider: 'closed', value: 1 },
        { type: 'set', slider: 'loss', value: 0 },
      ],
      conclusion:
        'The comment was posted, and its answer got lost. “Give up” guessed, and “Keep trying” had its retry refused. Only “Same answer” told the truth, because its server checks the key first.',
    },
  ],
});
