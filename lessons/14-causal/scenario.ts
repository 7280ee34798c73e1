/** A question, an answer, and a colleague who sees only the answer. */

import oldTable from '#/catalogue/ordered-broadcast/scenarios/old-table';
import {
  adapt,
  delay,
  drawn,
  lose,
  message,
  ms,
  onItsWay,
  pause,
  run,
  second,
  type World,
} from '#/course/author';

export default adapt(oldTable, {
  name: 'causal',
  until: { type: 'delivered', kind: 'post', nth: 8 },
  results: {
    acted: '{reader} saw only “{answer}” and deleted a table in use.',
    'question late': '{reader} saw “{answer}” first. The question came just in time.',
    'in order': 'Everybody saw the question first. The table is safe.',
  },
});

export const QUESTION = 'Still used?';
export const ANSWER = 'Yes.';

const waits = { hold: 'causes first' };

/** Ann’s question takes 5 s to Cem, and Bob’s answer takes 0.1 s. */
export const atOnce: World = {};
export const held: World = { knobs: waits };
export const notDelayed: World = { knobs: { 'ann-to-cem': 0.1 } };

/** Ann answers her own question, so both messages take the same link. */
export const annSaysBoth: World = {
  workload: [
    { id: 'cem-asks', at: 200 * ms, node: 'Cem', op: { f: 'post', value: 'Delete it?' } },
    { id: 'ann-asks', at: second, node: 'Ann', op: { f: 'post', value: QUESTION } },
    { id: 'ann-answers', at: 3100 * ms, node: 'Ann', op: { f: 'post', value: ANSWER } },
  ],
  script: [{ at: 500 * ms, command: pause('Bob') }],
};

const twoSeconds = { 'ann-to-cem': 2 };
export const twoSecondsLate: World = { knobs: twoSeconds };
export const quickBob: World = { knobs: { ...twoSeconds, reply: 0.5 } };
export const lessQuickBob: World = { knobs: { ...twoSeconds, reply: 1 } };
export const quickBobHeld: World = { knobs: { ...twoSeconds, ...waits, reply: 0.5 } };

const delayed = (from: string, to: string) => onItsWay(delay(message(from, to, 'post'), 5_000_000), 50 * ms);
export const questionToCemDelayed: World = { ...notDelayed, script: [delayed('Ann', 'Cem')] };
export const questionToBobDelayed: World = { ...notDelayed, script: [delayed('Ann', 'Bob')] };
export const answerDelayed: World = { ...notDelayed, script: [delayed('Bob', 'Cem')] };

const lost = lose(message('Ann', 'Cem', 'post'), 50 * ms);
export const lostAndHeld: World = { ...held, script: [lost] };
export const lostAndAtOnce: World = { script: [lost] };

export const shown = (text: string) =>
  ({ type: 'persisted', node: 'Cem', key: 'screen', holding: text }) as const;
export const arrived = (text: string) =>
  ({ type: 'delivered', to: 'Cem', kind: 'post', holding: text }) as const;

export const questionFirst = run.inOrder(shown(QUESTION), shown(ANSWER));
export const answerFirst = run.inOrder(shown(ANSWER), shown(QUESTION));

/** The quiz show: two players who know nothing of one another, and two screens with an order each. */
export const twoOrders = drawn('nobody', [
  ['Ann', 'write', 'Ann', 0, 10],
  ['Ben', 'write', 'Ben', 4, 14],
  ['Oslo', 'read', 'Ann', 18, 26],
  ['Lisbon', 'read', 'Ben', 20, 28],
  ['Oslo', 'read', 'Ben', 40, 48],
  ['Lisbon', 'read', 'Ann', 42, 50],
]);
