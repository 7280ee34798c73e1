import { definePlayground } from '#/course/author';
import { payments } from '#/protocols/generals/running/payments';

const split = {
  type: 'gauge',
  gauge: 'split',
  label: 'split decisions',
  singular: 'split decision',
} as const;
const refused = {
  type: 'gauge',
  gauge: 'refused',
  label: 'honest orders refused',
  singular: 'honest order refused',
} as const;
const overruled = {
  type: 'gauge',
  gauge: 'overruled',
  label: 'times C was outvoted',
  singular: 'time C was outvoted',
} as const;
const letALie = { type: 'set', slider: 'liar', value: 1 } as const;
const whileALies = { slider: 'liar', min: 1, max: 1 };

export default definePlayground({
  system: payments,
  intro: 'Server A tells the other servers whether to pay, and they report to each other what A said.',
  rows: [
    {
      id: 'three',
      label: 'Three servers',
      rule: 'In a tie, a server obeys A. A missing version counts as “don’t”.',
      params: {},
    },
    {
      id: 'cautious',
      label: 'Three, cautious',
      rule: 'In a tie, a server doesn’t pay. A missing version counts as “don’t”.',
      params: { tieBreak: 'don’t pay' },
    },
    {
      id: 'four',
      label: 'Four servers',
      rule: 'A server follows the majority of its three versions. A missing version counts as “don’t”.',
      params: { hasFourthServer: true },
    },
    {
      id: 'signed',
      label: 'Three, signed',
      rule: 'A server pays if it has A’s signed “pay”, and no signed “don’t”.',
      params: { signed: true },
    },
  ],
  sliders: ['liar', 'delay'],
  meters: [split, refused],
  steps: [
    {
      id: 'outvote-every-lie',
      guess: {
        facts:
          'In every order, A tells C the opposite of what it tells the others. The others report honestly, and every message is on time.',
        question: 'In “Four servers”, when does C do what A told it?',
        options: ['Always', 'Never', 'If told “don’t”'],
        answer: 1,
      },
      rows: ['three', 'four'],
      meters: [split, overruled],
      controls: [{ type: 'slider', slider: 'liar' }],
      text: 'Make A the liar, and watch C.',
      hint: 'Set “Lying server” to A, and wait for three orders.',
      range: whileALies,
      needs: [
        { row: 'three', tag: 'split' },
        { row: 'four', tag: 'overruled', isSameRequest: true },
      ],
      count: 3,
      solution: [letALie],
      conclusion:
        'Each of A’s lies splits “Three servers”. With four, C never follows the lie, because the reports of B and D outvote it. So the honest servers agree on every order.',
    },
    {
      id: 'miss-the-deadline',
      guess: {
        facts:
          'Server A still tells C the opposite of what it tells the others. Its orders arrive on time, but all reports now miss their deadline.',
        question: 'In which design do the honest servers disagree?',
        options: ['Four servers', 'Three, signed', 'Both', 'Neither'],
        answer: 1,
      },
      rows: ['four', 'signed'],
      controls: [
        { type: 'slider', slider: 'liar' },
        { type: 'slider', slider: 'delay' },
      ],
      text: 'Make A the liar, and make the reports late.',
      hint: 'Set “Lying server” to A, and the delay to 95 ms or more.',
      range: whileALies,
      needs: [
        { row: 'signed', tag: 'split' },
        { row: 'four', tag: 'right', isSameRequest: true },
      ],
      count: 2,
      misses: [
        {
          row: 'signed',
          tag: 'overruled',
          text: 'The reports are on time, so the signatures expose A’s lie. Now delay them past their deadline.',
        },
      ],
      solution: [letALie, { type: 'set', slider: 'delay', value: 95 }],
      followUp: {
        text: '“Four servers” agree here, but do they ever pay? Let nobody lie, and keep the reports late.',
        hint: 'Set “Lying server” to none, and leave the delay at 95 ms or more.',
        range: { slider: 'liar', max: 0 },
        needs: [{ row: 'four', tag: 'refused' }],
        misses: [{ row: 'four', tag: 'paid', text: 'The reports are on time again. Make them late.' }],
        solution: [{ type: 'set', slider: 'liar', value: 0 }],
      },
      conclusion:
        'With all reports late, a lying A splits “Three, signed”. “Four servers” never pay, because two missing reports outvote even an honest A. If only some reports are late, “Four servers” can split too.',
    },
    {
      id: 'split-without-a-liar',
      rows: ['three', 'four'],
      controls: [{ type: 'links' }],
      text: 'Nobody lies. Cut as few links as you can, so that “Four servers” go wrong.',
      hint: 'Silence counts as “don’t”. Cut the links A–C and B–C, and wait for an order to pay.',
      needs: [{ row: 'four', tag: 'wrong' }],
      misses: [
        {
          row: 'four',
          tag: 'paid-anyway',
          text: '“Four servers” outvote one missing version. What about two?',
        },
      ],
      solution: [
        { type: 'cut', link: 'A-C' },
        { type: 'cut', link: 'B-C' },
      ],
      followUp: {
        text: 'Now choose the cuts so that “Four servers” all pay, while “Three servers” split.',
        hint: 'Leave only the link between A and C cut, and wait for two orders to pay.',
        needs: [
          { row: 'three', tag: 'split' },
          { row: 'four', tag: 'paid', isSameRequest: true },
        ],
        count: 2,
        misses: [
          {
            row: 'three',
            tag: 'paid-anyway',
            text: 'A report is missing, but B and C still get A’s order, and obey it. Heal this link, and cut another.',
          },
        ],
        solution: [{ type: 'heal', link: 'B-C' }],
      },
      conclusion:
        'A lost “pay” counts as “don’t”, just like a lie. Two cut links can break “Four servers”. One can split “Three servers”, while “Four servers” all pay, because two good versions outvote a bad one.',
    },
  ],
});
