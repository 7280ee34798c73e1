/** What the puzzles and the timeline ask about a run. */

import { anyOf, keyMoment, now, run } from '#/course/author';

export const showsFirst = (city: string, player: string) =>
  anyOf(
    now.node(city, { durable: { screen: [{ text: player }] } }),
    now.node(city, { durable: { screen: [{ text: player }, {}] } }),
  );
export const agreeOn = (player: string) => [showsFirst('Oslo', player), showsFirst('Lisbon', player)];
export const listsBoth = [now.stores('Oslo', 'screen', 'Ben'), now.stores('Lisbon', 'screen', 'Ann')];
export const isEmpty = (city: string) => run.has({ type: 'persisted', node: city, key: 'screen' }, 0);
export const isDown = (city: string) => now.node(city, { status: 'crashed' });
const isHolding = now.node('Oslo', { state: { holdback: [{}] } });
export const wasHeldBack = anyOf(run.counts('released', 1), isHolding);
export const hasTwoWinners = run.counts('winners', 2);

export const twoWinners = {
  when: [hasTwoWinners],
  text: 'Two winners',
  status: 'violated',
  reaction: { person: 'Ann', mood: 'annoyed', says: 'We can’t both win!' },
} as const;
export const unfair = { person: 'Ann', mood: 'annoyed', says: 'But I buzzed first!' } as const;

export const pressIn = (node: string) => ({ type: 'invoked', node }) as const;
export const arrivalIn = (to: string) => ({ type: 'delivered', kind: 'post', to }) as const;
const firstNameIn = (node: string) => ({ type: 'persisted', node, key: 'screen' }) as const;
export const annPressesFirst = run.inOrder(pressIn('Oslo'), pressIn('Lisbon'));

export const screensDisagree = keyMoment(
  { after: { type: 'persisted', key: 'screen', nth: 2 } },
  'Each city gets its own buzz first, and puts it at the top.',
  showsFirst('Oslo', 'Ann'),
  showsFirst('Lisbon', 'Ben'),
);
export const holdsNumberTwo = keyMoment(
  { after: arrivalIn('Oslo') },
  'Number 2 is here, but Oslo keeps place 1 empty, and waits.',
  isHolding,
  isEmpty('Oslo'),
);
export const getsNumberOne = (player: string) =>
  keyMoment(
    { after: firstNameIn('Lisbon') },
    `Lisbon gives ${player} number 1, and Oslo shows no winner yet.`,
    now.params({ order: 'last is sequencer' }),
    showsFirst('Lisbon', player),
    isEmpty('Oslo'),
  );
