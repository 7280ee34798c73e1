import { definePuzzles, goal, not, now, say, second } from '#/course/author';
import scenario, { ANSWER, causalOrder, QUESTION } from './scenario';

const holdsAnswer = (node: string) => now.node(node, { state: { holdback: [{ text: ANSWER }] } });

export default definePuzzles({
  kind: 'break',
  id: 'hold-the-answer',
  title: 'Make two phones hold back “Yes.”',
  rules:
    'Ann, Bob and Cem share a chat. A phone holds a message back until it has all that the author had seen. Bob writes “Yes.” one second after he sees Ann’s “Still used?”. Make both other phones hold it back. You decide when each message arrives.',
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
      text: 'Two phones hide “Yes.”: a question is late',
      status: 'degraded',
      reaction: { person: 'Ann', mood: 'waiting', says: 'Why doesn’t Bob answer me?' },
    },
    {
      when: [holdsAnswer('Ann')],
      text: 'Only Ann’s phone holds “Yes.”',
      status: 'degraded',
      reaction: { person: 'Ann', mood: 'waiting', says: 'Why doesn’t Bob answer me?' },
    },
    {
      when: [holdsAnswer('Cem')],
      text: 'Only Cem’s phone holds “Yes.”',
      status: 'degraded',
      reaction: { person: 'Cem', mood: 'waiting', says: 'I see no answer yet.' },
    },
    {
      when: [now.stores('Ann', 'screen', ANSWER), now.stores('Cem', 'screen', ANSWER)],
      decidedBy: [{ type: 'delivered', kind: 'post', from: 'Bob' }],
      text: 'Both see the question first, then “Yes.”',
      status: 'ok',
      reaction: { person: 'Cem', mood: 'pleased', says: 'Now I know what Bob means.' },
    },
    {
      when: [not(now.stores('Bob', 'screen', ANSWER))],
      text: 'Bob hasn’t written “Yes.”',
      status: 'degraded',
      reaction: { person: 'Ann', mood: 'waiting', says: 'Why doesn’t Bob answer me?' },
    },
    {
      when: [now.stores('Bob', 'screen', ANSWER)],
      text: '“Yes.” didn’t reach both phones',
      status: 'degraded',
      reaction: { person: 'Bob', mood: 'waiting', says: 'Did you both get my answer?' },
    },
  ],
  explanations: [
    say(
      'Cem’s phone waits for “Still used?”, and that saves the table. Ann’s phone waits for “Delete it?”, which Bob wasn’t answering. The app can’t know what Bob meant, so everything that he had seen counts as a cause.',
    ),
  ],
  deadEnds: [
    say(
      'Ann has both questions now, so her phone has nothing to wait for.',
      now.stores('Ann', 'screen', 'Delete it?'),
    ),
    say(
      'Cem has both questions now, so his phone has nothing to wait for.',
      now.stores('Cem', 'screen', QUESTION),
    ),
    say('Bob had seen only Ann’s question when he answered, and Ann’s phone already shows that.'),
  ],
});
