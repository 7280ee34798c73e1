import { definePlayground } from '#/course/author';
import { refunds } from '#/protocols/consumer-group/running/refunds';

const skipped = {
  type: 'gauge',
  gauge: 'skipped',
  label: 'refunds skipped',
  singular: 'refund skipped',
} as const;
const extra = { type: 'gauge', gauge: 'extra', label: 'extra payments', singular: 'extra payment' } as const;
const lag = { type: 'gauge', gauge: 'lag', label: 'refunds of lag', singular: 'refund of lag' } as const;

export default definePlayground({
  system: refunds,
  intro: 'A broker’s log gets one refund per second, and one consumer, the owner, pays them in batches.',
  rows: [
    {
      id: 'first',
      label: 'Commit first',
      rule: 'A consumer commits its batch, and then sends each payment at most once.',
      params: { commit: 'before' },
    },
    {
      id: 'last',
      label: 'Commit last',
      rule: 'A consumer repeats each payment until it is confirmed, and then commits.',
      params: { commit: 'after' },
    },
    {
      id: 'transaction',
      label: 'Transaction',
      rule: 'One transaction pays and moves the database’s offset, if that is unchanged. A lost one is repeated.',
      params: { commit: 'conditional' },
    },
  ],
  sliders: ['loss', 'work'],
  meters: [skipped, extra, lag],
  steps: [
    {
      id: 'too-slow-to-commit',
      guess: {
        facts:
          'Suppose that a batch takes A or B over 5 s. After 4 s without a poll, the broker replaces the owner, and then rejects its commit.',
        question: 'How often does “Commit last” pay the refunds of that batch?',
        options: ['Once', 'Twice', 'Again and again'],
        answer: 2,
      },
      rows: ['first', 'last'],
      meters: [extra],
      controls: [{ type: 'slider', slider: 'work' }],
      text: 'Slow the work down to 900 ms, and watch the committed offset.',
      hint: 'Drag “Work per refund” all the way up. The batches grow, until one takes more than 4 s.',
      range: { slider: 'work', min: 700 },
      needs: [{ row: 'last', tag: 'wrong' }],
      // More than a batch, so some refund has been paid three times.
      count: 5,
      solution: [{ type: 'set', slider: 'work', value: 900 }, 12],
      conclusion:
        'Nothing has crashed. “Commit last” pays the same batch again and again, because each owner is replaced before it commits. Smaller batches would end that. “Commit first” repeats nothing, and risks skipping refunds instead.',
    },
    {
      id: 'safe-and-still-slow',
      guess: {
        facts:
          'A third group keeps its offset in the database. Every second brings a refund, which needs 900 ms of work and a 300 ms write. Slow owners are still replaced.',
        question: 'What happens in “Transaction”?',
        options: ['It falls behind', 'It stops paying', 'It pays twice', 'It keeps up'],
        answer: 0,
      },
      rows: ['last', 'transaction'],
      meters: [extra, lag],
      controls: [{ type: 'slider', slider: 'work' }],
      text: 'Slow the work down to 900 ms again, and compare the payments.',
      hint: 'Drag “Work per refund” all the way up, and wait until the broker replaces an owner.',
      // Below this, the work and the write alone would keep up with the log.
      range: { slider: 'work', min: 800 },
      needs: [
        { row: 'transaction', tag: 'right' },
        { row: 'last', tag: 'wrong', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'work', value: 900 }, 8],
      conclusion:
        '“Transaction” pays each refund once and moves on, because the database knows how far the payments have got. But it makes no consumer faster: both lags grow, until our broker rejects new refunds.',
    },
    {
      id: 'skipped-by-a-crash',
      rows: ['first', 'transaction'],
      meters: [skipped],
      controls: [
        { type: 'slider', slider: 'work' },
        { type: 'action', action: 'reboot' },
      ],
      text: '“Commit first” has looked safe so far. Make it skip a refund, while “Transaction” pays that refund.',
      hint: 'Set “Work per refund” to 400 ms, and let the batches grow. Then crash a consumer early in its batch.',
      needs: [
        { row: 'first', tag: 'wrong' },
        { row: 'transaction', tag: 'right', isSameRequest: true },
      ],
      misses: [
        {
          row: 'first',
          tag: 'last-before-crash',
          text: 'That payment was already on its way, and was the last of its batch. Crash a consumer that still holds unpaid refunds.',
        },
      ],
      solution: [{ type: 'set', slider: 'work', value: 400 }, 5, { type: 'act', action: 'reboot' }],
      conclusion:
        '“Commit first” had committed the whole batch, so no consumer reads the unpaid rest again, and no error tells you. “Transaction” skips nothing, because its offset moves only together with a payment.',
    },
  ],
});
