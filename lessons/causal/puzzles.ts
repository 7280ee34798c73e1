import { definePuzzles, now, say, second } from '#/course/author';
import scenario, { ANSWER, causalOrder, QUESTION } from './scenario';

const holdsAnswer = (node: string) => now.node(node, { state: { holdback: [{ text: ANSWER }] } });

export default definePuzzles({
  kind: 'break',
  id: 'hold-the-answer',
  title: 'Make two phones hold back “Yes.”',
  rules:
    'Bob writes “Yes.” one second after he sees Ann’s “Still used?”. A phone holds a received message back until it has all that the author had seen.',
  concept: 'Causal dependencies',
  hints: [
    'Ann already has her own question. What else could Bob have seen that she hasn’t?',
    'Let Bob see both questions before he answers.',
  ],
  scenario,
  variant: { ...causalOrder, params: { resendUs: 0 } },
  network: { holds: ['post'], untilUs: 3 * second, opening: ['wait', 'wait'] },
  goals: [say('Ann’s phone holds it', holdsAnswer('Ann')), say('Cem’s phone holds it', holdsAnswer('Cem'))],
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
