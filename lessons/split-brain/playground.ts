import { definePlayground } from '#/course/author';
import { tables } from '#/protocols/lease/running/tables';

export default definePlayground({
  system: tables,
  rows: [
    {
      id: 'no-fence',
      label: 'No fence',
      rule: 'A server checks its own lease. The storage accepts every write.',
      params: { checks: 'nothing' },
    },
    {
      id: 'write-fence',
      label: 'Write fence',
      rule: 'The storage refuses a write if an earlier write had a higher token.',
      params: { checks: 'write tokens' },
    },
    {
      id: 'full-fence',
      label: 'Full fence',
      rule: 'The storage refuses a read or write if an earlier one had a higher token.',
      params: { checks: 'all tokens' },
    },
  ],
  sliders: ['freeze', 'lease'],
  meters: [
    { type: 'count', status: 'wrong', label: 'booked twice' },
    { type: 'gauge', gauge: 'refused', label: 'refused' },
    { type: 'gauge', gauge: 'empty', label: 'left empty' },
  ],
  steps: [
    {
      id: 'freeze-within-the-lease',
      text: 'Get a table booked twice, with a freeze that is shorter than the lease.',
      hint: 'Set “A’s freeze” to 1.6 s. When server A freezes, it has already used part of its 2 s lease.',
      conclusion: 'A freeze needn’t outlast the whole lease, because the work has used part of it.',
      needs: [{ row: 'no-fence', tag: 'short freeze' }],
      solution: [{ type: 'set', slider: 'freeze', value: 1600 }],
    },
    {
      id: 'shorten-the-lease',
      text: 'Without any fault, make both servers read “free”, and still book nothing.',
      hint: 'Set “Lease” to 500 ms. The lease then ends before a server checks it.',
      conclusion: 'A short lease speeds up a takeover, but it must leave time for the work.',
      needs: [{ row: 'write-fence', node: 'bob', tag: 'both expired' }],
      solution: [{ type: 'set', slider: 'lease', value: 500 }],
    },
    {
      id: 'fence-an-empty-table',
      text: 'Make “Full fence” refuse Nora, although Bob gets no table either.',
      hint: 'Set “A’s freeze” to 2.4 s, and watch the fence hold. Then set “Loss to B” to 100 %.',
      conclusion: 'The fence holds, at a price: it stops the old leader even if the new one fails.',
      needs: [{ row: 'full-fence', node: 'nora', tag: 'empty' }],
      solution: [
        { type: 'set', slider: 'freeze', value: 2400 },
        2,
        { type: 'set', slider: 'loss', value: 100 },
      ],
    },
  ],
});
