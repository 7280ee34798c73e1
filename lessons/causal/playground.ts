import { definePlayground } from '#/course/author';
import { teamChat } from '#/protocols/ordered-broadcast/running/chats';
import curves from './curves.json' with { type: 'json' };

const early = {
  type: 'count',
  status: 'wrong',
  label: 'messages too early',
  singular: 'message too early',
} as const;
const held = { type: 'gauge', gauge: 'held', label: 'held back now' } as const;
const unanswered = {
  type: 'count',
  status: 'unknown',
  label: 'own messages overdue',
  singular: 'own message overdue',
} as const;
const cut = [{ type: 'cut', link: 'Ann-Cem' }] as const;

export default definePlayground({
  system: teamChat,
  intro: 'In a group chat, Cem and Ann keep asking about database tables, and Bob answers Ann.',
  rows: [
    {
      id: 'arrival',
      label: 'On arrival',
      rule: 'A phone shows a message as soon as it has it. Phones forward nothing.',
      params: { order: 'arrival' },
    },
    {
      id: 'causal',
      label: 'Causal order',
      rule: 'A phone shows a message after all that its writer had seen. Phones forward nothing.',
      params: { order: 'causal' },
    },
    {
      id: 'sequencer',
      label: 'Sequencer',
      rule: 'Bob’s phone orders and forwards all messages, so the Ann–Cem link is unused.',
      params: { order: 'first is sequencer' },
    },
  ],
  sliders: ['ann-cem', 'loss'],
  meters: [
    early,
    { type: 'gauge', gauge: 'holds', label: 'times held back', singular: 'time held back' },
    { type: 'wait', label: 'until Ann sees her own', clients: 'Ann' },
  ],
  curves,
  steps: [
    {
      id: 'overtaken-from-where',
      guess: {
        facts:
          'Bob answers 1.4 s after Ann asks. Each message takes 0.5 s, but you can slow down the link between Ann and Cem.',
        question: 'At what delay does “On arrival” show Cem the answer first?',
        options: ['Over 0.5 s', 'Over 1.4 s', 'Over 1.9 s', 'Over 2.4 s'],
        answer: 2,
      },
      rows: ['arrival', 'causal'],
      meters: [{ ...early, clients: 'Bob', label: 'answers too early', singular: 'answer too early' }],
      controls: [{ type: 'slider', slider: 'ann-cem' }],
      curve: { slider: 'ann-cem', unit: 'per 100 answers, in the long run' },
      text: 'Slow the link down, until Bob’s answer overtakes Ann’s question.',
      hint: 'Bob’s answer reaches Cem 1.9 s after Ann asked. Make her question slower than that, and wait for it.',
      range: { slider: 'ann-cem', min: 2000 },
      needs: [
        { row: 'arrival', tag: 'early' },
        { row: 'causal', tag: 'held', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'ann-cem', value: 2000 }],
      conclusion:
        'A faster link only hides the bug. Over 1.9 s, every answer overtakes its question. “Causal order” shows none too early, because Cem’s phone holds the answer back.',
    },
    {
      id: 'pile-up',
      guess: {
        facts:
          'Now the link between Ann and Cem is cut. Bob still gets all their messages, and all of his messages reach them both.',
        question: 'In “Causal order”, whose phone stops showing Bob’s answers?',
        options: ['Nobody’s', 'Only Cem’s', 'Ann’s and Cem’s'],
        answer: 2,
      },
      rows: ['arrival', 'causal'],
      meters: [early, held],
      controls: [{ type: 'fault', label: 'Cut Ann–Cem', repairLabel: 'Heal the link', changes: cut }],
      text: 'Cut the link, and watch Bob’s answers arrive.',
      hint: 'Leave the link cut, until Bob has answered twice.',
      needs: [{ row: 'causal', tag: 'piled up' }],
      solution: cut,
      conclusion:
        'Ann and Cem each miss messages that Bob has seen. The price of causal order is that all his later answers wait for those. Phones that forwarded messages would get around this cut.',
    },
    {
      id: 'both-others-fail',
      rows: ['causal', 'sequencer'],
      meters: [unanswered, held],
      controls: [{ type: 'links' }],
      text: 'A sequencer keeps causes first too. Keep a writer from seeing their own message in “Sequencer”, but not in “Causal order”.',
      hint: 'Cut the link between Ann and Bob, and wait for her next message. Bob’s phone is the sequencer.',
      needs: [
        { row: 'sequencer', tag: 'unknown' },
        { row: 'causal', tag: 'unsynced', isSameRequest: true },
      ],
      misses: [
        {
          row: 'sequencer',
          node: 'Ann-user',
          tag: 'right',
          text: 'In “Sequencer”, Ann’s messages still reach everybody, because Bob’s phone forwards them. Keep a link to Bob cut.',
        },
      ],
      solution: [{ type: 'cut', link: 'Ann-Bob' }],
      conclusion:
        'In “Sequencer”, that writer waits, because each message needs its number from Bob. In “Causal order”, only readers wait: all causes of your own message are already on your screen.',
    },
  ],
});
