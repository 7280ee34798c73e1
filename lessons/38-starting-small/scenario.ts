/** The world of lesson 38: a shop without habits, and eight storms, one for each fallacy. */

import busyShop from '#/catalogue/checkout/scenarios/busy-shop';
import { adapt, type World } from '#/course/author';

export default adapt(busyShop, {
  name: 'starting-small',
  until: { type: 'timer fired', name: 'next page', nth: 180 },
});

export const habits = ['timeouts', 'retries', 'breaker', 'outbox', 'review'] as const;
type Habit = (typeof habits)[number];

export const storms = [
  'replies lost',
  'slow charges',
  'full link',
  'fake amounts',
  'new address',
  'restarts',
  'no payments',
  'slow phones',
] as const;
type Storm = (typeof storms)[number];

const shop = (storm: Storm, ...on: readonly Habit[]): World => ({
  knobs: { storm, ...Object.fromEntries(habits.map((habit) => [habit, on.includes(habit)])) },
});

export const nothing = shop('replies lost');
export const timeouts = shop('replies lost', 'timeouts');
export const timeoutsAndRetries = shop('replies lost', 'timeouts', 'retries');
export const phonesNothing = shop('slow phones');
export const phonesRetries = shop('slow phones', 'retries');

export const link = shop('full link');
export const linkSolved = shop('full link', 'timeouts', 'retries', 'outbox');
export const linkNoRetries = shop('full link', 'timeouts', 'outbox', 'breaker');
export const linkNoTimeouts = shop('full link', 'retries', 'outbox');
