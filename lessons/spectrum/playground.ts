import { definePlayground } from '#/course/author';
import { dinnerChat } from '#/protocols/ordered-broadcast/running/chats';

const anomalies = { type: 'gauge', gauge: 'anomalies', label: 'anomalies' } as const;

export default definePlayground({
  system: dinnerChat,
  rows: [
    {
      id: 'eventual',
      label: 'Eventual',
      rule: 'A server shows a message on arrival, and sorts its chat.',
      params: { order: 'eventual' },
    },
    {
      id: 'causal',
      label: 'Causal',
      rule: 'A server shows a message after all that its writer had seen.',
      params: { order: 'causal' },
    },
    {
      id: 'sequential',
      label: 'Sequential',
      rule: 'Bob’s server orders and forwards all messages. Cem reads his own copy.',
      params: { order: 'first is sequencer' },
    },
    {
      id: 'linearizable',
      label: 'Linearizable',
      rule: 'Bob’s server has the only copy. Every write and every read goes there.',
      params: { order: 'one copy' },
    },
  ],
  sliders: ['bob-cem', 'loss'],
  meters: [anomalies, { type: 'wait', label: 'wait' }, { type: 'answered', label: 'answered' }],
  steps: [
    {
      id: 'stronger-but-later',
      rows: ['eventual', 'sequential', 'linearizable'],
      meters: [anomalies],
      controls: [{ type: 'slider', slider: 'bob-cem' }],
      text: 'Make Cem miss a saved message in “Sequential”, but not in “Eventual”.',
      hint: 'Set “Bob–Cem delay” to 120 ms. In “Sequential”, Ann’s messages reach Cem through Bob’s server.',
      conclusion: 'One order doesn’t mean up to date. Only “Linearizable” promises that.',
      needs: [
        { row: 'sequential', tag: 'stale' },
        { row: 'eventual', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'bob-cem', value: 120 }],
    },
    {
      id: 'missing-but-not-stale',
      text: 'Make Cem miss a message in “Linearizable”, but not in “Eventual”.',
      hint: 'Cut the link between Ann and Bob. That keeps Ann’s message away from the only copy.',
      conclusion: 'That is no stale read: the writer hadn’t yet been told that the message was saved.',
      needs: [
        { row: 'linearizable', tag: 'unsaved' },
        { row: 'eventual', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'cut', link: 'Ann-Bob' }],
    },
    {
      id: 'collect-all-three',
      text: 'Make the “Eventual” chat show all three anomalies.',
      hint: 'Set “Messages lost” to 40 %, and compare the designs’ counts of anomalies.',
      conclusion: 'Each stronger model forbids one more anomaly. The strongest two make users wait.',
      needs: [{ row: 'eventual', tag: 'all three' }],
      solution: [{ type: 'set', slider: 'loss', value: 40 }],
    },
  ],
});
