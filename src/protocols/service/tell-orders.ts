/** Of customers who order, and readers who need a slow dependency: how many were served. */

import type { View } from '#/sim';
import type { Teller } from '../telling';
import type { ClientState } from './client';

/** The books of the clients whose calls are heavy, or of the others. */
function booksOf(view: View, heavy: boolean) {
  const states = view.nodes
    .filter(({ role, id }) => role === 'client' && (id === view.params.heavyClient) === heavy)
    .map(({ state }) => state as unknown as ClientState | null);
  const sum = (of: (client: ClientState) => number) =>
    states.reduce((total, state) => total + (state ? of(state) : 0), 0);
  const [answered, failed] = [sum((c) => c.answered), sum((c) => c.gaveUp)];
  return { called: sum((c) => c.called), failed, ended: answered + failed };
}

export const ordered: Teller = {
  outcomes: {
    'nobody calls': { says: 'Nobody has ordered yet.', tone: 'plain' },
    'all served': { says: 'All {orders} orders and {reads} readers were served.', tone: 'good' },
    'readers fail': { says: 'All {orders} orders went through. {unread} readers failed.', tone: 'plain' },
    'orders fail': { says: '{unordered} of {orders} orders failed.', tone: 'bad' },
  },
  read({ view }) {
    const [orders, reads] = [booksOf(view, false), booksOf(view, true)];
    const numbers = {
      ...{ orders: orders.called, unordered: orders.failed, reads: reads.called, unread: reads.failed },
      workers: Number(view.params.workers),
    };
    if (orders.ended + reads.ended === 0) return { outcome: 'nobody calls', numbers };
    if (orders.failed > 0) return { outcome: 'orders fail', numbers };
    return { outcome: reads.failed > 0 ? 'readers fail' : 'all served', numbers };
  },
};
