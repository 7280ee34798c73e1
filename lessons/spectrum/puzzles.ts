import { anyOf, bothWays, cut, definePuzzles, goal, invoke, ms, not, now, run, say } from '#/course/author';
import { chooses, FRIENDS, type Friend, isReplyFirst, READS } from './conditions';
import { causal, chat, dinner, fastLink, question, withModel } from './scenario';
import timeline, { designTimeline } from './timeline';

const annReplies = {
  id: 'ann-replies',
  label: 'Let Ann reply',
  commands: [invoke('Ann', 'get'), invoke('Ann', 'append', 'OK.')],
};
const cemReads = { id: 'cem-reads', label: 'Let Cem read', commands: [invoke('Cem', 'get')] };

const hadRead = (node: Friend, text: string) =>
  run.inOrder({ type: 'persisted', node, key: 'screen', contains: text }, READS[node]);
const hasUnreadChat = not(...FRIENDS.map((node) => run.inOrder({ type: 'started', node }, READS[node])));
const annEatsAlone = chooses({ Ann: 'Sushi?', Bob: 'Pizza?', Cem: 'Pizza?' });

export default definePuzzles(
  {
    kind: 'live',
    id: 'eat-alone',
    title: 'Make Ann eat alone',
    situation:
      'Three friends chat, each through their own server. Ann suggests pizza, Bob suggests sushi, and Ann writes “OK.” Each reads the chat once, and eats the food just above “OK.”',
    rules: 'Make Ann eat sushi, while Bob and Cem eat pizza. Try two faults together.',
    concept: 'Anomalies',
    hints: [
      'Cem mustn’t see “Sushi?”. Bob wrote it, so in his chat “Pizza?” must come after it.',
      'Cut Bob’s link to Cem, and delay his link to Ann a little.',
    ],
    scenario: dinner,
    variant: { knobs: fastLink },
    healthy: 'On a normal day, all three eat sushi.',
    slider: 'bob-to-cem',
    timeline,
    // Each friend reads only once, so a later resend changes no choice.
    settleUs: 280 * ms,
    goal: [annEatsAlone],
    solution: ['delay Ann Bob 50ms', 'slider 150'],
    outcomes: [
      {
        when: [annEatsAlone],
        text: 'Ann eats alone',
        status: 'degraded',
        reaction: { person: 'Ann', mood: 'annoyed', says: 'Where are you?' },
      },
      {
        when: [chooses({ Ann: 'Sushi?', Bob: 'Sushi?', Cem: 'Sushi?' })],
        text: 'All three eat sushi',
        status: 'ok',
      },
      { when: [hasUnreadChat], text: 'A server is down', status: 'degraded' },
      { when: [chooses({ Ann: 'Pizza?' })], text: 'Ann eats pizza', status: 'degraded' },
      ...['Cem', 'Bob'].map(
        (name) =>
          ({ when: [chooses({ [name]: null })], text: `${name} stays home`, status: 'degraded' }) as const,
      ),
      ...['Cem', 'Bob'].map(
        (name) =>
          ({
            when: [chooses({ [name]: 'Pizza?' })],
            text: `Only ${name} eats pizza`,
            status: 'degraded',
          }) as const,
      ),
    ],
    explanations: [
      say(
        'Ann and Bob read the suggestions in different orders, and Cem got “OK.” before “Sushi?”.',
        isReplyFirst,
      ),
      say(
        'Ann read “Pizza? Sushi?”, but the others read “Sushi? Pizza?”. One copy could never show both orders.',
      ),
    ],
    misses: [
      say(
        'All three must read the chat, and a crashed server shows none. Delay a message instead.',
        hasUnreadChat,
      ),
      say(
        '“Sushi?” hadn’t reached her when she read. Let it arrive before that.',
        chooses({ Ann: 'Pizza?' }),
        not(hadRead('Ann', 'Sushi?')),
      ),
      say(
        'He saw no suggestion with an “OK.” below it. Let Ann’s messages reach him before he reads.',
        anyOf(chooses({ Cem: null }), chooses({ Bob: null })),
      ),
      ...(['Bob', 'Cem'] as const).map((name) =>
        say(
          `${name} can’t choose pizza, because “Pizza?” hadn’t reached him when he read.`,
          not(hadRead(name, 'Pizza?')),
        ),
      ),
      say(
        'Cem has “Pizza?” just above “OK.” Add a fault: what if it reached Bob just after his own suggestion?',
        chooses({ Ann: 'Sushi?', Cem: 'Pizza?' }),
      ),
      say(
        '“Pizza?” reached him after he wrote “Sushi?”. Add a fault: what if “Sushi?” reached Cem too late?',
        chooses({ Ann: 'Sushi?', Bob: 'Pizza?' }),
      ),
      say(
        'Each chat had “Sushi?” just above “OK.” What if it hadn’t reached Cem yet?',
        chooses({ Ann: 'Sushi?' }),
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'just-strong-enough',
    title: 'Choose a model for the chat',
    situation:
      'Ann, Bob and Cem chat, each on their own server. Bob’s server can keep the only copy, or number all messages. Or each server can show a message after its causes, or on arrival.',
    rules:
      'Cem must never see a reply before its question. And while Bob’s server is cut off, Ann must still reach Cem.',
    concept: 'Causal consistency',
    hints: [
      'Three designs keep a reply after its question. Which of them need Bob’s server for every message?',
    ],
    scenario: { ...chat, stop: { atUs: 180 * ms } },
    timeline: designTimeline,
    choices: [
      {
        label: 'Design',
        options: [
          { id: 'linearizable', label: 'One copy', variant: withModel('one copy') },
          {
            id: 'sequential',
            label: 'One sequencer',
            variant: withModel('first is sequencer'),
          },
          { id: 'causal', label: 'Wait for causes', variant: causal },
          { id: 'none', label: 'Show on arrival', variant: withModel('arrival') },
        ],
      },
    ],
    trials: [
      {
        title: 'Any delays',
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
            text: 'Reply first',
            status: 'violated',
            reaction: { person: 'Cem', mood: 'annoyed', says: '“OK” to what?' },
          },
          { when: [not(isReplyFirst)], text: 'Question first', status: 'ok' },
        ],
        success:
          'The test tried every order and loss of these messages. Cem never read the reply before its question.',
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
            text: 'Delivered',
            status: 'ok',
            reaction: { person: 'Cem', mood: 'pleased', says: 'Pizza? Good idea!' },
          },
          {
            when: [not(run.returns('cem-looks', 'Pizza?'))],
            text: 'Ann can’t write',
            status: 'degraded',
            reaction: { person: 'Ann', mood: 'annoyed', says: 'But Cem is online!' },
          },
        ],
        success:
          'Cem’s server decides by itself when to show a message, so Ann’s “Pizza?” doesn’t need Bob’s server.',
      },
    ],
    explanation:
      'Each server can wait for causes by itself. The two stronger designs rule out more, but need Bob’s server for every message.',
  },
  {
    kind: 'break',
    id: 'split-the-dinner',
    replaces: ['fresh-but-backwards'],
    title: 'Make them disagree, with no anomaly',
    situation:
      'Bob’s server has the only copy of a chat. Ann reads it, writes “OK.”, and chooses the last suggestion that she saw. Bob chooses the suggestion just above “OK.”',
    rules:
      'The chat is <Term>linearizable</Term>. Make Ann choose sushi and Bob pizza anyway. Bob reads only once.',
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
      goal('Ann chooses sushi', 'Ann hasn’t chosen sushi', chooses({ Ann: 'Sushi?' })),
      goal('Bob chooses pizza', 'Bob hasn’t chosen pizza', chooses({ Bob: 'Pizza?' })),
    ],
    explanations: [
      say(
        '“Pizza?” came between Ann’s read and her “OK.” Linearizability makes each operation atomic, but not two together. Ann’s reply must name what it answers, or be saved only if the chat is unchanged since her read (compare-and-set).',
      ),
    ],
    deadEnds: [
      say(
        'Bob read before “OK.” was in the chat, so he can’t choose.',
        run.has({ type: 'invoked', node: 'Bob' }, 2),
      ),
      say(
        '“OK.” is right below “Sushi?”, and nothing can come between them now.',
        now.stores('Bob', 'screen', 'OK.'),
      ),
      say('“Pizza?” is saved, and no read is ever stale here. Ann will see it, and choose pizza.'),
    ],
    outcomes: [
      {
        when: [chooses({ Ann: 'Sushi?', Bob: 'Pizza?' }), run.satisfies('linearizable')],
        decidedBy: [{ type: 'delivered', kind: 'request', from: 'Cem' }],
        text: '“Pizza?” came between Ann’s read and “OK.”',
        status: 'degraded',
        reaction: { person: 'Ann', mood: 'annoyed', says: 'I meant sushi!' },
      },
      {
        when: [anyOf(chooses({ Ann: 'Sushi?', Bob: 'Sushi?' }), chooses({ Ann: 'Pizza?', Bob: 'Pizza?' }))],
        text: 'Ann and Bob eat together',
        status: 'ok',
        reaction: { person: 'Ann', mood: 'pleased', says: 'We chose the same food.' },
      },
      {
        when: [chooses({ Bob: null })],
        text: 'Bob hasn’t seen an “OK.”, so he waits',
        status: 'ok',
        reaction: { person: 'Bob', mood: 'waiting', says: 'No answer yet.' },
      },
    ],
  },
);
