/** How many callers were served, and how the others learned that they weren't: after a wait, or at once. */

import type { View } from '#/sim';
import { of, totalOf } from '../by-role';
import type { Teller } from '../telling';
import type { ClientState } from './client';

/** Whose calls have ended, in all clients together. A call that was rejected or stopped by a breaker ended without a wait. */
export function endedCalls(view: View) {
  const sum = (count: (client: ClientState) => number) => totalOf(view, 'client', count);
  const [answered, failed] = [sum((c) => c.answered), sum((c) => c.gaveUp)];
  // Where nobody retries, each refusal ends a call.
  const refused = Number(view.params.retries) === 0 ? sum((c) => c.refusals) : 0;
  const atOnce = Math.min(failed, sum((c) => c.stopped) + refused);
  const ended = answered + failed;
  return {
    ...{ answered, failed },
    'failed at once': atOnce,
    'failed after a wait': failed - atOnce,
    share: ended === 0 ? 100 : Math.round((100 * answered) / ended),
  };
}

export const served: Teller = {
  outcomes: {
    'nobody calls': { says: 'Nobody has called yet.', tone: 'plain' },
    'all served': { says: 'All {answered} calls were answered.', tone: 'good' },
    'down, wait': { says: 'The service is down. {failed after a wait} calls have timed out.', tone: 'bad' },
    'down, at once': { says: 'The service is down. {failed at once} calls failed at once.', tone: 'bad' },
    'some wait': { says: '{share} % of calls were answered. {failed after a wait} timed out.', tone: 'bad' },
    'some at once': {
      says: '{share} % answered. {failed at once} calls failed at once, {failed after a wait} timed out.',
      tone: 'bad',
    },
  },
  read({ view }) {
    const numbers = endedCalls(view);
    const isDown = of(view, 'service').some(({ status }) => status === 'crashed');
    const how = numbers['failed at once'] > 0 ? 'at once' : 'wait';
    if (isDown) return { outcome: `down, ${how}`, numbers };
    if (numbers.failed > 0) return { outcome: `some ${how}`, numbers };
    return { outcome: numbers.answered > 0 ? 'all served' : 'nobody calls', numbers };
  },
};
