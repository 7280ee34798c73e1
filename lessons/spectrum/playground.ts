import { definePlayground } from '#/course/author';
import { dinnerChat } from '#/protocols/ordered-broadcast/running/chats';
import curves from './curves.json' with { type: 'json' };

const stale = {
  type: 'count',
  status: 'wrong',
  clients: 'Cem',
  label: 'stale reads',
  singular: 'stale read',
} as const;
const unanswered = {
  type: 'count',
  status: 'unknown',
  label: 'requests unanswered',
  singular: 'request unanswered',
} as const;
const partition = [
  { type: 'cut', link: 'Bob-Cem' },
  { type: 'cut', link: 'Ann-Cem' },
] as const;

export default definePlayground({
  system: dinnerChat,
  intro: 'Ann suggests pizza, Bob replies, and Cem only reads, each through their own server.',
  rows: [
    {
      id: 'eventual',
      label: 'Eventual',
      rule: 'Servers send messages directly, show them on arrival, and sort them.',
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
  meters: [
    { type: 'gauge', gauge: 'anomalies', label: 'kinds of anomaly', singular: 'kind of anomaly' },
    unanswered,
    { type: 'wait', label: 'average wait' },
  ],
  curves,
  steps: [
    {
      id: 'just-as-stale',
      guess: {
        facts:
          'Suppose Ann’s messages reach Cem so slowly that Bob’s reply arrives first. Cem keeps reading. A read is stale if it misses a saved message.',
        question: 'How many stale reads does “Causal” have, compared with “Eventual”?',
        options: ['None', 'Fewer', 'Just as many', 'More'],
        answer: 2,
      },
      rows: ['eventual', 'causal'],
      // While only this link is slow, a reply that comes first is the only anomaly of Bob's messages.
      meters: [
        { type: 'count', status: 'wrong', clients: 'Bob', label: 'replies first', singular: 'reply first' },
        stale,
      ],
      controls: [{ type: 'slider', slider: 'ann-cem' }],
      curve: { slider: 'ann-cem', unit: 'per 100 replies or reads, in the long run' },
      text: 'Slow the link down, until Bob’s reply overtakes Ann’s message.',
      hint: 'Bob’s reply reaches Cem 190 ms after Ann wrote. Make her message slower than that.',
      range: { slider: 'ann-cem', min: 210 },
      needs: [
        { row: 'eventual', tag: 'early' },
        { row: 'causal', tag: 'stale' },
      ],
      solution: [{ type: 'set', slider: 'ann-cem', value: 210 }],
      conclusion:
        '“Causal” never shows a reply first, because it holds the reply back. Here it has just as many stale reads as “Eventual”. A model forbids some anomalies, and promises nothing about the others.',
    },
    {
      id: 'stale-or-silent',
      guess: {
        facts:
          'Now take the two strongest models. A partition cuts Cem’s server off from both others. Ann and Bob keep writing, and Cem only reads.',
        question: 'In which chat does Cem still get answers?',
        options: ['In neither', 'In Sequential', 'In both'],
        answer: 1,
      },
      rows: ['sequential', 'linearizable'],
      meters: [
        stale,
        { ...unanswered, clients: 'Cem', label: 'reads unanswered', singular: 'read unanswered' },
      ],
      controls: [
        { type: 'fault', label: 'Cut Cem off', repairLabel: 'Heal the partition', changes: partition },
      ],
      text: 'Cut Cem off, and watch his reads.',
      hint: 'Leave Cem cut off, until one of his reads has waited for 700 ms.',
      needs: [
        { row: 'linearizable', node: 'Cem-user', tag: 'unknown' },
        { row: 'sequential', tag: 'stale' },
      ],
      solution: partition,
      conclusion:
        '“Sequential” answers from Cem’s own copy, however old it gets. Only a write of his would wait. “Linearizable” has no stale read. Its price is that Cem gets no answer while he is cut off.',
    },
    {
      id: 'stronger-but-later',
      rows: ['eventual', 'sequential', 'linearizable'],
      meters: [stale],
      controls: [{ type: 'slider', slider: 'bob-cem' }],
      text: 'Make Cem miss a saved message in “Sequential”, but not in “Eventual”.',
      hint: 'Set “Bob–Cem delay” to 120 ms. In “Sequential”, Ann’s messages reach Cem through Bob’s server.',
      conclusion: 'One order can be stale. Only “Linearizable” never is. “Eventual” just had a faster path.',
      needs: [
        { row: 'sequential', tag: 'stale' },
        { row: 'eventual', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'bob-cem', value: 120 }],
    },
  ],
});
