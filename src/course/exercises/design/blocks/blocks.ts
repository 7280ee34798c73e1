/** The building blocks that a design can declare, as plain data. Each is one node, which the lab runs. */

import type { IconName } from '#/engine/contracts/labels';
import { type Json, MAX_TIME_US } from '#/engine/sim';

export type Fields = Readonly<Record<string, Json>>;

/** A row of a table, a message in a queue, or a request that a service has carried out. */
export type BlockRecord = Fields & { readonly id: string | number };

/** How the history reports a write. `record` is null if it was deleted. */
export type BlockChange = { readonly id: BlockRecord['id']; readonly record: BlockRecord | null };

export interface TableOptions {
  /** Each entry is the columns of one unique key, besides `id`. */
  readonly unique: readonly (readonly string[])[];
  readonly rows: readonly BlockRecord[];
}

export interface QueueOptions {
  readonly consumers: readonly string[];
  readonly visibilityTimeoutMs: number;
  /** Null for no limit. */
  readonly maxAttempts: number | null;
}

export interface ServiceOptions {
  /** Whether the service honours idempotency keys, or for how many ms it does. */
  readonly idempotencyKeys: boolean | number;
  readonly durationMs: number;
  /** A condition on the bodies of the requests that it declines. */
  readonly declines: Fields | null;
}

/** The collections of each block, by name. A block without any doesn't exist. */
export interface Blocks {
  readonly tables: Readonly<Record<string, TableOptions>>;
  readonly queues: Readonly<Record<string, QueueOptions>>;
  readonly services: Readonly<Record<string, ServiceOptions>>;
}

/** The key of a block in the declaration, and in a check's argument. */
export type BlockKey = keyof Blocks;

/** `id` names the block's node, and the global through which code uses it. */
export const BLOCKS = {
  tables: { id: 'db', label: 'Database', icon: 'database', noun: 'table' },
  queues: { id: 'queue', label: 'Queue', icon: 'mail', noun: 'queue' },
  services: { id: 'service', label: 'Service', icon: 'globe', noun: 'service' },
} as const satisfies Record<BlockKey, { id: string; label: string; icon: IconName; noun: string }>;

export const BLOCK_KEYS = Object.keys(BLOCKS) as readonly BlockKey[];

export const MAX_DURATION_MS = MAX_TIME_US / 1000;

export const listBlockKeys = (blocks: Blocks): readonly BlockKey[] =>
  BLOCK_KEYS.filter((key) => Object.keys(blocks[key]).length > 0);

/** Returns the names under which checks read the collections, such as `tables.orders`. */
export const listCollections = (blocks: Blocks): readonly string[] =>
  BLOCK_KEYS.flatMap((key) => Object.keys(blocks[key]).map((name) => `${key}.${name}`));

export const isFields = (value: Json | undefined): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const isId = (value: Json | undefined): value is BlockRecord['id'] =>
  Number.isFinite(value) || (typeof value === 'string' && value.length <= 80);

export const isDuration = (value: Json | undefined): value is number =>
  typeof value === 'number' && value >= 0 && value <= MAX_DURATION_MS;

/** Returns a record's key on its block's disk, such as `orders 7` or `users 'ann'`. */
export const getRecordKey = (collection: string, id: BlockRecord['id']): string =>
  `${collection} ${typeof id === 'string' ? `'${id}'` : id}`;

/** A missing field is null, as in SQL. */
export const getField = (fields: Json, name: string): Json =>
  isFields(fields) && Object.hasOwn(fields, name) ? (fields[name] as Json) : null;

/** Returns a text for each unique key of a row. Two rows conflict if they share one. Null conflicts with nothing. */
export const listUniqueKeys = (table: string, { unique }: TableOptions, row: BlockRecord): string[] => [
  getRecordKey(table, row.id),
  ...unique.flatMap((columns) => {
    const values = columns.map((column) => getField(row, column));
    return values.includes(null) ? [] : `${table} (${columns.join(', ')}) ${JSON.stringify(values)}`;
  }),
];
