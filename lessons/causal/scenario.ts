/** Ann asks a question and Bob answers it, but Cem sees only the answer. */

import { invoke, lose, message, ms, run, type Variant } from '#/course/author';

export { default } from '#/protocols/ordered-broadcast/scenarios/causal';

export const PROPOSAL = 'Delete it?';
export const QUESTION = 'Still used?';
export const ANSWER = 'Yes.';

const causalDelivery = { hold: 'causal' };

/** Ann's question takes 5 s to reach Cem, and Bob's answer takes 1 s. */
export const immediateDelivery: Variant = {};
export const causalOrder: Variant = { knobs: causalDelivery };

export const GREETING = 'Hi, all.';
export const LUNCH = 'Lunch?';
export const WARNING = 'We use it.';

/** Bob writes each text at its time in ms. He sees Ann's question at 2,500 ms, and answers it at 3,500 ms. */
export const withBobsPosts = (times: Readonly<Record<string, number>>): Variant => ({
  knobs: causalDelivery,
  script: Object.entries(times).map(([text, atMs]) => ({
    at: atMs * ms,
    command: invoke('Bob', 'post', text),
  })),
});

export const lostQuestion: Variant = { script: [lose(message('Ann', 'Cem', 'post'), 500 * ms)] };

export const screenUpdate = (text: string, node = 'Cem') =>
  ({ type: 'persisted', node, key: 'screen', contains: text }) as const;
export const postDelivery = (text: string, to = 'Cem') =>
  ({ type: 'delivered', to, kind: 'post', contains: text }) as const;

export const questionFirst = run.inOrder(screenUpdate(QUESTION), screenUpdate(ANSWER));
export const answerFirst = run.inOrder(screenUpdate(ANSWER), screenUpdate(QUESTION));

export const withSlowQuestion = (delayS: number): Variant => ({
  knobs: { 'ann-to-cem': delayS, reply: 1.4 },
});
