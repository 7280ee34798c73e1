/** What the puzzles, the timeline and the sandbox ask about a run. */

import { anyOf, now, run } from '#/course/author';

export const showsFirst = (city: string, player: string) =>
  anyOf(
    now.node(city, { durable: { screen: [{ text: player }] } }),
    now.node(city, { durable: { screen: [{ text: player }, {}] } }),
  );
export const agreeOn = (player: string) => [showsFirst('Oslo', player), showsFirst('Lisbon', player)];
export const listsBoth = [now.stores('Oslo', 'screen', 'Ben'), now.stores('Lisbon', 'screen', 'Ann')];
export const isEmpty = (city: string) => run.has({ type: 'persisted', node: city, key: 'screen' }, 0);
export const isDown = (city: string) => now.node(city, { status: 'crashed' });
export const isHolding = now.node('Oslo', { state: { holdback: [{}] } });
export const wasHeldBack = anyOf(run.counts('released', 1), isHolding);
export const hasTwoWinners = run.counts('winners', 2);

export const twoWinners = {
  when: [hasTwoWinners],
  text: 'Two winners',
  status: 'violated',
  reaction: { person: 'Ann', mood: 'annoyed', says: 'We can’t both win!' },
} as const;
export const unfair = { person: 'Ann', mood: 'annoyed', says: 'But I buzzed first!' } as const;
