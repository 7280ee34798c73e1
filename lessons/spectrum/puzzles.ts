import { anyOf, bothWays, cut, definePuzzles, goal, invoke, ms, not, now, run, say } from '#/course/author';
import scenario, { causal, fastLink, withModel } from './scenario';

const question = { id: 'bob-writes', at: 0, node: 'Bob', op: { f: 'append', value: 'Sushi?' } };
const annReplies = {
  id: 'ann-replies',
  label: 'Let Ann reply',
  commands: [invoke('Ann', 'get'), invoke('Ann', 'append', 'OK.')],
};
const cemReads = { id: 'cem-reads', label: 'Let Cem read', commands: [invoke('Cem', 'get')] };

/** Cem reads on request here, so the knob for the time of his read has to go. */
const chat = {
  ...scenario,
  workload: [question],
  script: [],
  params: { resendUs: 0 },
  knobs: scenario.knobs.filter(({ id }) => id !== 'cem-looks'),
};

const goesFor = (plans: Record<string, string | null>) => run.hasFacts({ plans });
const isReplyFirst = run.violates('causal');

export default definePuzzles(
  {
    kind: 'defend',
    id: 'just-strong-enough',
    title: 'Choose a model for the chat',
    rules:
      'Ann, Bob and Cem chat, each on their own server. Cem must never see a reply before its question, even if we delay messages. While Bob’s server is cut off, Ann must still reach Cem. Choose how messages are ordered.',
    concept: 'Causal consistency',
    hints: [
      'Three designs keep a reply after its question. Which of them need Bob’s server for every message?',
    ],
    scenario: { ...chat, stop: { atUs: 180 * ms } },
    choices: [
      {
        label: 'How are messages ordered?',
        options: [
          { id: 'linearizable', label: 'Bob’s server keeps the only copy', variant: withModel('one copy') },
          {
            id: 'sequential',
            label: 'Bob’s server numbers every message',
            variant: withModel('first is sequencer'),
          },
          { id: 'causal', label: 'Each waits for what its author saw', variant: causal },
          { id: 'none', label: 'Each is shown as soon as it arrives', variant: withModel('arrival') },
        ],
      },
    ],
    trials: [
      {
        title: 'The lab attacks',
        network: {
          holds: ['post', 'request', 'saved', 'read', 'readReply'],
          untilUs: 0,
          actions: [annReplies, cemReads],
        },
        failures: [
          say('Cem read “OK.” without “Sushi?”. Nothing made the reply wait for its question.', isReplyFirst),
        ],
        outcomes: [
          {
            when: [isReplyFirst],
            decidedBy: [{ type: 'delivered', kind: 'post', from: 'Ann', to: 'Cem' }],
            text: 'The reply overtook its question',
            status: 'violated',
            reaction: { person: 'Cem', mood: 'annoyed', says: '“OK” to what?' },
          },
          { when: [not(isReplyFirst)], text: 'No reply came before its question', status: 'ok' },
        ],
        success:
          'The lab tried every order and loss of the messages for one question, one reply and Cem’s read.',
      },
      {
        title: 'Bob is cut off',
        variant: {
          workload: [
            { id: 'ann-writes', at: 20 * ms, node: 'Ann', op: { f: 'append', value: 'Pizza?' } },
            { id: 'cem-looks', at: 110 * ms, node: 'Cem', op: { f: 'get' } },
          ],
          knobs: fastLink,
          params: { resendUs: 1000 * ms },
          script: [{ at: 0, command: cut([...bothWays('Bob', 'Ann'), ...bothWays('Bob', 'Cem')]) }],
        },
        failures: [
          say(
            'Cem didn’t get Ann’s “Pizza?”, although their link works. In this design, every message must go through Bob’s server.',
            not(run.returns('cem-looks', 'Pizza?')),
          ),
        ],
        outcomes: [
          {
            when: [run.returns('cem-looks', 'Pizza?')],
            text: 'Bob is cut off, and the chat goes on',
            status: 'ok',
            reaction: { person: 'Cem', mood: 'pleased', says: 'Pizza? Good idea!' },
          },
          {
            when: [not(run.returns('cem-looks', 'Pizza?'))],
            text: 'Without Bob’s server, Ann can’t write',
            status: 'degraded',
            reaction: { person: 'Ann', mood: 'annoyed', says: 'But my link to Cem works!' },
          },
        ],
        success: 'Cem reads Ann’s “Pizza?”. It didn’t need Bob’s server.',
      },
    ],
    explanation:
      'It keeps a reply after its question, and a server can accept a message without asking another. It still allows stale reads and different orders. The stronger models prevent more, but some servers must wait during a cut.',
  },
  {
    kind: 'break',
    id: 'split-the-dinner',
    replaces: ['fresh-but-backwards'],
    title: 'Split them up, with no anomaly',
    rules:
      'Three friends plan dinner in a <Term>linearizable</Term> chat: Bob’s server has the only copy. Ann reads it, writes “OK.”, and goes for the last idea that she saw. Bob goes for the idea just above “OK.” Send them to different places. You deliver the messages, and let Bob read once.',
    concept: 'Read-then-write race',
    hints: ['Ann’s read is up to date, and so is her write. What can happen between the two?'],
    scenario: chat,
    variant: {
      ...withModel('one copy'),
      workload: [
        question,
        { at: 0, node: 'Cem', op: { f: 'append', value: 'Pizza?' } },
        { id: 'ann-reads', at: 0, node: 'Ann', op: { f: 'get' } },
      ],
      script: [{ when: { type: 'completed', op: 'ann-reads' }, command: invoke('Ann', 'append', 'OK.') }],
    },
    network: {
      holds: ['request', 'read'],
      untilUs: 0,
      actions: [{ id: 'bob-reads', label: 'Let Bob read', commands: [invoke('Bob', 'get')] }],
    },
    goals: [
      goal('Ann goes for sushi', 'Ann isn’t going for sushi', goesFor({ Ann: 'Sushi?' })),
      goal('Bob goes for pizza', 'Bob isn’t going for pizza', goesFor({ Bob: 'Pizza?' })),
    ],
    explanations: [
      say(
        '“Pizza?” came between Ann’s read and her “OK.” Linearizability makes each operation atomic, but not two together. Ann’s reply must name what it answers, or be saved only if the chat is unchanged since her read (compare-and-set).',
      ),
    ],
    deadEnds: [
      say(
        'Bob read before “OK.” was in the chat, so he goes nowhere.',
        run.has({ type: 'invoked', node: 'Bob' }, 2),
      ),
      say(
        '“OK.” is right below “Sushi?”, and nothing can come between them now.',
        now.stores('Bob', 'screen', 'OK.'),
      ),
      say('“Pizza?” is saved, and no read is ever stale here. Ann will see it, and go for pizza.'),
    ],
    outcomes: [
      {
        when: [goesFor({ Ann: 'Sushi?', Bob: 'Pizza?' }), run.satisfies('linearizable')],
        decidedBy: [{ type: 'delivered', kind: 'request', from: 'Cem' }],
        text: '“Pizza?” slipped in between: two restaurants',
        status: 'degraded',
        reaction: { person: 'Ann', mood: 'annoyed', says: 'I said OK to SUSHI!' },
      },
      {
        when: [anyOf(goesFor({ Ann: 'Sushi?', Bob: 'Sushi?' }), goesFor({ Ann: 'Pizza?', Bob: 'Pizza?' }))],
        text: 'Ann and Bob eat together',
        status: 'ok',
        reaction: { person: 'Ann', mood: 'pleased', says: 'Just what I said OK to.' },
      },
      {
        when: [goesFor({ Bob: null })],
        text: 'Bob hasn’t seen an “OK.”, so he waits',
        status: 'ok',
        reaction: { person: 'Bob', mood: 'waiting', says: 'No answer yet.' },
      },
    ],
  },
);
