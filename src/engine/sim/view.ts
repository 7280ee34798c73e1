/** A plain-data snapshot of a run at one position, as seen by the UI, checkers and tests. */

import type { DiskOutcome, LinkRules } from './faults/command';
import type { LogView, Params } from './protocol';
import type { DropReason } from './trace/entry';
import type { Json, Micros, NodeId } from './values';

/** Message counts. Invariant: sent + duplicated = delivered + inFlight + held + dropped. */
export interface MessageLedger {
  readonly sent: number;
  readonly duplicated: number;
  readonly delivered: number;
  readonly inFlight: number;
  readonly held: number;
  readonly dropped: number;
}

export const isBalanced = (ledger: MessageLedger): boolean =>
  ledger.sent + ledger.duplicated === ledger.delivered + ledger.inFlight + ledger.held + ledger.dropped;

interface TimerView {
  readonly name: string;
  readonly setAt: Micros;
  /** The virtual time at which it fires, unless the clock changes. */
  readonly dueAt: Micros;
}

export interface NodeView {
  readonly id: NodeId;
  readonly role: string;
  readonly status: 'running' | 'paused' | 'crashed';
  /** The crash armed for an upcoming handler, if any. */
  readonly armed: {
    readonly disk: DiskOutcome;
    readonly afterEffect: number;
    readonly on: string | null;
  } | null;
  readonly label: string;
  readonly facts: readonly { readonly name: string; readonly value: string }[];
  /** The replicated log, if any. For a crashed node it is read from disk, where the commit index is unknown. */
  readonly log?: LogView;
  readonly state: Json;
  readonly durable: Readonly<Record<string, Json>>;
  /** True if losing the disk would lose anything. See `Protocol.configKeys`. */
  readonly hasDiskData: boolean;
  readonly timers: readonly TimerView[];
  readonly wall: Micros;
  readonly monotonic: Micros;
  /** The wall clock minus the monotonic clock. */
  readonly offsetUs: Micros;
  readonly driftPpm: number;
  /** The remaining correction and rate of a slew in progress. */
  readonly slew?: { readonly leftUs: Micros; readonly ppm: number };
  /** The factor by which its timers are slowed; 1 is full speed. */
  readonly slowdown: number;
  /** The operation in progress. */
  readonly open: {
    readonly id: string;
    readonly f: string;
    readonly value: Json;
    readonly invokedAt: Micros;
  } | null;
  readonly queuedCalls: number;
}

/** A message that a link or a crashed receiver has lost. */
export interface LostMessage {
  readonly kind: string;
  readonly body: Json;
  readonly sentAt: Micros;
  readonly lostAt: Micros;
  readonly reason: DropReason;
}

export interface LinkView {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly cut: boolean;
  readonly rules: LinkRules;
  /** The latest 64, oldest first. They let a spec, which has no trace, say what stopped a request. Empty if untimed. */
  readonly recentLosses: readonly LostMessage[];
}

export interface MessageView {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: string;
  readonly nth: number;
  readonly copy: number;
  readonly body: Json;
  /** The id of its `sent` or `duplicated` entry. */
  readonly entry: number;
  readonly sentAt: Micros;
  readonly leftAt: Micros;
  readonly arrivesAt: Micros;
  /** `waiting` means that it is in a paused node's inbox. */
  readonly status: 'in flight' | 'held' | 'waiting';
  /** Progress along the link, from 0 at the sender to 1 at the receiver. */
  readonly progress: number;
}

export interface View {
  readonly index: number;
  readonly at: Micros;
  /** The number of trace entries up to this position. */
  readonly entries: number;
  readonly digest: number;
  readonly nodes: readonly NodeView[];
  /** One per direction, in node order. */
  readonly links: readonly LinkView[];
  /** In the order they were sent or duplicated. */
  readonly messages: readonly MessageView[];
  /** True if a call of the script is due at a later time. One that still waits for its trigger doesn't count. */
  readonly hasScriptedCall: boolean;
  readonly params: Params;
  readonly ledger: MessageLedger;
  /** The run goes on at least until this time, because of a user's command (`stop.graceUs`). Otherwise 0. */
  readonly graceEndsAt: Micros;
}
