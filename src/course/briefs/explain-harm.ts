import { formatProperty } from '#/engine/designs/format-design';
import type { Property } from '#/engine/designs/promises';
import { canonicalJson } from '#/engine/sim';
import type { Deck } from '../schema/puzzle';
import type { Arrangement } from './arrangement';

const DEFAULT_HARMS = { completion: 'The work never finishes', success: 'No request succeeds' };

/** Returns a promise's first case that fits a design, or else the promise, which has the general reason. */
export function findReason(promise: Deck['promises'][number], arrangement: Arrangement) {
  const ids = arrangement.flat();
  return (
    promise.cases?.find(({ cards }) => ids.filter((id) => cards.includes(id)).join() === cards.join()) ??
    promise
  );
}

/** Without a queue, only a user who never gives up can keep a run from finishing. Undefined if several could. */
function findEndlessRetrier({ system: { parts, users = [] } }: Deck): string | undefined {
  const [user, ...others] = users.filter(({ insists }) => insists);
  return others.length > 0 || Object.values(parts).includes('queue') ? undefined : user?.name;
}

/** Returns what a broken property means for people, and the brief's first reason that fits the design. */
export function explainHarm(
  deck: Deck,
  arrangement: Arrangement,
  property: Property,
): { harm: string; reason: string } {
  const retrier = property === 'completion' && findEndlessRetrier(deck);
  if (retrier)
    return {
      harm: `${retrier} retries for ever`,
      reason:
        'Every try fails in the same way. A retry can’t help if it waits for something that will never come.',
    };
  if (typeof property === 'string')
    return {
      harm: DEFAULT_HARMS[property],
      reason: `Every design must keep this promise: ${formatProperty(property)}`,
    };
  // A report from a worker has copies of the promises.
  const promise = deck.promises.find((other) => canonicalJson(other.promise) === canonicalJson(property));
  if (!promise) throw new Error(`${deck.id} doesn't promise this: ${formatProperty(property)}`);
  return { harm: promise.harm, reason: findReason(promise, arrangement).reason };
}
