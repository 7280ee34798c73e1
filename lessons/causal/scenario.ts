/** Ann asks a question and Bob answers it, but Cem sees only the answer. */

import {
  delay,
  inFlight,
  invoke,
  lose,
  message,
  ms,
  registerHistory,
  run,
  second,
  type Variant,
} from '#/course/author';

export { default } from '#/protocols/ordered-broadcast/scenarios/causal';

export const QUESTION = 'Still used?';
export const ANSWER = 'Yes.';

const causalDelivery = { hold: 'causal' };

/** Ann's question takes 5 s to reach Cem, and Bob's answer takes 1 s. */
export const immediateDelivery: Variant = {};
export const causalOrder: Variant = { knobs: causalDelivery };
export const notDelayed: Variant = { knobs: { 'ann-to-cem': 1 } };

export const GREETING = 'Hi, all.';

/** Bob has read Ann's question, and writes about something else before he answers it. */
export const greeting: Variant = {
  knobs: causalDelivery,
  script: [{ at: 3 * second, command: invoke('Bob', 'post', GREETING) }],
};
export const greetingBeforeQuestion: Variant = {
  knobs: causalDelivery,
  script: [{ at: 500 * ms, command: invoke('Bob', 'post', GREETING) }],
};

const delayPost = (from: string, to: string) =>
  inFlight(delay(message(from, to, 'post'), 4 * second), 500 * ms);
export const questionToCemDelayed: Variant = { ...notDelayed, script: [delayPost('Ann', 'Cem')] };
export const questionToBobDelayed: Variant = { ...notDelayed, script: [delayPost('Ann', 'Bob')] };
export const answerDelayed: Variant = { ...notDelayed, script: [delayPost('Bob', 'Cem')] };

const loseQuestion = lose(message('Ann', 'Cem', 'post'), 500 * ms);
export const lostImmediate: Variant = { params: { resendUs: 0 }, script: [loseQuestion] };
export const lostCausal: Variant = { ...lostImmediate, ...causalOrder };

export const causalAndFast: Variant = { knobs: { ...causalDelivery, 'ann-to-cem': 1 } };

export const screenUpdate = (text: string) =>
  ({ type: 'persisted', node: 'Cem', key: 'screen', contains: text }) as const;
export const postDelivery = (text: string) =>
  ({ type: 'delivered', to: 'Cem', kind: 'post', contains: text }) as const;

export const questionFirst = run.inOrder(screenUpdate(QUESTION), screenUpdate(ANSWER));
export const answerFirst = run.inOrder(screenUpdate(ANSWER), screenUpdate(QUESTION));

/** The quiz show from the lesson on sequential consistency: two concurrent writes, seen in a different order on each screen. */
export const twoOrders = registerHistory('nobody', [
  ['Ann', 'write', 'Ann', 0, 10],
  ['Ben', 'write', 'Ben', 4, 14],
  ['Oslo', 'read', 'Ann', 18, 26],
  ['Lisbon', 'read', 'Ben', 20, 28],
  ['Oslo', 'read', 'Ben', 40, 48],
  ['Lisbon', 'read', 'Ann', 42, 50],
]);
