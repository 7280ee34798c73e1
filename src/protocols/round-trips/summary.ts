/** The result sentence: the menu's load time and its number of round trips. */

import type { View } from '#/sim';
import { getRoleStates, getRunParams } from '../selectors';
import type { Summarizer } from '../summarizer';
import { cities } from './cities';
import type { MenuParams, PhoneState } from './roles';

/** Examples: "61 ms", "2.05 s". */
const formatDuration = (ms: number): string =>
  ms < 1000 ? `${Math.round(ms)} ms` : `${Math.round(ms / 10) / 100} s`;

/** Derives the distance from the link's latency: light takes 5 µs per kilometre of fibre. */
function getDistanceKm({ links }: View): number {
  const latency = links[0]?.rules.latency;
  return latency?.profile === 'constant' ? latency.us / 5 : 0;
}

/** Names the city at this distance: "in Sydney", "near Mumbai". */
function describeLocation(km: number): string {
  const getOffsetKm = (city: { readonly km: number }) => Math.abs(city.km - km);
  const nearest = cities.reduce((closest, city) =>
    getOffsetKm(city) < getOffsetKm(closest) ? city : closest,
  );
  if (getOffsetKm(nearest) > 500) return 'abroad';
  return `${getOffsetKm(nearest) <= 20 ? 'in' : 'near'} ${nearest.name}`;
}

/** Customers tend to leave after this long. */
const SLOW_THRESHOLD_MS = 1000;

export const loadTimeSummarizer: Summarizer = {
  outcomes: {
    'not opened': { text: 'Nora hasn’t opened the menu yet.', tone: 'plain' },
    loading: { text: '{dishes} of {all} dishes after {time}.', tone: 'waiting' },
    'loaded slowly': { text: '{dishes|dish|dishes}, {trips|round trip|round trips}: {time}.', tone: 'bad' },
    loaded: { text: '{dishes|dish|dishes}, {trips|round trip|round trips}: {time}.', tone: 'good' },
  },
  summarize({ view, operations }) {
    const call = operations.at(-1);
    const phone = getRoleStates<PhoneState>(view, 'phone')[0];
    const elapsedMs = call ? ((call.completedAt ?? view.at) - call.invokedAt) / 1000 : 0;
    const strategy = view.params.strategy;
    const values = {
      dishes: phone?.dishes.length ?? 0,
      all: getRunParams<MenuParams>(view).dishes,
      // Parallel requests count as one round trip.
      trips: strategy === 'parallel' ? 1 : (phone?.requests ?? 0),
      ms: Math.round(elapsedMs),
      time: formatDuration(elapsedMs),
      km: getDistanceKm(view),
      where: describeLocation(getDistanceKm(view)),
    };
    if (!call || !phone) return { outcome: 'not opened', values };
    if (call.completedAt === null) return { outcome: 'loading', values };
    return { outcome: elapsedMs > SLOW_THRESHOLD_MS ? 'loaded slowly' : 'loaded', values };
  },
};
