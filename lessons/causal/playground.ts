import { definePlayground } from '#/course/author';
import { teamChat } from '#/protocols/ordered-broadcast/running/chats';

export default definePlayground({
  system: teamChat,
  rows: [
    {
      id: 'arrival',
      label: 'On arrival',
      rule: 'A phone shows a message as soon as it has it.',
      params: { order: 'arrival' },
    },
    {
      id: 'causal',
      label: 'Causal',
      rule: 'A phone holds a message back until it has all that the writer had seen.',
      params: { order: 'causal' },
    },
    {
      id: 'sequencer',
      label: 'Sequencer',
      rule: 'Bob’s phone orders and forwards all messages. The Ann–Cem link is unused.',
      params: { order: 'first is sequencer' },
    },
  ],
  sliders: ['ann-cem', 'loss'],
  meters: [
    { type: 'count', status: 'wrong', label: 'too early' },
    { type: 'gauge', gauge: 'held', label: 'held back now' },
    { type: 'wait', label: 'wait for Ann', clients: 'Ann' },
  ],
  steps: [
    {
      id: 'pile-up',
      text: 'Make a phone in “Causal” hold back two messages.',
      hint: 'Cut the link between Ann and Cem. Bob still hears from both, and keeps writing.',
      conclusion: 'A message waits until the phone has all that its writer had seen.',
      needs: [{ row: 'causal', tag: 'piled up' }],
      solution: [{ type: 'cut', link: 'Ann-Cem' }],
    },
    {
      id: 'two-orders',
      text: 'Make two phones in “Causal” show messages in different orders.',
      hint: 'Set “Ann–Cem delay” to 1.5 s, so that Ann writes before she sees Cem’s message.',
      conclusion: 'Neither message caused the other, so both orders are fine.',
      needs: [
        { row: 'causal', tag: 'swapped' },
        { row: 'causal', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'ann-cem', value: 1500 }],
    },
    {
      id: 'both-others-fail',
      text: 'Make “Causal” hold a message back, and “Sequencer” give no answer.',
      hint: 'Cut the link between Ann and Bob. Bob is the sequencer, but Cem still sees Ann’s messages.',
      conclusion: 'In “Causal”, only readers wait. In “Sequencer”, writers wait too.',
      needs: [
        { row: 'causal', tag: 'held' },
        { row: 'sequencer', tag: 'unknown' },
      ],
      solution: [{ type: 'cut', link: 'Ann-Bob' }],
    },
  ],
});
