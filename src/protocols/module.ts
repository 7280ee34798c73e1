/** What the folder of a protocol hands out: the protocol itself, and how to judge and sum up its runs. */

import type { Entry, Json, OperationRecord, Params, Protocol, Verb, View } from '#/sim';
import type { GaugeOf } from './gauge';
import type { LaneWords } from './lane-words';
import type { MergedLog } from './merged';
import type { NewMeter } from './metering';
import type { Statechart } from './statechart';
import type { Teller } from './telling';

export interface Property {
  /** What it promises, in a sentence. */
  readonly words: string;
  readonly holds: (view: View, operations: readonly OperationRecord[]) => boolean;
  /** It is about the nodes, and promised for every moment: searches ask it all along, and not only of the end. */
  readonly always?: boolean;
  /** It is about operations, and once broken stays so whatever happens later. What is promised `always` does anyway. */
  readonly lasting?: boolean;
  /** Of a run that breaks it: who does, and by what, in a sentence. Null where there is no more to say than `words`. */
  readonly tells?: (view: View, operations: readonly OperationRecord[]) => string | null;
}

/** A state that ought to be in reach from wherever a run has come to; exploring decides whether it is. */
export interface Goal {
  /** What can still happen, in a sentence. */
  readonly words: string;
  /** Asked of what nodes are and have on disk. */
  readonly holds: (view: View) => boolean;
  /** The states from which it must be in reach; all, if it does not say. */
  readonly from?: (view: View) => boolean;
}

/** A small world of the protocol in which searching finds a mistake soon, and what it finds is easy to follow. */
export interface Instance {
  /** A scenario by name. */
  readonly scenario: string;
  /** Parameters besides those that the mistake needs. */
  readonly params?: Readonly<Record<string, string | number | boolean>>;
  /**
   * Within which the same world without time is explored for the shortest way to break it, where they differ from the
   * scenario's. Absent: it cannot be told without time, or about no moment.
   */
  readonly bounds?: Readonly<Record<string, unknown>>;
}

/** A protocol got wrong on purpose, as people do: a value of the parameter `mutant`. */
export interface Mutant {
  /** What one believes who builds it so, in a sentence. */
  readonly belief: string;
  /** A property that it breaks: one of the protocol's, or `linearizable`. */
  readonly breaks: string;
  /** Faults under which it does; all of them are among what the protocol assumes. */
  readonly under: readonly Verb[];
  /** Parameters without which it is not in force. */
  readonly params?: Readonly<Record<string, string | number | boolean>>;
  /** Where to look for it, unless somebody says otherwise. */
  readonly hunt?: Instance;
}

export interface ProtocolModule {
  readonly protocol: Protocol;
  /**
   * The switches among its parameters that any node has looked at in a run. Runs that agree on those are the same, whatever
   * the others are. Absent: nobody keeps count.
   */
  readonly looksAt?: (trace: readonly Entry[]) => readonly string[];
  /** Short names for the state a run has come to; they read node states and disks only, never the trace. */
  readonly observers: Readonly<Record<string, (view: View) => string>>;
  /** Who says what a run has come to, by name; a scenario that names none has the first. */
  readonly tellers?: Readonly<Record<string, Teller>>;
  /** What a message says, in at most three short words, such as "charge 10" or "no"; null where its kind says enough. */
  readonly token?: (message: { readonly kind: string; readonly body: Json }) => string | null;
  /** Whether a message is routine, such as a heartbeat with nothing new: time in which there is only that is folded. */
  readonly routine?: (message: { readonly kind: string; readonly body: Json }) => boolean;
  /** What stands on the lanes of its nodes besides messages. */
  readonly laneWords?: LaneWords;
  readonly properties: Readonly<Record<string, Property>>;
  /** By what they promise, as in "the transaction can still end". */
  readonly goals?: Readonly<Record<string, Goal>>;
  /**
   * Roles whose nodes take each other's names for nothing but names, so that they may be taken for interchangeable when
   * a world is explored, which checks it. `sets`: the members of their states that are lists of names without an order.
   */
  readonly symmetric?: { readonly roles: readonly string[]; readonly sets?: readonly string[] };
  /** What real systems have and this model has not, in short sentences that whoever sees a run of it can ask for. */
  readonly leavesOut: readonly string[];
  /** The words that a text parameter may take; others are refused. */
  readonly choices: Readonly<Record<string, readonly string[]>>;
  /** The least that a number may be where 0 makes no sense, such as the pause between two questions. */
  readonly least?: Readonly<Record<string, number>>;
  /**
   * The object its clients share, by the name the judges know it by, and what it holds at first. A call's name is the
   * operation's, and its value the operand, or `{key, value}`; what was seen is the result. Absent: no such object.
   * `keys`: the objects, where there are several that somebody may want judged one by one. `others`: calls that are not
   * about it and change nothing of it, whatever became of them.
   */
  readonly history?: {
    readonly object: string;
    readonly initial: Json;
    readonly keys?: readonly string[];
    readonly others?: readonly string[];
  };
  /** Reads its traces for what they say about load. Absent: its nodes have no workers, and no charts. */
  readonly meter?: NewMeter;
  /** How full its nodes with workers are, for the picture. */
  readonly gauge?: GaugeOf;
  /** The state machines its nodes hold, to be drawn beside them. */
  readonly statecharts?: readonly Statechart[];
  /** The logs of its nodes in one list, to be drawn beside them. Absent: people don't merge them. */
  readonly merged?: (view: View) => MergedLog;
  /** How far clocks may drift, in parts per million, where its promises rest on that. Absent or 0: they do not. */
  readonly driftsPpm?: (params: Params) => number;
  /** What it can be told to get wrong, by the words of its parameter `mutant`, `none` left out. */
  readonly mutants?: Readonly<Record<string, Mutant>>;
}
