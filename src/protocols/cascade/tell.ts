/** Whether users get answers now, and how long the database has been fast again. */

import type { View } from '#/sim';
import { statesOf } from '../by-role';
import type { Teller } from '../telling';
import type { TierState } from './state';
import { quiet, quietOutcomes } from './tell-quiet';

const SECOND = 1_000_000;
/** How far back "now" goes: long enough that chance does not matter. */
const NOW = 2 * SECOND;

/** When the last tier last began some work slowly; null where it never has. */
const lastSlowUs = (view: View): number | null =>
  statesOf<TierState>(view, 'tier').find(({ next }) => next === null)?.slowAtUs ?? null;

/** In hundredths of the calls. A few calls that are still under way are not failures. */
function howMany(failed: number): 'all' | 'some' | 'none' {
  if (failed <= 10) return 'all';
  return failed >= 98 ? 'none' : 'some';
}

export const answersNow: Teller = {
  outcomes: {
    ...quietOutcomes,
    'well, all': { says: 'Everybody gets an answer.', tone: 'good' },
    'well, some': { says: '{failed} % of calls get no answer.', tone: 'bad' },
    'well, none': { says: 'Nobody gets an answer.', tone: 'bad' },
    'slow, all': { says: 'The database is slow. Everybody still gets an answer.', tone: 'good' },
    'slow, some': { says: 'The database is slow. Last 2 s: {failed} % got no answer.', tone: 'bad' },
    'slow, none': { says: 'The database is slow. Nobody gets an answer.', tone: 'bad' },
    'fast again, all': { says: 'The database is fast again. Everybody gets an answer.', tone: 'good' },
    'fast again, some': { says: 'Fast again for {fast} s. {failed} % of calls get no answer.', tone: 'bad' },
    'fast again, none': {
      says: 'The database has been fast for {fast} s. Nobody gets an answer.',
      tone: 'bad',
    },
  },
  read({ view, load }) {
    const [from, to] = load ? [Math.max(0, load.until - NOW), load.until] : [0, 0];
    const called = load?.of('rate', from, to) ?? 0;
    const answered = load?.of('goodput', from, to) ?? 0;
    const slowAtUs = lastSlowUs(view);
    const numbers = {
      failed: called === 0 ? 0 : Math.max(0, Math.round(100 * (1 - answered / called))),
      fast: slowAtUs === null ? 0 : Math.floor((view.at - slowAtUs) / SECOND),
      retries: Number(view.params.retries),
    };
    if (called === 0) return quiet(view, numbers);
    const isSlow = Number(view.params.slowdown) > 1;
    const database = isSlow ? 'slow' : slowAtUs === null ? 'well' : 'fast again';
    return { outcome: `${database}, ${howMany(numbers.failed)}`, numbers };
  },
};
