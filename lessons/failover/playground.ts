import { definePlayground } from '#/course/author';
import { takeover } from '#/protocols/failover/running/takeover';

export default definePlayground({
  system: takeover,
  rows: [
    {
      id: 'async',
      label: 'No wait',
      rule: 'The primary says “saved” at once, and copies the order later.',
      params: {},
    },
    {
      id: 'once',
      label: 'Wait for one',
      rule: '“Saved” waits for one replica. A failover needs only one replica’s answer.',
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
  ],
  goals: [
    {
      id: 'saved-then-lost',
      text: 'Make “No wait” lose a saved order.',
      hint: 'Crash the primary while only it has the newest order. Then wait until a replica takes over.',
      conclusion: 'The shop heard “saved”, but the new primary had no copy.',
      needs: [{ row: 'async', tag: 'wrong' }],
      solution: [2, { type: 'crash', node: 'A' }],
    },
    {
      id: 'healthy-but-stalled',
      text: 'Make “Wait for one” reject an order, while its primary runs.',
      hint: 'Crash both replicas, and let five orders pile up.',
      conclusion: 'The primary runs, but can’t say “saved” until a replica answers.',
      needs: [{ row: 'once', tag: 'stalled' }],
      solution: [
        { type: 'crash', node: 'B' },
        { type: 'crash', node: 'C' },
      ],
    },
    {
      id: 'kept-by-asking-both',
      text: 'Make “Wait for one” lose a saved order that “Ask both” keeps.',
      hint: 'Crash a replica, and let it miss four orders. Crash both other databases, wait, and restart the replica.',
      conclusion: '“Ask both” kept it, but can’t sell while only one database answers.',
      needs: [
        { row: 'twice', tag: 'protected' },
        { row: 'once', tag: 'wrong', isSameRequest: true },
      ],
      solution: [
        { type: 'crash', node: 'C' },
        4,
        { type: 'crash', node: 'A' },
        { type: 'crash', node: 'B' },
        1,
        { type: 'restart', node: 'C' },
      ],
    },
  ],
});
