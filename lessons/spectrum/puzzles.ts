import { bothWays, cut, definePuzzles, invoke, ms, not, now, run, say } from '#/course/author';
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

const isReplyFirst = run.violates('causal');

export default definePuzzles(
  {
    kind: 'break',
    id: 'fresh-but-backwards',
    title: 'Make Cem read the chat backwards',
    rules:
      'Bob asks “Sushi?”. When Ann has his question, she can reply “OK.” Each server shows messages in the order in which they arrive. Cem reads only once, and must see both messages.',
    concept: 'A reply before its cause',
    hints: [
      'The question and the reply reach Cem on different links. What must have arrived before he reads?',
    ],
    scenario: chat,
    network: {
      holds: ['post'],
      untilUs: 0,
      actions: [{ ...annReplies, when: [now.stores('Ann', 'screen', 'Sushi?')] }, cemReads],
    },
    goals: [say('Cem reads “OK. Sushi?”', isReplyFirst, run.hasFacts({ staleReadText: null }))],
    explanations: [
      say(
        'Cem’s read wasn’t stale: he had every message. But the reply came before its question, which breaks causal consistency. Each stronger model includes that promise, so this chat is neither sequentially consistent nor linearizable.',
      ),
    ],
    deadEnds: [
      say(
        'Cem read too early: his server didn’t have both messages yet.',
        run.has({ type: 'invoked', node: 'Cem' }),
      ),
      say('“Sushi?” is now first in Cem’s chat, so the reply can only come after it.'),
    ],
    fix: { variant: causal },
  },
  {
    kind: 'defend',
    id: 'just-strong-enough',
    title: 'Choose a model for the chat',
    rules:
      'Cem must never read a reply without its question above it. The lab can delay any message. And while Bob’s server is cut off, Ann must still be able to start a chat with Cem.',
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
        success: 'Cem reads Ann’s “Pizza?”. It didn’t need Bob’s server.',
      },
    ],
    explanation:
      'It keeps a reply after its question, and a server can accept a message without asking another. It still allows stale reads and different orders. The stronger models prevent more, but some servers must wait during a cut.',
  },
);
