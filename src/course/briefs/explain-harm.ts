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

/** Returns what a broken property means for people, and the brief's first reason that fits the design. */
export function explainHarm(
  deck: Deck,
  arrangement: Arrangement,
  property: Property,
): { harm: string; reason: string } {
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
