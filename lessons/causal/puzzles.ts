import { definePuzzles, goal, ms, not, now, run, say, second } from '#/course/author';
import { deleted, isDeleted, isDown, isMixedUp, sees } from './conditions';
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

export default definePuzzles(
  {
    kind: 'live',
    id: 'delete-the-table',
    title: 'Make Cem delete the table',
    situation:
      'Cem finds an old database table, and asks the team chat: “Delete it?” Ann sees the table too, and asks: “Still used?” Bob answers her: “Yes.”',
    rules: 'Nobody lies, and Cem does what the chat says. Make him delete the table.',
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
        text: 'Mixed up, but no deletion',
        status: 'violated',
      },
      { when: [isMixedUp], text: 'Mixed up, but not for Cem', status: 'violated' },
      { when: [sees('Cem', ANSWER)], text: 'The table is safe', status: 'ok' },
      { when: [not(isDeleted)], text: 'The table is safe', status: 'degraded' },
    ],
    explanations: [
      say(
        'Without Ann’s question, Cem read: “Delete it? Yes.” Ann’s chat is wrong too: “Yes.” came without Cem’s question.',
        run.inOrder(screenUpdate(PROPOSAL, 'Bob'), screenUpdate(ANSWER, 'Bob')),
        sees('Ann', ANSWER),
        not(run.inOrder(screenUpdate(PROPOSAL, 'Ann'), screenUpdate(ANSWER, 'Ann'))),
      ),
      say('Ann’s question hadn’t reached Cem, so he read: “Delete it? Yes.”'),
    ],
    misses: [
      say(
        'Almost: “Yes.” came first, but the question arrived before Cem could act. Make it later.',
        answerFirst,
      ),
      say(
        'Cem read “Still used?” before “Yes.”, so he knew what Bob meant. What if he hadn’t?',
        questionFirst,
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
      say('Cem acts only on a “Yes.”, and none came in time. Clear the way from Ann through Bob to Cem.'),
    ],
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
          { id: 'seen', label: 'Wait for what was seen', variant: causalOrder },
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
      },
    ],
    explanation:
      '“Yes.” says what Bob had seen. So Cem’s phone knows that a message is missing, and waits exactly as long as it must.',
  },
  {
    kind: 'break',
    id: 'hold-the-answer',
    title: 'Make two phones hold back “Yes.”',
    situation:
      'In a chat with Bob, Ann and Cem each write a question before seeing the other’s. A phone holds a message back until it has all that the author had seen.',
    rules:
      'Make Ann’s and Cem’s phones both hold back Bob’s “Yes.” He writes it one second after he sees “Still used?”',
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
