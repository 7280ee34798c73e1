/**
 * The trace: an ordered, append-only log of everything that happens in a run. All views, verdicts and lesson
 * claims are derived from it.
 */

import type { Command, DiskOutcome } from '../faults/command';
import type { Json, Micros, NodeId } from '../values';

/** Whether an operation took effect: definitely, definitely not, or unknown. */
export type Outcome = 'ok' | 'failed' | 'unknown';

/** What the client observed, as opposed to the operation's `Outcome`. */
export interface Observation {
  readonly as: 'value' | 'error' | 'timeout' | 'crash';
  readonly value?: Json;
}

export type DropReason = 'lost' | 'cut' | 'queue full' | 'receiver down' | 'dropped manually';

interface EntryBase {
  /** The index in the full trace, from 0. */
  readonly id: number;
  /** The event that emitted this entry, from 1; 0 is initialization. */
  readonly event: number;
  readonly at: Micros;
  /** Null for entries about the network or the whole simulation. */
  readonly node: NodeId | null;
  /** The node's wall clock in microseconds; equal to `at` if `node` is null. */
  readonly local: Micros;
  /** The id of the entry that caused this one, or −1. Program order within a node is implicit. */
  readonly cause: number;
}

/** The fields that identify a message. */
export interface MessageName {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: string;
  readonly nth: number;
  readonly copy: number;
}

export type Entry = EntryBase &
  (
    | { readonly type: 'started'; readonly role: string }
    | (MessageName & { readonly type: 'sent'; readonly body: Json })
    | (MessageName & { readonly type: 'delivered'; readonly body: Json })
    | (MessageName & {
        readonly type: 'dropped';
        readonly reason: DropReason;
        /** Progress along the link, from 0 at the sender to 1 at the receiver. */
        readonly progress: number;
      })
    | (MessageName & {
        readonly type: 'duplicated';
        /** The copy number of the message that was duplicated. */
        readonly sourceCopy: number;
      })
    | (MessageName & { readonly type: 'held' | 'released' })
    | (MessageName & { readonly type: 'delayed'; readonly byUs: Micros })
    | { readonly type: 'timer set'; readonly name: string; readonly delayUs: Micros }
    | { readonly type: 'timer fired' | 'timer cancelled'; readonly name: string }
    | { readonly type: 'persisted'; readonly key: string; readonly value: Json; readonly append: boolean }
    | {
        readonly type: 'crashed';
        readonly disk: DiskOutcome;
        /** The number of effects that the interrupted handler applied; null if no handler was running. */
        readonly afterEffect: number | null;
      }
    | { readonly type: 'restarted' | 'paused' | 'resumed' }
    | { readonly type: 'slowed'; readonly factor: number }
    | {
        readonly type: 'clock changed';
        /** The size of the wall clock's jump. */
        readonly jumpUs: Micros;
        readonly driftPpm: number;
        /** The size and rate of a new slew, if one started. */
        readonly slewUs?: Micros;
        readonly slewPpm?: number;
      }
    | {
        readonly type: 'command';
        readonly command: Command;
        /** Why the command was rejected, or null if it was applied. */
        readonly rejection: string | null;
      }
    | {
        readonly type: 'invoked';
        readonly op: string;
        /** The call's id in the workload, if any. Not part of the digest. */
        readonly call?: string;
        readonly process: string;
        readonly f: string;
        readonly value: Json;
      }
    | {
        readonly type: 'completed' | 'late';
        readonly op: string;
        readonly call?: string;
        /** The original request, for display. Undefined for late replies. Not part of the digest. */
        readonly request?: { readonly f: string; readonly value: Json };
        readonly outcome: Outcome;
        readonly observation: Observation;
      }
    /** A message, timer or call is queued at a paused or busy node. `name` is its kind or name. */
    | {
        readonly type: 'queued';
        readonly itemType: 'message' | 'timer' | 'call';
        readonly name: string;
        /** A call's argument. Not part of the digest. */
        readonly value?: Json;
      }
    /** A node made a random choice: `value` is the index it drew from `n` options. */
    | { readonly type: 'chose'; readonly n: number; readonly value: number }
    | { readonly type: 'note'; readonly text: string; readonly data?: NoteData }
  );

export type EntryType = Entry['type'];
/** The entry variant with a given `type`, even if that variant covers several types. */
export type EntryOf<T extends EntryType> = Entry extends infer E
  ? E extends { readonly type: infer U }
    ? T extends U
      ? E & { readonly type: T }
      : never
    : never
  : never;

/** The digest code of each entry type. Append, never renumber. */
export const TYPE_CODE: { readonly [T in EntryType]: number } = {
  started: 1,
  sent: 2,
  delivered: 3,
  dropped: 4,
  duplicated: 5,
  held: 6,
  released: 7,
  delayed: 8,
  'timer set': 9,
  'timer fired': 10,
  'timer cancelled': 11,
  persisted: 12,
  crashed: 13,
  restarted: 14,
  paused: 15,
  resumed: 16,
  slowed: 17,
  'clock changed': 18,
  command: 19,
  invoked: 20,
  completed: 21,
  late: 22,
  chose: 23,
  note: 24,
  queued: 25,
};

/** The structured form of a note: a fact that no message, timer or disk write shows. */
export type NoteData =
  | { readonly kind: 'breaker changed'; readonly mode: string }
  | {
      readonly kind: 'call abandoned';
      readonly callId: string | number;
      readonly outcome: 'unknown' | 'failed';
    }
  | { readonly kind: 'param read'; readonly param: string };
