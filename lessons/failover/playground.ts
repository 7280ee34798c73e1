import { definePlayground } from '#/course/author';
import { takeover } from '#/protocols/failover/running/takeover';

const cutBothReplicas = [
  { type: 'cut', link: 'A-B' },
  { type: 'cut', link: 'A-C' },
] as const;

export default definePlayground({
  system: takeover,
  rows: [
    {
      id: 'async',
      label: 'No wait',
      rule: 'The primary says “saved” at once. One replica’s answer is enough for a failover.',
      params: {},
    },
    {
      id: 'once',
      label: 'Wait for one',
      rule: '“Saved” waits for one replica. One replica’s answer is enough for a failover.',
      params: { replicasToWaitFor: 1 },
    },
    {
      id: 'twice',
      label: 'Ask both',
      rule: '“Saved” waits for one replica, and a failover waits for both replicas’ answers.',
      params: { replicasToWaitFor: 1, needsAllReplicas: true },
    },
  ],
  sliders: ['lag', 'loss'],
  meters: [
    { type: 'gauge', gauge: 'lost', label: 'lost' },
    { type: 'wait', label: 'wait' },
    { type: 'gauge', gauge: 'rejected', label: 'rejected' },
  ],
  goals: [
    {
      id: 'lost-without-crash',
      text: 'Make “No wait” lose a saved order, without crashing any database.',
      hint: 'Cut A’s links to B and C, so that only A has the new orders. Then cut the link between the shop and A.',
      conclusion: 'The shop can’t tell a cut from a crash, so it replaced a running primary.',
      needs: [{ row: 'async', tag: 'no-crash' }],
      solution: [...cutBothReplicas, 2, { type: 'cut', link: 'shop-A' }],
    },
    {
      id: 'healthy-but-stalled',
      text: 'Make “Wait for one” reject an order, while all databases run and the primary answers.',
      hint: 'Cut A’s links to B and C, and wait until five orders have piled up.',
      conclusion: 'The primary still answered. But it confirms no order until a replica has it.',
      needs: [{ row: 'once', tag: 'stalled' }],
      solution: [...cutBothReplicas],
    },
    {
      id: 'five-in-one-failover',
      text: 'Make “Wait for one” lose five orders in one failover, while “Ask both” keeps them.',
      hint: 'Cut the link A–C, and let C miss six orders. Then cut the link between the shop and B, and crash A.',
      conclusion: '“Ask both” kept the orders, but can’t sell until a second database answers.',
      needs: [
        { row: 'twice', tag: 'protected' },
        { row: 'once', tag: 'mass-loss', isSameRequest: true },
      ],
      solution: [
        { type: 'cut', link: 'A-C' },
        6,
        { type: 'cut', link: 'shop-B' },
        { type: 'crash', node: 'A' },
      ],
    },
  ],
});
