/** The messages, parameters and recorded effects of the `cache-aside` protocol. Prices are in dollars. */

import type { Role } from '#/engine/sim';

/** `leases` also writes first. */
export const INVALIDATIONS = ['write first', 'delete first', 'leases'] as const;
export type Invalidation = (typeof INVALIDATIONS)[number];

export const INITIAL_PRICE = 10;

export type PriceChange = { readonly id: string; readonly price: number };

/** `id` names the read or the price change that a message belongs to. */
export interface CacheMessages {
  get: { id: string };
  hit: { id: string; price: number };
  miss: { id: string; lease: number | null };
  /** A miss while another read has the lease. */
  wait: { id: string };
  set: { price: number; lease: number | null };
  query: { id: string };
  row: { id: string; price: number };
  rejected: { id: string };
  write: PriceChange;
  written: { id: string };
  delete: { id: string };
  deleted: { id: string };
}

export interface CacheParams {
  design: Invalidation;
  coalesces: boolean;
  /** 0 means that entries never expire. */
  ttlUs: number;
  queryUs: number;
  /** The most queries that the database runs at once. */
  connections: number;
  /** The number of reads in a `crowd` or `stream` operation, and the time between their starts. */
  crowdSize: number;
  crowdGapUs: number;
  /** How long the writer waits for a confirmation before it repeats a step. */
  resendUs: number;
}

export interface CacheDisk {
  changes: readonly PriceChange[];
}

export type CacheRole<State> = Role<State, CacheMessages, CacheParams, CacheDisk>;

/** The names of the recorded effects. */
export const EFFECTS = {
  /** The cache stores a price, which is the value. */
  filled: 'filled',
  /** The cache's entry is deleted or expires. */
  emptied: 'emptied',
  /** A delete reaches the cache. The value is what it removes: an `entry`, a `lease` or `nothing`. */
  deleted: 'deleted',
  /** The cache refuses a set of a price, which is the value. */
  refused: 'refused',
  /** The database starts a query. */
  queried: 'queried',
  /** The database has no connection for a query. */
  rejected: 'rejected',
} as const;

export const formatPrice = (price: number): string => `$${price}`;
