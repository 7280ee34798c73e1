/** The messages, parameters and durable state of primary–replica failover. */

import type { Context, NodeId, Role } from '#/engine/sim';

/** An order in a database's log. Its position, from 1, is the order number. */
export type LogEntry = { readonly id: number; readonly epoch: number };

/** A primary's confirmation that an order is saved under a number. */
export type Receipt = { readonly id: number; readonly number: number; readonly epoch: number };

export type DatabaseStatus = {
  /** The epoch in which the database is the primary, or null for a replica. */
  readonly primaryEpoch: number | null;
  readonly length: number;
  /** The epoch of the last entry; 0 for an empty log. */
  readonly lastEpoch: number;
};

export interface FailoverMessages {
  order: { readonly epoch: number; readonly ids: readonly number[] };
  saved: { readonly receipts: readonly Receipt[] };
  /** `entries` follow the first `offset` entries, the last of which has `previousEpoch`. */
  replicate: {
    readonly epoch: number;
    readonly offset: number;
    readonly previousEpoch: number;
    readonly entries: readonly LogEntry[];
  };
  stored: { readonly epoch: number; readonly length: number };
  /** Asks for the log from `offset`. A higher `epoch` tells a primary that it has been replaced. */
  rejected: { readonly epoch: number; readonly offset: number };
  probe: { readonly round: number };
  status: DatabaseStatus & { readonly round: number };
  promote: { readonly epoch: number };
}

export const PROMOTION_POLICIES = ['most up to date', 'last listed'] as const;

export interface FailoverParams {
  readonly ordersPerSecond: number;
  /** How long an entry stays on the primary before it is sent. The last database waits twice as long. */
  readonly lagUs: number;
  /** How many replicas must store an order before it is confirmed. 0 is asynchronous replication. */
  readonly replicasToWaitFor: number;
  /** Which of the databases that answer a probe becomes the primary. */
  readonly promotion: (typeof PROMOTION_POLICIES)[number];
  /** Whether a failover waits until every replica has answered. */
  readonly needsAllReplicas: boolean;
  /** How long the shop waits for a confirmation before it probes the databases. */
  readonly replyTimeoutUs: number;
}

export type Primary = { readonly node: NodeId; readonly epoch: number };

export interface FailoverDisk {
  /** Databases only. The epoch increases with every failover. */
  membership: { readonly epoch: number; readonly isPrimary: boolean };
  log: readonly LogEntry[];
  /** The remaining keys are the shop's. `primary` is absent until the first failover. */
  primary: Primary;
  'orders placed': number;
  'probe round': number;
  receipts: readonly Receipt[];
}

/** The value of the `promotion` effect: the new primary's epoch and the order IDs in its log. */
export type Promotion = { readonly epoch: number; readonly ids: readonly number[] };

export type FailoverContext = Context<FailoverMessages, FailoverParams, FailoverDisk>;
export type FailoverRole<State> = Role<State, FailoverMessages, FailoverParams, FailoverDisk>;
