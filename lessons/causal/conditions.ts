/** What the puzzles and the timeline ask about a run. */

import { keyMoment, not, now, run } from '#/course/author';
import { ANSWER, PROPOSAL, postDelivery, QUESTION, screenUpdate } from './scenario';

export const sees = (node: string, text: string) => now.stores(node, 'screen', text);
export const isDown = (node: string) => now.node(node, { status: 'crashed' });
export const isCausal = now.params({ order: 'causal' });
export const isMixedUp = run.violates('no reply comes first');
export const isDeleted = run.counts('acted', 1);

export const cemHeldAnswer = [
  isCausal,
  run.has(postDelivery(ANSWER)),
  not(run.inOrder(screenUpdate(QUESTION), postDelivery(ANSWER))),
];
export const bobHeldQuestion = [
  isCausal,
  run.has(postDelivery(QUESTION, 'Bob')),
  run.inOrder(screenUpdate(PROPOSAL, 'Ann'), screenUpdate(QUESTION, 'Ann')),
  not(run.inOrder(screenUpdate(PROPOSAL, 'Bob'), postDelivery(QUESTION, 'Bob'))),
];

export const deleted = {
  when: [isDeleted],
  text: 'Table deleted',
  status: 'violated',
  reaction: { person: 'Bob', mood: 'upset', says: 'We need that table!' },
} as const;

export const readsAnswerAlone = keyMoment(
  { after: screenUpdate(ANSWER) },
  'Cem reads “Delete it? Yes.” Ann’s question isn’t there.',
  sees('Cem', PROPOSAL),
  not(sees('Cem', QUESTION)),
);
export const waitsForQuestion = keyMoment(
  { after: postDelivery(ANSWER) },
  'A message from Ann is missing, so Cem’s phone holds “Yes.”',
  not(sees('Cem', ANSWER)),
  not(sees('Cem', QUESTION)),
);
