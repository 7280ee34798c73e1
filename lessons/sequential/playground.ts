import { definePlayground } from '#/course/author';
import { quizShow } from '#/protocols/ordered-broadcast/running/chats';
import curves from './curves.json' with { type: 'json' };

const swapped = {
  type: 'count',
  status: 'wrong',
  label: 'buzzes swapped',
  singular: 'buzz swapped',
} as const;
const wait = { type: 'wait', label: 'Ann’s wait', clients: 'Ann' } as const;
const unanswered = {
  type: 'count',
  status: 'unknown',
  clients: 'Ann',
  label: 'own buzzes overdue',
  singular: 'own buzz overdue',
} as const;

export default definePlayground({
  system: quizShow,
  intro: 'Ann in Oslo and Ben in Lisbon buzz in a quiz, and each city’s screen lists the buzzes.',
  rows: [
    {
      id: 'arrival',
      label: 'On arrival',
      rule: 'Each screen shows a buzz as soon as it has it.',
      params: { order: 'arrival' },
    },
    {
      id: 'numbers',
      label: 'Sequencer only',
      rule: 'Lisbon numbers all buzzes, but Oslo doesn’t wait for a missing number.',
      params: { order: 'first is sequencer', holdsBack: false },
    },
    {
      id: 'wait',
      label: 'Sequencer + hold-back',
      rule: 'Lisbon numbers all buzzes, and Oslo waits for a missing number.',
      params: { order: 'first is sequencer' },
    },
  ],
  sliders: ['delay', 'loss'],
  meters: [swapped, { ...wait, label: 'Ann’s wait, if answered' }, unanswered],
  curves,
  steps: [
    {
      id: 'how-often-two-winners',
      guess: {
        facts:
          'For each question, Ann buzzes 90 ms before Ben. No message gets lost, but suppose that each takes 120 ms between the cities.',
        question: 'How many questions get two winners in “On arrival”?',
        options: ['None', 'A quarter', 'Half', 'All'],
        answer: 3,
      },
      rows: ['arrival', 'wait'],
      // Ben buzzes once per question, and his buzz is blamed exactly if Lisbon shows it before Ann's.
      meters: [
        {
          ...swapped,
          clients: 'Ben',
          label: 'questions with two winners',
          singular: 'question with two winners',
        },
        wait,
      ],
      controls: [{ type: 'slider', slider: 'delay' }],
      curve: { slider: 'delay', unit: 'per 100 questions, in the long run' },
      text: 'Slow the link down to 120 ms, and compare the screens.',
      hint: 'Ann’s buzz still reaches Lisbon before Ben buzzes. Set “Link delay” to 120 ms.',
      range: { slider: 'delay', min: 120 },
      needs: [
        { row: 'arrival', node: 'Lisbon-user', tag: 'swapped' },
        { row: 'wait', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'delay', value: 120 }],
      conclusion:
        'Once the delay is over Ann’s lead of 90 ms, every question has two winners. With the sequencer, none has. Its price is that Ann waits for a round trip to Lisbon.',
    },
    {
      id: 'wait-for-another-buzz',
      guess: {
        facts:
          'Now the link loses some messages, which are sent again later. One of Ann’s buzzes is lucky: it reaches Lisbon, and its number comes straight back.',
        question: 'In which design can that buzz still appear late on her screen?',
        options: ['In neither', 'Only with hold-back', 'In both'],
        answer: 1,
      },
      rows: ['numbers', 'wait'],
      meters: [
        swapped,
        { type: 'gauge', gauge: 'holds', label: 'buzzes held back', singular: 'buzz held back' },
      ],
      controls: [{ type: 'slider', slider: 'loss' }],
      text: 'Lose 30 % of the messages, and watch Oslo’s screen.',
      hint: 'Set “Messages lost” to about 30 %, and wait. One buzz must get lost, and Ann’s next must get through.',
      needs: [
        { row: 'wait', tag: 'held at home' },
        { row: 'numbers', tag: 'swapped', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'loss', value: 30 }],
      conclusion:
        'The price of one order is that a missing number holds up every later buzz, even Ann’s own. “Sequencer only” showed her buzz sooner, but in the wrong order.',
    },
    {
      id: 'three-questions-late',
      rows: ['arrival', 'wait'],
      meters: [swapped, unanswered],
      controls: [{ type: 'links' }],
      text: 'Is one order a fair order? With the sequencer, make both screens show a buzz of Ann’s after three that Ben pressed later.',
      hint: 'Cut the link until Oslo shows “4 waiting”, and then heal it.',
      needs: [{ row: 'wait', tag: 'overtaken' }],
      misses: [
        {
          row: 'wait',
          tag: 'unknown',
          text: 'Ann is still waiting, while Ben keeps buzzing. Her buzz must reach Lisbon too.',
        },
      ],
      solution: [{ type: 'cut', link: 'Oslo-Lisbon' }, 4, { type: 'heal', link: 'Oslo-Lisbon' }],
      conclusion:
        'Lisbon numbers buzzes as they reach it, so the order is unfair to Ann. But it is the same on both screens. In “On arrival”, the cut left each city with its own order.',
    },
  ],
});
