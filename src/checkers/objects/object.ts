/**
 * What a judge knows about an object: how it behaves when operations come one at a time.
 * Nothing here knows of time, processes or concurrency; that is the business of the models.
 */

import type { Json } from '#/sim';
import { type HistoryOperation, isOk, isOpen } from '../history';
import type { ObjectName } from '../names';

/** Plain and never changed in place; what it looks like is the object's own affair. */
export type State = Json;

export interface SequentialObject {
  readonly name: ObjectName;
  /** The operations it knows, by type. */
  readonly types: readonly string[];
  /** Whether operations on different keys concern different objects, each with the same initial state. */
  readonly keyed: boolean;
  /** What is wrong with an initial value, as the end of a sentence that begins with the object's name. */
  initialFault(initial: Json): string | null;
  /** What is wrong with an operation of a type it knows, as a sentence without its full stop. */
  fault(op: HistoryOperation): string | null;
  initial(initial: Json): State;
  /**
   * The state after an operation that took effect in `state`; undefined where that cannot have given the answer it
   * gave. An operation that is open, or came back without a value, may have given any answer.
   */
  apply(state: State, op: HistoryOperation): State | undefined;
  /** Equal for equal states only. */
  stateKey(state: State): string;
  /** Whether an operation leaves every state in which it is possible as it was. */
  observes(op: HistoryOperation): boolean;
  /**
   * Whether each of these operations that changes the state puts something in place of all that was there before,
   * whether it does so always or only where it finds what it expects. Absent: they do not.
   */
  replaces?(operations: readonly HistoryOperation[]): boolean;
  /**
   * Which open operations might as well never have happened: whatever order explains all answers, it does so without
   * them too. Absent: nobody knows of any.
   */
  traceless?(operations: readonly HistoryOperation[]): (op: HistoryOperation) => boolean;
  /**
   * Which completed operations may wait until they must be done: if some order explains all answers, so does one in which
   * they come as late as their end allows. Absent: nobody knows of any.
   */
  patient?(operations: readonly HistoryOperation[]): (op: HistoryOperation) => boolean;
  /** What an answer that is still to come says of the way to it. */
  readonly growth?: Growth;
  /** Two operations that cannot both be right, whatever came before them, by index; null: none were found. */
  clash?(operations: readonly HistoryOperation[]): readonly [number, number] | null;
  /** Whether an operation may be owed to a later one, which then had no part in what went wrong before it. */
  readonly companions?: true;
  /**
   * For each operation, those it may owe its answer to, by index. Keep an operation only with all of them, and a
   * part of a lawful history is lawful: this is what "closed under reads-from" means for each object.
   */
  owes(operations: readonly HistoryOperation[], initial: Json): readonly (readonly number[])[];
}

export interface Growth {
  /** Whether an operation says what it found. */
  finds(op: HistoryOperation): boolean;
  /**
   * For what an operation found, those where it may have begun, by index: whatever was there before them does not count.
   */
  origins(operations: readonly HistoryOperation[]): (found: HistoryOperation) => readonly number[];
  /** Whether a state may grow into what was found, by this operation or another that asked and found the same. */
  leads(
    operations: readonly HistoryOperation[],
    initial: Json,
  ): (state: State, found: HistoryOperation) => boolean;
  /**
   * Which states grow into nothing that any of these operations found. Each of them can be exchanged for any other: they
   * behave alike until something else is put in their place.
   */
  unseen?(finders: readonly HistoryOperation[]): (state: State) => boolean;
}

/** Whether an operation's value is what it came back with, and binding. */
export const answered = (op: HistoryOperation): boolean => isOk(op) && op.value !== undefined;

/** Which operations have a say in whether some order explains all answers. */
export function counting(
  object: SequentialObject,
  operations: readonly HistoryOperation[],
): (op: HistoryOperation) => boolean {
  const happened = operations.filter(({ outcome }) => outcome !== 'failed');
  const isTraceless = object.traceless?.(happened) ?? (() => false);
  return (op) => op.outcome !== 'failed' && !(isOpen(op) && (object.observes(op) || isTraceless(op)));
}

/** `owes` where it is enough to look at two operations at a time. */
export function pairwise(
  operations: readonly HistoryOperation[],
  owes: (op: HistoryOperation, other: HistoryOperation) => boolean,
): number[][] {
  return operations.map((op) => {
    const found: number[] = [];
    operations.forEach((other, index) => {
      if (other !== op && owes(op, other)) found.push(index);
    });
    return found;
  });
}
