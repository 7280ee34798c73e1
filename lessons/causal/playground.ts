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
      rule: 'A phone first shows the messages that the author had already seen.',
      params: { order: 'causal' },
    },
    {
      id: 'sequencer',
      label: 'Sequencer',
      rule: 'Bob’s phone orders all messages and passes them on, so the Ann–Cem link is unused.',
      params: { order: 'first is sequencer' },
    },
  ],
  sliders: ['ann-cem', 'loss'],
  meters: [
    { type: 'wrong', label: 'too early' },
    { type: 'gauge', gauge: 'held', label: 'held back' },
    { type: 'wait', label: 'Ann’s wait', clients: 'Ann' },
  ],
  goals: [
    {
      id: 'two-orders',
      text: 'Make two phones in “Causal” show the same two messages in opposite orders.',
      hint: 'Raise the delay, until Ann writes before Cem’s message has reached her.',
      conclusion: 'They are concurrent: neither is a cause of the other, so both orders stay.',
      needs: [
        { row: 'causal', tag: 'swapped' },
        { row: 'causal', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'ann-cem', value: 1500 }],
    },
    {
      id: 'pile-up',
      text: 'Make one phone in “Causal” hold back two messages at once.',
      hint: 'Cut the link between Ann and Cem. Bob still hears from both, and keeps writing.',
      conclusion: 'They wait for a missing cause. “Sequencer” never uses the Ann–Cem link.',
      needs: [{ row: 'causal', tag: 'piled up' }],
      solution: [{ type: 'cut', link: 'Ann-Cem' }],
    },
    {
      id: 'both-others-fail',
      text: 'Make “On arrival” show a message too early, and “Sequencer” leave a writer without an answer.',
      hint: 'Cut Ann off from Bob, who is the sequencer. Cem still sees her messages.',
      conclusion: 'In “Causal”, a writer never waits. A reader waits for a missing cause instead.',
      needs: [
        { row: 'causal', tag: 'held' },
        { row: 'arrival', tag: 'early', isSameRequest: true },
        { row: 'sequencer', tag: 'unknown' },
      ],
      solution: [{ type: 'cut', link: 'Ann-Bob' }],
    },
  ],
});
