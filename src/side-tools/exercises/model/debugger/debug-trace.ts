/** What the debugger shows of one run: plain data that a worker can send to the page. */

import type { Micros } from '#/engine/sim';

/** An item of a list that looks like an entry of a Raft log. */
export interface LogEntry {
  readonly term: number;
  /** The client and number of the request that it holds, such as "x seq 2". Empty if it holds none. */
  readonly request: string;
}

/** A value as text. `items` has its elements or fields, at most two levels deep. Both have a bounded length. */
export interface ValueText {
  readonly summary: string;
  readonly entry?: LogEntry;
  readonly items?: readonly (readonly [key: string, value: ValueText])[];
}

/** Values by name. Null means that the name has no value any more. */
type ValueChanges = Readonly<Record<string, ValueText | null>>;

export interface DebugMessage {
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  /** The body on one line, such as `{ term: 2 }`. Empty if it has none. */
  readonly body: string;
  /** The index of the step that sent it. A duplicate has that of its original. */
  readonly sentIn: number;
  readonly fate: 'delivered' | 'lost' | 'in flight';
  /** The index of the step in which it arrived or was lost. Null while it is in flight. */
  readonly endedIn: number | null;
}

export type DebugStepType =
  /** Inputs. `start` is also a restart. Each starts a handler, and the effects of that handler follow it. */
  | ('start' | 'call' | 'receive' | 'timeout')
  /** Effects. `write` is to the disk, and `output` is to one of Faultline's records. */
  | ('send' | 'write' | 'output' | 'timer' | 'log' | 'answer' | 'error')
  /** The code has changed variables since its last effect, and now returns or waits. */
  | 'return'
  /** What happens to the code. `fault` is any other fault, and `repair` ends one. */
  | ('crash' | 'loss' | 'fault' | 'repair')
  /** The moment at which a property breaks. */
  | 'violation';

export interface DebugStep {
  readonly type: DebugStepType;
  readonly at: Micros;
  /** The number of simulator events that have run once this step is over. */
  readonly event: number;
  /** Null for a loss, for a fault on a link or a message, and for a violation. */
  readonly node: string | null;
  /** A sentence without a full stop, such as "Bank crashes between lines 17 and 18". */
  readonly text: string;
  /** At most 24 characters, for a diagram: the kind of a message, or the value of an output. */
  readonly label: string;
  /**
   * The learner's call stack, innermost first, as lines from 1. For an input, the line where its handler starts
   * or resumes. Empty if the step is not in the learner's code.
   */
  readonly lines: readonly number[];
  /** For a crash inside a handler: the last line that took effect, and the first that didn't. */
  readonly between?: readonly [after: number | null, before: number | null];
  /** For `log`: the line as the console shows it. */
  readonly logged?: string;
  /** For `send`, `receive` and `loss`: an index into `messages`. */
  readonly message?: number;
  /** The top-level variables of `node` that differ from those after its previous step. A crash removes all. */
  readonly variables?: ValueChanges;
  /** The same for its disk. Outputs are listed under their names, after `@`. */
  readonly disk?: ValueChanges;
  /** True if the run's schedule causes it: a user's call, a fault, or the end of a fault. */
  readonly isScheduled: boolean;
  /** True for a heartbeat, or for other periodic work that repeats its previous round and changes nothing. */
  readonly isRoutine: boolean;
}

export interface ComparisonEntry {
  readonly text: string;
  readonly note: string;
  /** The index of its step. If that step is left out, of the last one before it. */
  readonly step: number;
  /** True if it differs from the first entry of its row. */
  readonly isConflict: boolean;
}

/** An `OutputComparison` of bounded size. */
export interface ComparisonTable {
  readonly keyLabel: string;
  /** By key. `cells` has one list per column, in time order and without repeats. */
  readonly rows: readonly { readonly key: number; readonly cells: readonly (readonly ComparisonEntry[])[] }[];
  readonly omittedRows: number;
}

export interface Comparison {
  readonly label: string;
  /** The labels of the learner's nodes. */
  readonly columns: readonly string[];
  /** Why the nodes applied different entries, if their logs show it. */
  readonly explanation: string | null;
  /** None is empty. */
  readonly tables: readonly ComparisonTable[];
}

export interface DebugTrace {
  /** In the order in which they happened. */
  readonly steps: readonly DebugStep[];
  readonly messages: readonly DebugMessage[];
  /**
   * True if the run has more steps than the debugger keeps. It then keeps the start, the schedule, and the steps
   * around the violation. A message whose step is missing refers to the last step before the gap.
   */
  readonly isTruncated: boolean;
  /** Set if the exercise compares its nodes' outputs. */
  readonly comparison?: Comparison;
}
