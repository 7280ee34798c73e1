/** The messages, parameters and persistent state of the `ntp` and `clock-store` protocols. */

import type { Context, Json, Message, Micros, NodeId, Role } from '#/engine/sim';

/** A hybrid logical clock value: physical time `l` in microseconds and counter `c`. */
type ClockValue = { readonly l: Micros; readonly c: number };

/** Wall-clock timestamps have c = 0, and counters have l = 0. `writer` is the replica that accepted the write. */
export type Timestamp = ClockValue & { readonly writer: string; readonly isCounter?: true };

/** The value that a replica stores under one key, with the write that produced it. */
export type Cell = {
  readonly value: Json;
  /** The timestamp, formatted for display. */
  readonly stamped: string;
  readonly timestamp: Timestamp;
  /** The ID of the call that wrote the value. */
  readonly call: string;
};

export type Cells = Readonly<Record<string, Cell>>;

/** The value of a `discard` effect: a replica compared two writes and kept one. */
export type Discard = { readonly kept: Cell; readonly discarded: Cell };

/** The value of a `stamp` effect: a replica gave a write its timestamp, while its own clock read `wall`. */
export type Stamp = {
  readonly call: string;
  readonly value: Json;
  readonly timestamp: Timestamp;
  readonly wall: Micros;
};

export type ClientRequest = {
  readonly call: string;
  readonly key: string;
  readonly value: Json;
  /** The latest timestamp that the client has observed. */
  readonly latestTimestamp: ClockValue;
};

export interface Reply {
  readonly call: string;
  readonly value?: Json;
  readonly clock: ClockValue;
}

export type ReplyKind = 'done' | 'value' | 'rejected';

/** `requestId` is a poll number, or the call ID of a write that needs a timestamp. */
export type TimeRequest = { readonly requestId: number | string; readonly t0: Micros };

export interface TimeMessages extends Record<ReplyKind, Reply> {
  'time request': TimeRequest;
  time: TimeRequest & { readonly t1: Micros; readonly t2: Micros };
  read: ClientRequest;
  write: ClientRequest;
  gossip: { readonly cells: Cells; readonly clock: ClockValue; readonly isPeriodic?: true };
}

export interface SyncParams {
  readonly pollUs: Micros;
  readonly discipline: 'off' | 'watch' | 'step' | 'slew' | 'ntpd';
  readonly slewPpm: number;
  readonly stepAboveUs: Micros;
  readonly serverWorkUs: Micros;
}

export interface StoreParams extends SyncParams {
  readonly timestamps: 'wall clock' | 'hybrid' | 'oracle' | 'counter';
  /** With counters: rejects a write whose client hasn't seen the stored version. */
  readonly checksVersions: boolean;
  /** Commit wait: the delay between timestamping a write and storing and acknowledging it. */
  readonly commitWaitUs: Micros;
  /** Sends each call to the next replica, like a load balancer. */
  readonly roundRobin: boolean;
  /** 0 disables gossip. */
  readonly gossipUs: Micros;
  readonly timeoutUs: Micros;
}

export interface TimeDisk {
  store: Cells;
  /** On a client: the replica that it uses by default. */
  home: NodeId;
  /** On a client: the latest hybrid timestamp that it has observed. */
  latestTimestamp: ClockValue;
}

export type TimeMessage<Kind extends keyof TimeMessages = keyof TimeMessages> = Extract<
  Message<TimeMessages>,
  { readonly kind: Kind }
>;
export type SyncContext = Context<TimeMessages, SyncParams, TimeDisk>;
export type SyncRole<State> = Role<State, TimeMessages, SyncParams, TimeDisk>;
export type StoreContext = Context<TimeMessages, StoreParams, TimeDisk>;
export type StoreRole<State> = Role<State, TimeMessages, StoreParams, TimeDisk>;
