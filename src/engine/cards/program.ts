/** A compiled design: its names are resolved, and each flow's blocks are flattened into instructions. */

import type { Card, CardOf, Constant, Design, FailureKind, Flow, IfCard, StoreCard, User } from './schema';

/** How many keys a user makes who retries with a new one each time. */
export const MAX_KEYS = 3;
/** How many executions of one flow can be under way for one user. */
export const MAX_EXECUTIONS = 4;
/** How many equal messages a queue keeps, at least. With two failures, a relay sends a message three times. */
export const MIN_MESSAGE_COPIES = 3;
/** The user of a timer that touches only shared items, and of its messages, unless there is just one user. */
export const NO_USER = -1;

/** What an execution or a message is about: an index into the users, and which of that user's keys, from 0. */
export interface Subject {
  readonly user: number;
  readonly key: number;
}

export interface Item {
  readonly name: string;
  readonly store: string;
  readonly per: 'user' | 'key' | undefined;
  readonly start: Constant | undefined;
  readonly firstSlot: number;
}

/** The place of one row. A shared item has one slot, and any other has one for each user or key. */
export interface Slot extends Subject {
  readonly item: Item;
}

export interface CardPlace {
  readonly flow: string;
  /** Counts a flow's cards in reading order, from 1. A commit has its transaction's number. */
  readonly cardNumber: number;
}

export interface Statement extends CardPlace {
  readonly kind: 'statement';
  readonly card: StoreCard;
  readonly part: string;
  readonly item: Item;
  /** False inside the transaction of another store. */
  readonly isTransactional: boolean;
}

/** An instruction that sends something to a `part` or a user. Executions interleave and fail only at these. */
export type Step =
  | Statement
  | (CardPlace &
      (
        | { readonly kind: 'commit' | 'ack'; readonly card: Card; readonly part: string }
        | {
            readonly kind: 'call';
            readonly card: CardOf<'call'>;
            readonly part: string;
            readonly on: Flow['on'];
          }
        | { readonly kind: 'publish'; readonly card: CardOf<'publish'>; readonly part: string }
        | { readonly kind: 'reply'; readonly card: CardOf<'reply'>; readonly part?: undefined }
      ));

/** Goes to `target` if the card's test fails. */
interface Branch {
  readonly kind: 'branch';
  readonly card: IfCard;
  readonly target: number;
  /** Tests of the last step that follow each other all ask about one step. This is the index of the first, or else its own. */
  readonly firstTest: number;
  /** Whether another test of the same step follows its blocks. */
  readonly hasNextTest: boolean;
}

export type Instruction =
  | Step
  | Branch
  | { readonly kind: 'jump'; readonly target: number }
  | { readonly kind: 'stop' };

export interface CompiledFlow extends Omit<Flow, 'steps'> {
  /** Ends with a stop. Branches and jumps only go forwards. */
  readonly code: readonly Instruction[];
  /** For each instruction, the items whose read value it or a later one uses. */
  readonly liveReads: readonly (readonly string[])[];
  /** Whether it touches an item that isn't shared. A timer then starts it for each user and key. */
  readonly needsSubject: boolean;
  /** Whether a call has a new key on each run. */
  readonly needsRunKey: boolean;
}

export interface Program {
  readonly design: Design;
  readonly items: ReadonlyMap<string, Item>;
  readonly slots: readonly Slot[];
  readonly users: readonly User[];
  readonly flows: readonly CompiledFlow[];
  readonly steps: readonly Step[];
  readonly failureKinds: ReadonlySet<FailureKind>;
  /** Whether a state records who asked after whom was told ok. That takes more states. */
  readonly tracksOrder: boolean;
  /** Effects are counted up to this, which is more than any promise allows. */
  readonly maxCopies: number;
  readonly maxMessageCopies: number;
  /** Sums stay between this and its negative, which lie beyond every number in the design. */
  readonly maxNumber: number;
  /** Whether it also promises `success`. A puzzle does, or refusing every request would win it. */
  readonly promisesSuccess?: boolean;
}

export const isStep = (instruction: Instruction): instruction is Step => 'cardNumber' in instruction;

/** Returns the index in `Program.slots` of a subject's row of an item. */
export function getSlot({ per, firstSlot }: Item, { user, key }: Subject): number {
  if (!per) return firstSlot;
  const owner = user - NO_USER;
  return firstSlot + (per === 'user' ? owner : owner * MAX_KEYS + key);
}
