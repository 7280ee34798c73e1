import { definePlayground } from '#/course/author';
import { tables } from '#/protocols/lease/running/tables';
import curves from './curves.json' with { type: 'json' };

const twice = {
  type: 'gauge',
  gauge: 'double',
  label: 'tables booked twice',
  singular: 'table booked twice',
} as const;
const refused = {
  type: 'gauge',
  gauge: 'refused',
  label: 'bookings refused',
  singular: 'booking refused',
} as const;
const empty = {
  type: 'gauge',
  gauge: 'empty',
  label: 'tables left empty',
  singular: 'table left empty',
} as const;
const freeze = { type: 'slider', slider: 'freeze' } as const;
const curve = { slider: 'freeze', unit: 'per 100 guests, who want 50 tables, so 50 means every table' };
const set = (slider: string, value: number) => ({ type: 'set', slider, value }) as const;

export default definePlayground({
  system: tables,
  intro:
    'Nora asks server A for each free table, Bob asks server B, and only the server with the lease may book it.',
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
      rule: 'The storage saves the fencing token of each write, and refuses writes with lower tokens.',
      params: { checks: 'write tokens' },
    },
    {
      id: 'full-fence',
      label: 'Complete fence',
      rule: 'The storage saves the fencing token of each read and write, and refuses lower tokens.',
      params: { checks: 'all tokens' },
    },
  ],
  sliders: ['freeze', 'lease'],
  meters: [twice, refused, empty],
  curves,
  steps: [
    {
      id: 'freeze-within-the-lease',
      guess: {
        facts:
          'A’s lease lasts 2 s. After 1 s of work, A has checked it, and freezes just before its write. B takes over when the lease ends.',
        question: 'What is the shortest freeze that makes “No fence” book a table twice?',
        options: ['Any freeze', 'About 1.2 s', 'About 2.2 s'],
        answer: 1,
      },
      rows: ['no-fence', 'full-fence'],
      meters: [twice, refused],
      controls: [freeze],
      curve,
      text: 'Find the shortest freeze that gets a table booked twice.',
      hint: 'Set “A’s freeze” to 1.2 s, and wait for the next table.',
      range: { slider: 'freeze', min: 1200, max: 1400 },
      needs: [{ row: 'no-fence', tag: 'short freeze' }],
      solution: [set('freeze', 1200)],
      conclusion:
        'With these times, a freeze of 1.2 s is enough, because A’s work has already used part of its lease. “Complete fence” refuses A’s late booking, and only Bob gets the table.',
    },
    {
      id: 'the-gap-in-the-write-fence',
      guess: {
        facts:
          'If A freezes for 1.2 s or more, B reads “free” before A’s booking arrives. B’s own booking arrives 0.7 s after that read.',
        question: 'Which freezes get a table booked twice under “Write fence”?',
        options: ['1.2 s to 1.8 s', '2 s or more', '1.2 s or more'],
        answer: 0,
      },
      rows: ['write-fence', 'full-fence'],
      meters: [twice, refused],
      controls: [freeze],
      curve,
      text: 'Test both fences with a long freeze first: 2 s or more.',
      hint: 'Set “A’s freeze” to 2 s or more, and wait for the next table.',
      range: { slider: 'freeze', min: 2000 },
      needs: [{ row: 'write-fence', node: 'nora', tag: 'error' }],
      solution: [set('freeze', 2400)],
      followUp: {
        text: 'Both fences held. Now shorten the freeze, until it gets past “Write fence”.',
        hint: 'Set “A’s freeze” to 1.6 s. A’s booking then arrives between B’s read and B’s booking.',
        range: { slider: 'freeze', min: 1200, max: 1800 },
        needs: [{ row: 'write-fence', tag: 'wrong' }],
        solution: [set('freeze', 1600)],
      },
      conclusion:
        '“Write fence” stops A only after B’s booking has arrived, so testing only long freezes hides the bug. “Complete fence” has no such gap, because B’s read already saves the higher token.',
    },
    {
      id: 'fence-an-empty-table',
      rows: ['no-fence', 'full-fence'],
      meters: [twice, empty],
      controls: [freeze, { type: 'slider', slider: 'loss' }],
      text: 'Can a fence leave a table empty? Make “Complete fence” refuse Nora, although Bob gets no table either.',
      hint: 'B’s read must arrive, and its booking must not. Freeze A for 2.4 s, and lose all replies to B.',
      needs: [{ row: 'full-fence', node: 'nora', tag: 'empty' }],
      misses: [
        {
          row: 'full-fence',
          node: 'nora',
          tag: 'right',
          text: 'Nora still gets the table. The storage refuses A only after it has seen B’s token.',
        },
        {
          row: 'no-fence',
          tag: 'wrong',
          text: 'The fence refuses Nora, but B books for Bob. What could stop B after its read?',
        },
      ],
      solution: [set('freeze', 2400), set('loss', 100)],
      followUp: {
        text: 'That table stayed empty. Now let B get all its replies, while A keeps freezing.',
        hint: 'Lose no replies, and keep “A’s freeze” at 1.2 s or more.',
        range: { slider: 'loss', max: 0 },
        needs: [
          { row: 'full-fence', node: 'nora', tag: 'error' },
          { row: 'no-fence', tag: 'wrong' },
        ],
        solution: [set('loss', 0)],
      },
      conclusion:
        'Once the storage has seen B’s token, it refuses A, even if B then fails. The price is an empty table, which a retry could fill. No retry undoes the double bookings of “No fence”.',
    },
  ],
});
