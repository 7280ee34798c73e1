/** A quiz show in two cities: two players press their buzzers, and each city has a screen of its own. */

import quizShow from '#/catalogue/ordered-broadcast/scenarios/quiz-show';
import { adapt, drawn, run, type World } from '#/course/author';

export default adapt(quizShow, {
  name: 'sequential',
  until: { type: 'delivered', kind: 'post', nth: 2 },
  results: {
    agreed: 'Both screens show {first} first.',
    'agreed, waited': 'Both screens show {first} first. {slow} waited {waited} ms.',
  },
});

export const nobody: World = {};
export const lisbon: World = { knobs: { order: 'by the last' } };
export const oslo: World = { knobs: { order: 'by the first' } };
export const nobodyNear: World = { knobs: { latency: 5 } };
export const nobodyLater: World = { knobs: { gap: 40 } };
export const lisbonLater: World = { knobs: { order: 'by the last', gap: 40 } };
export const lisbonNear: World = { knobs: { order: 'by the last', latency: 5 } };

const shows = (node: string, name: string) =>
  ({ type: 'persisted', node, key: 'screen', holding: name }) as const;

/** Whose name a screen shows first. */
export const first = (node: string, name: 'Ann' | 'Ben') =>
  run.inOrder(shows(node, name), shows(node, name === 'Ann' ? 'Ben' : 'Ann'));

/** Oslo’s screen is late, and catches up. */
export const late = drawn('nobody', [
  ['Ben', 'write', 'Ben', 0, 10],
  ['Lisbon', 'read', 'Ben', 14, 22],
  ['Oslo', 'read', 'nobody', 28, 36],
  ['Oslo', 'read', 'Ben', 44, 52],
]);

/** Each screen shows both names, in an order of its own. */
export const twoOrders = drawn('nobody', [
  ['Ann', 'write', 'Ann', 0, 10],
  ['Ben', 'write', 'Ben', 4, 14],
  ['Oslo', 'read', 'Ann', 18, 26],
  ['Lisbon', 'read', 'Ben', 20, 28],
  ['Oslo', 'read', 'Ben', 40, 48],
  ['Lisbon', 'read', 'Ann', 42, 50],
]);
