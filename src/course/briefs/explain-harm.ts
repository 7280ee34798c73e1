import { formatProperty } from '#/engine/designs/format-design';
import type { Property } from '#/engine/designs/promises';
import { canonicalJson } from '#/engine/sim';
import type { Deck } from '../schema/puzzle';
import type { Arrangement } from './arrangement';

const DEFAULT_HARMS = { completion: 'The work never finishes', success: 'No request succeeds' };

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
  const ids = arrangement.flat();
  const fitting = promise.cases?.find(
    ({ cards }) => ids.filter((id) => cards.includes(id)).join() === cards.join(),
  );
  return { harm: promise.harm, reason: fitting?.reason ?? promise.reason };
}
