/** The result sentence: the menu's load time and its number of round trips. */

import type { View } from '#/sim';
import { paramsOf, statesOf } from '../selectors';
import type { Summarizer } from '../summarizer';
import { places } from './places';
import type { MenuParams, PhoneState } from './roles';

/** Examples: "61 ms", "2.05 s". */
const formatDuration = (ms: number): string =>
  ms < 1000 ? `${Math.round(ms)} ms` : `${Math.round(ms / 10) / 100} s`;

/** Light takes 5 µs per kilometre of fibre. */
function getDistanceKm({ links }: View): number {
  const latency = links[0]?.rules.latency;
  return latency?.profile === 'constant' ? latency.us / 5 : 0;
}

/** Names the city at this distance: "in Sydney", "near Mumbai". */
function describeLocation(km: number): string {
  const distanceTo = (place: { readonly km: number }) => Math.abs(place.km - km);
  const nearest = places.reduce((best, place) => (distanceTo(place) < distanceTo(best) ? place : best));
  if (distanceTo(nearest) > 500) return 'abroad';
  return `${distanceTo(nearest) <= 20 ? 'in' : 'near'} ${nearest.name}`;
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
    const phone = statesOf<PhoneState>(view, 'phone')[0];
    const ms = call ? ((call.completedAt ?? view.at) - call.invokedAt) / 1000 : 0;
    const strategy = view.params.way;
    const numbers = {
      dishes: phone?.dishes.length ?? 0,
      all: paramsOf<MenuParams>(view).dishes,
      // Parallel requests count as one round trip.
      trips: strategy === 'together' ? 1 : (phone?.requests ?? 0),
      ms: Math.round(ms),
      time: formatDuration(ms),
      km: getDistanceKm(view),
      where: describeLocation(getDistanceKm(view)),
    };
    if (!call || !phone) return { outcome: 'not opened', numbers };
    if (call.completedAt === null) return { outcome: 'loading', numbers };
    return { outcome: ms > SLOW_THRESHOLD_MS ? 'loaded slowly' : 'loaded', numbers };
  },
};
