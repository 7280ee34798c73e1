/** What copies have come to: whether they agree, and whether every change that was made is still in them. */

import type { OperationRecord, View } from '#/sim';
import { of, statesOf } from '../by-role';
import type { Property } from '../module';
import { itemOf, itemsOf, type Payload } from './payload';
import { payloadIn, type ReplicaState } from './replica';

export const payloadsIn = (view: View): readonly Payload[] =>
  of(view, 'replica').map(({ durable }) => payloadIn(durable));

const textOf = (list: Payload): string => itemsOf(list).join(', ');

/** What all copies say; null while they differ. */
export function agreed(view: View): readonly string[] | null {
  const [one, ...others] = payloadsIn(view);
  if (!one || others.some((other) => textOf(other) !== textOf(one))) return null;
  return itemsOf(one);
}

/** Whether no device has anything left to tell the others. */
function isSettled(view: View): boolean {
  const states = statesOf<ReplicaState>(view, 'replica');
  return states.length === of(view, 'replica').length && states.every(({ behind }) => behind.length === 0);
}

export interface Wrong {
  /** Added, deleted by nobody who had seen it, and gone. */
  readonly lost: readonly string[];
  /** Deleted, added by nobody since, and there again. */
  readonly back: readonly string[];
}

/** The additions that were made or deleted. */
const tagsOf = (operations: readonly OperationRecord[], made: 'add' | 'remove'): readonly string[] =>
  operations.flatMap(({ f, outcome, seen }) =>
    f === made && outcome === 'ok' ? (seen?.value as readonly string[]) : [],
  );

export function wrongIn(view: View, operations: readonly OperationRecord[]): Wrong {
  const lists = payloadsIn(view);
  const items = lists.flatMap(itemsOf);
  // A deletion whose phone crashed is known from the lists alone.
  const removed = new Set([...lists.flatMap((list) => list.removed), ...tagsOf(operations, 'remove')]);
  const lost = tagsOf(operations, 'add').flatMap((tag) =>
    removed.has(tag) || items.includes(itemOf(tag)) ? [] : [itemOf(tag)],
  );
  const back = items.filter((item) =>
    lists.every(({ tags }) => tags.every((tag) => itemOf(tag) !== item || removed.has(tag))),
  );
  return { lost: [...new Set(lost)], back: [...new Set(back)] };
}

/** Asked once every device has told the others everything. */
const inTheEnd = (words: string, holds: Property['holds']): Property => ({
  words,
  holds: (view, operations) => !isSettled(view) || holds(view, operations),
});

export const listsAgree = inTheEnd(
  'Once every change has reached all devices, all lists are the same.',
  (view) => agreed(view) !== null,
);

export const nothingLost = inTheEnd(
  'An item that was added is on the list until somebody deletes it who has seen it.',
  (view, operations) => wrongIn(view, operations).lost.length === 0,
);

export const nothingBack = inTheEnd(
  'An item that was deleted stays deleted until somebody adds it again.',
  (view, operations) => wrongIn(view, operations).back.length === 0,
);
