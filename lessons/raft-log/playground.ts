import { definePlayground } from '#/course/author';
import { orders } from '#/protocols/raft/running/orders';

export default definePlayground({
  system: orders,
  rows: [
    { id: 'raft', label: 'Raft', rule: 'Voters compare logs, and reads ask a majority.', params: {} },
    {
      id: 'any',
      label: 'Any log',
      rule: 'Like Raft, but voters don’t compare logs.',
      params: { mutant: 'votes-for-any-log' },
    },
    {
      id: 'quick',
      label: 'Quick read',
      rule: 'Like Raft, but a leader answers Bob at once.',
      params: { mutant: 'reads-without-quorum' },
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [
    { type: 'gauge', gauge: 'harm', label: 'skipped or stale' },
    { type: 'gauge', gauge: 'unanswered', label: 'unanswered' },
  ],
  steps: [
    {
      id: 'four-in-one-election',
      text: 'Make “Any log” skip four saved orders in a single election.',
      hint: 'Cut both of S3’s links, and let Alice save four orders. Then heal only the link between S2 and S3.',
      conclusion: 'If any log can win, a new leader can lack any number of saved orders.',
      needs: [{ row: 'any', tag: 'mass skip' }],
      solution: [
        { type: 'cut', link: 'S1-S3' },
        { type: 'cut', link: 'S2-S3' },
        5,
        { type: 'heal', link: 'S2-S3' },
      ],
    },
    {
      id: 'stale-new-leader',
      text: 'Make a leader in “Quick read” hide a committed order that is in its log.',
      hint: 'Set the delay to 360 ms, so that a new leader’s no-op takes longer. Then press “Restart the leader”.',
      conclusion: 'Until its no-op is committed, a new leader may not know which orders are committed.',
      needs: [{ row: 'quick', tag: 'uncommitted' }],
      solution: [{ type: 'set', slider: 'delay', value: 360 }, 1, { type: 'act', action: 'restart' }],
    },
    {
      id: 'refuse-and-wait',
      text: 'Make Raft refuse an older log, although that leaves it without a leader.',
      hint: 'Cut the link between the leader and one follower, which then misses an order and starts an election.',
      conclusion: 'Raft would rather have no leader than one with an older log. The wait is its price.',
      needs: [{ row: 'raft', tag: 'refused' }],
      solution: [{ type: 'cut', link: 'S1-S3' }],
    },
  ],
});
