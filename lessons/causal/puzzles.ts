import {
  definePuzzles,
  goal,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  sayMissed,
  sayTiming,
  second,
} from '#/course/author';
import {
  deleted,
  isDeleted,
  isDown,
  isMixedUp,
  readsAnswerAlone,
  sees,
  waitsForQuestion,
} from './conditions';
import scenario, {
  ANSWER,
  answerFirst,
  causalOrder,
  lostQuestion,
  PROPOSAL,
  QUESTION,
  questionFirst,
  screenUpdate,
} from './scenario';
import timeline from './timeline';

const holdsAnswer = (node: string) => now.node(node, { state: { holdback: [{ text: ANSWER }] } });

const chat = { ...scenario, playbackUsPerSecond: 1100 * ms };
const equalLinks = { knobs: { 'ann-to-cem': 1 } };
const annGoesOffline = (atMs: number) => ['Bob', 'Cem'].map((node) => `cut Ann ${node} from ${atMs}ms`);
const keyMoments = [
  readsAnswerAlone,
  waitsForQuestion,
  keyMoment(
    { after: screenUpdate(QUESTION) },
    'This time, the question reaches Cem before the answer.',
    not(sees('Cem', ANSWER)),
  ),
];

export default definePuzzles(
  {
    kind: 'live',
    id: 'delete-the-table',
    title: 'Make Cem delete the table',
    situation:
      'In a group chat, Cem asks about a database table: “Delete it?” Ann asks: “Still used?” Bob answers Ann: “Yes.” Each message travels separately to each phone.',
    rules: 'Make Cem think that Bob agrees to delete the table.',
    concept: 'An answer before its question',
    hints: ['Read Cem’s chat, and leave out one message. Which one changes the meaning?'],
    scenario: { ...chat, stop: { atUs: 9 * second } },
    variant: equalLinks,
    healthy: 'On a normal day, Cem learns that the table is still used, and keeps it.',
    slider: 'ann-to-cem',
    timeline,
    settleUs: 16 * second,
    goal: [isDeleted],
    solution: ['slider 5'],
    outcomes: [
      deleted,
      {
        when: [isMixedUp, sees('Cem', ANSWER), not(questionFirst)],
        text: 'Wrong order, but the table is safe',
        status: 'violated',
      },
      { when: [isMixedUp], text: 'Wrong order, but not for Cem', status: 'violated' },
      { when: [sees('Cem', ANSWER)], text: 'The table is safe', status: 'ok' },
      { when: [not(isDeleted)], text: 'The table is safe', status: 'degraded' },
    ],
    explanations: [
      say(
        'Ann’s question to Cem was lost, but Bob’s answer took another path. So Cem read: “Delete it? Yes.”',
        run.has({ type: 'dropped', kind: 'post', from: 'Ann', to: 'Cem', message: 1 }),
      ),
      say('Bob’s answer took a faster path than Ann’s question. So Cem read: “Delete it? Yes.”'),
    ].map((reason) => ({ ...reason, keyMoment: readsAnswerAlone })),
    misses: [
      say(
        'The question reached Cem {gap} after “Yes.”, in time to stop him. He waits 1 s before he deletes.',
        answerFirst,
      ),
      say('“Still used?” reached Cem {gap} before “Yes.”, so he knew what Bob meant.', questionFirst),
      say(
        'Cem got “Still used?”, but no “Yes.” He deletes only if he gets the answer without the question.',
        sees('Cem', QUESTION),
        not(isDown('Cem')),
      ),
      say('Cem’s phone is down, so he can’t act on an answer. Restart it.', isDown('Cem')),
      say(
        'Ann’s phone is down, so she never asked, and Bob had nothing to answer.',
        not(sees('Ann', QUESTION)),
      ),
      say(
        'Bob’s phone is down, so he hasn’t answered. Cem acts only on a “Yes.”',
        isDown('Bob'),
        not(sees('Bob', ANSWER)),
      ),
      say(
        'Ann’s question didn’t reach Bob in time, so he hasn’t answered. Cem acts only on a “Yes.”',
        not(sees('Bob', ANSWER)),
      ),
      say(
        '“Yes.” came alone, but the run ended before Cem could act. Let it reach him sooner.',
        sees('Cem', ANSWER),
      ),
      say('You kept Bob’s answer from Cem too, and Cem acts only on a “Yes.”'),
    ],
    harderGoal: {
      id: 'ann-goes-offline',
      text: 'Do it again by taking Ann offline.',
      when: [isDeleted],
      system: {
        variant: { knobs: { 'ann-to-cem': 2.5 } },
        // Cem has decided before any message is sent again.
        settleUs: 0,
        timeline: {
          ...timeline,
          arrows: [
            { on: { type: 'sent', contains: QUESTION }, isDeciding: true },
            { on: { type: 'sent', contains: ANSWER, to: 'Cem' }, isDeciding: true },
          ],
        },
      },
      start: annGoesOffline(7000),
      prompt: 'Ann loses both links at once, but too late to matter. Drag the start of the cut.',
      hint: 'Her phone sends one copy of the question to each person. Who must get it, and who must not?',
      solution: annGoesOffline(3200),
      outcomes: [{ when: [not(isDeleted)], text: 'The table is safe', status: 'degraded' }],
      explanations: [
        {
          ...say(
            'Ann’s question reached Bob, but not Cem. A message to a group is several messages, and each can fail alone.',
          ),
          keyMoment: keyMoment(
            { after: screenUpdate(ANSWER) },
            'Bob has answered a question that Cem never got.',
            sees('Bob', QUESTION),
            not(sees('Cem', QUESTION)),
          ),
        },
      ],
      misses: [
        sayTiming(
          'Your cut stopped the question to Bob too, so he had nothing to answer.',
          not(sees('Bob', QUESTION)),
        ),
        sayMissed(
          { on: { type: 'sent', contains: QUESTION, to: 'Cem' }, name: 'the question to Cem' },
          '{miss}',
        ),
      ],
    },
  },
  {
    kind: 'defend',
    id: 'save-the-table',
    title: 'Save the table',
    situation:
      'Cem asks “Delete it?”, Ann asks “Still used?”, and Bob answers her: “Yes.” If Cem sees “Yes.” without Ann’s question, he deletes a table. A lost message is resent after 8 s.',
    rules: 'Keep the table safe, even if Ann’s question to Cem is slow or gets lost once.',
    concept: 'Causal consistency',
    hints: ['No fixed time is long enough. How could Cem’s phone know that a message is missing?'],
    scenario: { ...chat, stop: { atUs: 11 * second } },
    variant: equalLinks,
    timeline: { ...timeline, untilUs: 11 * second },
    choices: [
      {
        label: 'Your fix',
        options: [
          // The scenario's links already keep their order.
          { id: 'sender', label: 'Keep sender’s order', variant: {} },
          { id: 'seen', label: 'Wait for what Bob saw', variant: causalOrder },
          { id: 'pause', label: 'Wait 3 s to reply', variant: { knobs: { reply: 4 } } },
          { id: 'resend', label: 'Resend sooner', variant: { params: { resendUs: 1800 * ms } } },
        ],
      },
    ],
    outcomes: [deleted, { when: [questionFirst], text: 'Table safe', status: 'ok' }],
    trials: [
      {
        title: 'Question is slow',
        variant: { knobs: { 'ann-to-cem': 5 } },
        failures: [
          say(
            'Every copy of the question takes the same slow link, so “Yes.” overtakes them all.',
            isDeleted,
            now.params({ resendUs: 1800 * ms }),
          ),
          say(
            'Each sender’s messages are in order. But the question is Ann’s, and the answer is Bob’s.',
            isDeleted,
          ),
        ],
        success: 'The question took 5 s, and Cem saw “Yes.” only after it.',
        keyMoments,
      },
      {
        title: 'Question gets lost',
        variant: lostQuestion,
        failures: [
          say(
            'The question was resent after 8 s. However long Bob waits, a message can take longer.',
            isDeleted,
            now.params({ replyUs: 4 * second }),
          ),
          say('None of Bob’s messages is missing, so Cem’s phone sees no reason to wait.', isDeleted),
        ],
        success: 'The question was sent again, and Cem saw “Yes.” only after it.',
        keyMoments,
      },
    ],
    explanation:
      '“Yes.” says what Bob had seen. So Cem’s phone knows that a message is missing, and waits exactly as long as it must. That is causal consistency.',
  },
  {
    kind: 'break',
    id: 'hold-the-answer',
    title: 'Make two phones hold back “Yes.”',
    situation:
      'In a chat with Bob, Ann and Cem each write a question before seeing the other’s. A phone holds a message back until it has all that the author had seen.',
    rules:
      'Bob answers 1 s after he sees Ann’s question. Make Ann’s and Cem’s phones both hold back his answer.',
    concept: 'Causal dependencies',
    hints: [
      'Ann already has her own question. What else could Bob have seen that she hasn’t?',
      'Let Bob see both questions before he answers.',
    ],
    scenario,
    variant: { ...causalOrder, params: { resendUs: 0 } },
    network: { holds: ['post'], untilUs: 3 * second, opening: ['wait', 'wait'] },
    goals: [
      goal('Ann’s phone holds it', 'Ann’s phone isn’t holding “Yes.”', holdsAnswer('Ann')),
      goal('Cem’s phone holds it', 'Cem’s phone isn’t holding “Yes.”', holdsAnswer('Cem')),
    ],
    outcomes: [
      {
        when: [holdsAnswer('Ann'), holdsAnswer('Cem')],
        decidedBy: [{ type: 'delivered', kind: 'post', from: 'Bob' }],
        text: 'Two phones hold “Yes.” back',
        status: 'degraded',
        reaction: { person: 'Ann', mood: 'waiting', says: 'Why no answer?' },
      },
      {
        when: [holdsAnswer('Ann')],
        text: 'Only Ann’s phone holds “Yes.”',
        status: 'degraded',
        reaction: { person: 'Ann', mood: 'waiting', says: 'Why no answer?' },
      },
      {
        when: [holdsAnswer('Cem')],
        text: 'Only Cem’s phone holds “Yes.”',
        status: 'degraded',
        reaction: { person: 'Cem', mood: 'waiting', says: 'I see no answer yet.' },
      },
      {
        when: [sees('Ann', ANSWER), sees('Cem', ANSWER)],
        decidedBy: [{ type: 'delivered', kind: 'post', from: 'Bob' }],
        text: 'Both see the question first, then “Yes.”',
        status: 'ok',
        reaction: { person: 'Cem', mood: 'pleased', says: 'Now I understand.' },
      },
      {
        when: [not(sees('Bob', ANSWER))],
        text: 'Bob hasn’t written “Yes.”',
        status: 'degraded',
        reaction: { person: 'Ann', mood: 'waiting', says: 'Why no answer?' },
      },
      {
        when: [sees('Bob', ANSWER)],
        text: '“Yes.” didn’t reach both phones',
        status: 'degraded',
        reaction: { person: 'Bob', mood: 'waiting', says: 'Did you get it?' },
      },
    ],
    explanations: [
      say(
        'Cem’s phone waits for “Still used?”, and that saves the table. Ann’s phone waits for “Delete it?”, which Bob wasn’t answering. The app can’t know what Bob meant, so everything that he had seen counts as a cause.',
      ),
    ],
    deadEnds: [
      say('Ann has both questions now, so her phone has nothing to wait for.', sees('Ann', PROPOSAL)),
      say('Cem has both questions now, so his phone has nothing to wait for.', sees('Cem', QUESTION)),
      say('Bob had seen only Ann’s question when he answered, and Ann’s phone already shows that.'),
    ],
  },
);
