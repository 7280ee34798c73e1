/** How long the menu took, and how many round trips that was. */

import type { View } from '#/sim';
import { statesOf } from '../by-role';
import type { Teller } from '../telling';
import type { PhoneState } from './phone';
import { places } from './places';

/** "61 ms", "2.05 s". */
const timeText = (ms: number): string =>
  ms < 1000 ? `${Math.round(ms)} ms` : `${Math.round(ms / 10) / 100} s`;

/** A signal needs 5 µs for a kilometre of glass fibre. */
function kmOf({ links }: View): number {
  const latency = links[0]?.rules.latency;
  return latency?.profile === 'constant' ? latency.us / 5 : 0;
}

/** "in Sydney", "near Mumbai": the place of the map that is as far away. */
function whereIs(km: number): string {
  const off = (place: { readonly km: number }) => Math.abs(place.km - km);
  const nearest = places.reduce((best, place) => (off(place) < off(best) ? place : best));
  if (off(nearest) > 500) return 'abroad';
  return `${off(nearest) <= 20 ? 'in' : 'near'} ${nearest.name}`;
}

/** Customers who wait for longer turn to something else. */
const PATIENCE_MS = 1000;

export const loaded: Teller = {
  outcomes: {
    'not opened': { says: 'Nora hasn’t opened the menu yet.', tone: 'plain' },
    loading: { says: '{dishes} of {all} dishes after {time}.', tone: 'waiting' },
    'loaded slowly': { says: '{dishes|dish|dishes}, {trips|round trip|round trips}: {time}.', tone: 'bad' },
    loaded: { says: '{dishes|dish|dishes}, {trips|round trip|round trips}: {time}.', tone: 'good' },
  },
  read({ view, operations }) {
    const call = operations.at(-1);
    const phone = statesOf<PhoneState>(view, 'phone')[0];
    const ms = call ? ((call.completedAt ?? view.at) - call.invokedAt) / 1000 : 0;
    const way = view.params.way;
    const numbers = {
      dishes: phone?.dishes.length ?? 0,
      all: view.params.dishes as number,
      // Requests that leave together make one trip.
      trips: way === 'together' ? 1 : (phone?.requests ?? 0),
      ms: Math.round(ms),
      time: timeText(ms),
      km: kmOf(view),
      where: whereIs(kmOf(view)),
    };
    if (!call || !phone) return { outcome: 'not opened', numbers };
    if (call.completedAt === null) return { outcome: 'loading', numbers };
    return { outcome: ms > PATIENCE_MS ? 'loaded slowly' : 'loaded', numbers };
  },
};
