/**
 * Commands: faults, parameter changes and client calls as plain data. Every change that a user, script or
 * fuzzer makes to a run is a command, so runs can be replayed, shared and undone.
 */

import type { Json, Micros, NodeId } from '../values';
import type { Latency } from './latency';

/** One direction of a link. */
export interface LinkRef {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** Identifies the `nth` message (from 1) of a kind on a link direction. Copy 0 is the original. */
export interface MessageRef extends LinkRef {
  readonly kind: string;
  readonly nth: number;
  readonly copy?: number;
}

interface Bandwidth {
  readonly bytesPerSecond: number;
  /** The maximum number of queued messages; further ones are dropped. */
  readonly queueLimit: number;
}

/** The behaviour of one direction of a link. Probabilities range from 0 to 1. */
export interface LinkRules {
  readonly latency: Latency;
  /** Added to the latency of every message. Raising it also delays the messages in flight. */
  readonly delayUs: Micros;
  readonly loss: number;
  readonly duplicate: number;
  /** The probability that a message is delayed by a second latency sample, so that later ones can overtake it. */
  readonly reorder: number;
  /** Whether messages arrive in the order they were sent. */
  readonly fifo: boolean;
  readonly bandwidth: Bandwidth | null;
}

export type DiskOutcome = 'kept' | 'lost';

/** A client operation's name (`f`, as in Jepsen) and argument. */
export interface OperationCall {
  readonly f: string;
  readonly value?: Json;
}

export type Command =
  | { readonly verb: 'drop'; readonly message: MessageRef }
  | { readonly verb: 'hold'; readonly message: MessageRef }
  | { readonly verb: 'release'; readonly message: MessageRef }
  | { readonly verb: 'duplicate'; readonly message: MessageRef }
  | { readonly verb: 'delay'; readonly message: MessageRef; readonly byUs: Micros }
  | { readonly verb: 'cut' | 'heal'; readonly links: readonly LinkRef[] }
  | { readonly verb: 'rule'; readonly links: readonly LinkRef[]; readonly rules: Partial<LinkRules> }
  | {
      readonly verb: 'crash';
      readonly node: NodeId;
      readonly disk: DiskOutcome;
      /**
       * If set, the crash is armed rather than immediate: the node's next handler stops after this many
       * effects (sends, writes and so on).
       */
      readonly afterEffect?: number;
      /** With `afterEffect`: only a message kind or timer with this name triggers the crash. */
      readonly on?: string;
    }
  | { readonly verb: 'disarm' | 'restart' | 'pause' | 'resume'; readonly node: NodeId }
  /** Makes the node's timers take `factor` times as long; 1 is full speed. */
  | { readonly verb: 'slow'; readonly node: NodeId; readonly factor: number }
  /**
   * Sets a clock's offset or drift, steps its wall clock by `stepUs`, or slews it by `slewUs` at `slewPpm`
   * (default 500). A new offset, step or slew stops any slew in progress.
   */
  | {
      readonly verb: 'clock';
      readonly node: NodeId;
      readonly offsetUs?: Micros;
      readonly driftPpm?: number;
      readonly stepUs?: Micros;
      readonly slewUs?: Micros;
      readonly slewPpm?: number;
    }
  | { readonly verb: 'set'; readonly param: string; readonly value: string | number | boolean }
  | { readonly verb: 'invoke'; readonly node: NodeId; readonly op: OperationCall }
  /** Marks the end of all faults: from here on, the script only makes calls. Other commands do the repairs. */
  | { readonly verb: 'repair' };

export type Verb = Command['verb'];

export type CommandOf<V extends Verb> = Command & { readonly verb: V };
