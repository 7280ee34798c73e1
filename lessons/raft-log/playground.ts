import { definePlayground } from '#/course/author';
import { orders } from '#/protocols/raft/running/orders';

const skipped = {
  type: 'gauge',
  gauge: 'skipped',
  label: 'saved orders skipped',
  singular: 'saved order skipped',
} as const;
const stale = { type: 'gauge', gauge: 'stale', label: 'stale reads', singular: 'stale read' } as const;
const cut = (link: string) => ({ type: 'cut', link }) as const;

export default definePlayground({
  system: orders,
  intro:
    'Alice saves orders in a log that servers S1, S2 and S3 share, and Bob, the cook, reads the latest one.',
  rows: [
    {
      id: 'raft',
      label: 'Raft',
      rule: 'Voters refuse older logs, and a leader checks with a majority before it answers.',
      params: {},
    },
    {
      id: 'any',
      label: 'Any log wins',
      rule: 'Like Raft, but without the election restriction: voters don’t compare logs.',
      params: { mutant: 'votes-for-any-log' },
    },
    {
      id: 'quick',
      label: 'Local read',
      rule: 'Like Raft, but a leader answers Bob at once, from its own copy.',
      params: { mutant: 'reads-without-quorum' },
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [
    skipped,
    stale,
    { type: 'count', status: 'right', label: 'requests served', singular: 'request served' },
  ],
  steps: [
    {
      id: 'skipped-again-and-again',
      guess: {
        facts:
          'S1 leads. Its link to S3 is cut, and stays cut, while S2 reaches both. A server that hears no leader for 1 to 2 s starts an election.',
        question: 'How often does “Any log wins” elect a leader that lacks saved orders?',
        options: ['Never', 'Once', 'Again and again'],
        answer: 2,
      },
      rows: ['raft', 'any'],
      meters: [skipped],
      controls: [{ type: 'fault', label: 'Cut S1–S3', repairLabel: 'Heal S1–S3', changes: [cut('S1-S3')] }],
      text: 'Cut the link, and watch the crown and the logs.',
      hint: 'Leave the link cut for a few elections.',
      needs: [{ row: 'any', node: 'alice', tag: 'wrong' }],
      count: 3,
      solution: [cut('S1-S3')],
      conclusion:
        'The servers at both ends of the cut take turns: each misses the other’s orders, and then wins an election. Raft skips no order, because its voters refuse an older log.',
    },
    {
      id: 'the-price-of-a-read',
      guess: {
        facts:
          'Nothing fails, but a message between servers takes 460 ms. Clients are near the servers, and our disks take no time.',
        question: 'Who waits longer in Raft: Alice for “saved”, or Bob for a read?',
        options: ['Alice', 'Both the same', 'Bob'],
        answer: 1,
      },
      rows: ['raft', 'quick'],
      meters: [
        { type: 'wait', clients: 'Alice', label: 'for Alice’s order' },
        { type: 'wait', clients: 'Bob', label: 'for Bob’s read' },
      ],
      controls: [{ type: 'slider', slider: 'delay' }],
      text: 'Raise the delay to 460 ms, and compare the waits.',
      hint: 'Set “Link delay” to 460 ms. Above that, a round trip takes longer than our clients wait.',
      range: { slider: 'delay', min: 460, max: 460 },
      needs: [{ row: 'raft', node: 'bob', tag: 'right' }],
      count: 2,
      solution: [{ type: 'set', slider: 'delay', value: 460 }],
      conclusion:
        'In Raft, a read takes a round trip, as a write does, because the leader first checks with a majority. “Local read” saves that time, and can’t know whether its leader has been replaced.',
    },
    {
      id: 'stale-until-healed',
      rows: ['raft', 'quick'],
      meters: [stale],
      controls: [{ type: 'links' }],
      text: 'What does the round trip buy? Make “Local read” give Bob three stale reads, while Raft still gives him the latest order.',
      hint: 'Pause, cut both links of the leader in “Local read”, and go on. The other two servers need their link.',
      needs: [
        { row: 'quick', tag: 'replaced' },
        { row: 'raft', tag: 'right', isSameRequest: true },
      ],
      count: 3,
      misses: [
        {
          row: 'quick',
          tag: 'refused',
          text: 'A server with an older log has lost an election. For a stale read, a new leader must win, and the old leader must not hear of it.',
        },
      ],
      solution: [cut('S1-S2'), cut('S1-S3')],
      conclusion:
        'The old leader of “Local read” kept answering from its old log. Raft gave no stale read, because a leader without a majority stays silent. The leader with a majority answered Bob.',
    },
  ],
});
