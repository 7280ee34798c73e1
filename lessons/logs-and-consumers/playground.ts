import { definePlayground } from '#/course/author';
import { refunds } from '#/protocols/consumer-group/running/refunds';

export default definePlayground({
  system: refunds,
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
      rule: 'One transaction pays and moves the offset, unless the offset has changed.',
      params: { commit: 'conditional' },
    },
  ],
  sliders: ['loss', 'work'],
  meters: [
    { type: 'gauge', gauge: 'skipped', label: 'skipped' },
    { type: 'gauge', gauge: 'extra', label: 'extra payments' },
    { type: 'gauge', gauge: 'lag', label: 'lag' },
  ],
  steps: [
    {
      id: 'skip-without-crash',
      text: 'Make “Commit first” skip a refund that its consumer tried to pay.',
      hint: 'Set “Messages lost” to 40 %, so that a payment doesn’t reach the database.',
      conclusion: 'After the commit, one lost payment is enough, even without a crash.',
      needs: [{ row: 'first', tag: 'skipped-by-drop' }],
      solution: [{ type: 'set', slider: 'loss', value: 40 }],
    },
    {
      id: 'twice-by-healing',
      text: 'Make “Commit last” pay a refund twice, by healing a cut link.',
      hint: 'Cut the link between the owner and the database. When the other consumer pays, heal it.',
      conclusion: 'The replaced consumer kept retrying, and the repair let it pay.',
      needs: [{ row: 'last', tag: 'healed-zombie' }],
      solution: ['A-database', 'B-database'].flatMap(
        (link) => [4, { type: 'cut', link }, 8, { type: 'heal', link }] as const,
      ),
    },
    {
      id: 'only-with-transaction',
      text: 'Make two groups skip or repeat refunds, while “Transaction” survives a fault.',
      hint: 'Set “Work per refund” to 400 ms. After about 5 s, press “Restart a consumer as it pays”.',
      conclusion: 'The stored offset stays right. It costs an extra read per batch.',
      needs: [
        { row: 'transaction', tag: 'recovered' },
        { row: 'first', tag: 'wrong' },
        { row: 'last', tag: 'wrong' },
      ],
      solution: [{ type: 'set', slider: 'work', value: 400 }, 5, { type: 'act', action: 'reboot' }],
    },
  ],
});
