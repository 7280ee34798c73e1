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
      rule: 'The storage saves the tokens of writes only, and refuses a write with a lower token.',
      params: { checks: 'write tokens' },
    },
    {
      id: 'full-fence',
      label: 'Full fence',
      rule: 'The storage saves the tokens of reads and writes, and refuses any lower token.',
      params: { checks: 'all tokens' },
    },
  ],
  sliders: ['freeze', 'lease'],
  meters: [
    { type: 'wrong', label: 'booked twice' },
    { type: 'gauge', gauge: 'refused', label: 'refused' },
    { type: 'gauge', gauge: 'empty', label: 'left empty' },
  ],
  goals: [
    {
      id: 'freeze-within-the-lease',
      text: 'Get a table booked twice, with a freeze that is shorter than the lease.',
      hint: 'Server A has used 1 s of its lease when it freezes. With a lease of 2 s, try a freeze of 1.6 s.',
      conclusion: 'A freeze needn’t outlast the whole lease, because the work has used part of it.',
      needs: [{ row: 'no-fence', tag: 'short freeze' }],
      solution: [{ type: 'set', slider: 'freeze', value: 1600 }],
    },
    {
      id: 'shorten-the-lease',
      text: 'Without a freeze or any other fault, make both servers read “free”, and still book nothing.',
      hint: 'A server checks its lease after its read. Make the lease end before that check.',
      conclusion: 'A short lease speeds up a takeover, but it must leave time for the work.',
      needs: [{ row: 'write-fence', node: 'bob', tag: 'both expired' }],
      solution: [{ type: 'set', slider: 'lease', value: 500 }],
    },
    {
      id: 'fence-an-empty-table',
      text: '“Full fence” stops every double booking here. Make it refuse Nora, although Bob gets no table either.',
      hint: 'Freeze A for 2.4 s, and watch the fence hold. Then lose all of the storage’s replies to B.',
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
