/** What the judge of a dinner plan knows about one choice. */

import type { LoggedMessage } from '#/engine/running/ledger';
import type { Status } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import type { Cell } from '../cell';

/** Each person always picks the same dish. */
export const PEOPLE = [
  { client: 'ann', name: 'Ann', phone: 'A', dish: 'pizza' },
  { client: 'bob', name: 'Bob', phone: 'B', dish: 'sushi' },
  { client: 'cem', name: 'Cem', phone: 'C', dish: 'tacos' },
] as const;

type Person = (typeof PEOPLE)[number];

/**
 * A plan's value is the number of its turn, so that no two plans are equal. Turns go from Cem to Bob to Ann, so that in
 * two of three ties the older plan wins, and a learner soon sees one.
 */
export const getChooser = (turn: number): Person => PEOPLE.at(-1 - (turn % PEOPLE.length)) as Person;

export const getPhoneOwner = (phone: string): Person =>
  PEOPLE.find((person) => person.phone === phone) as Person;

/** It refers to no other plan, so that a long run keeps no chain of them. */
export interface Plan {
  readonly turn: number;
  /** What the chooser's phone stored, with the plan's version. */
  readonly cell: Cell;
  readonly at: Micros;
  /** The first update to each other phone. */
  readonly updates: LoggedMessage[];
  isResent: boolean;
}

/** A phone has compared a plan with others, because an update has arrived. */
export interface Comparison {
  readonly phone: string;
  readonly at: Micros;
  readonly update: LoggedMessage;
  /** The other plans that the phone kept. */
  readonly rivals: readonly Plan[];
}

export interface Choice {
  readonly invoked: EntryOf<'invoked'>;
  readonly plan: Plan;
  /** The plans that were on the chooser's phone. */
  readonly seen: readonly Plan[];
  /** The phones that have received it. */
  readonly reached: Set<string>;
  /** The first time that a phone discarded it, if no person had replaced it by then. */
  defeat?: Comparison;
  /** The first time that a phone kept it with the most siblings. */
  conflict?: Comparison;
  /** True once a person has seen it and chosen another plan. */
  isReplaced: boolean;
  /** The last one that was reported. */
  status?: Status;
}
