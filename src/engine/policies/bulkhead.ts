/**
 * A bulkhead (Nygard, Release It!): workers are either shared, or split so that heavy jobs cannot starve
 * quick ones. Each compartment is a separate pool, chosen when a job arrives. After a layout change, the old
 * compartments take no new jobs and drain with the workers they had.
 */

import { createPool, type Pool, type PoolPolicy } from './pool';

export const LAYOUTS = ['shared', 'split'] as const;

export interface BulkheadPolicy {
  readonly layout: (typeof LAYOUTS)[number];
  /** The workers reserved for heavy jobs when split. Each side gets at least one, even if the total is one. */
  readonly heavyWorkers: number;
}

const COMPARTMENTS = ['all', 'quick', 'heavy'] as const;
export type Compartment = (typeof COMPARTMENTS)[number];
export type Compartments = Record<Compartment, Pool>;

export const createCompartments = (nowUs: number): Compartments => ({
  all: createPool(nowUs),
  quick: createPool(nowUs),
  heavy: createPool(nowUs),
});

export function selectCompartment({ layout }: BulkheadPolicy, isHeavy: boolean): Compartment {
  if (layout === 'shared') return 'all';
  if (isHeavy) return 'heavy';
  return 'quick';
}

/** Derives a compartment's policy from the overall one. Each compartment gets the full queue capacity. */
export function getCompartmentPolicy(
  policy: PoolPolicy,
  { heavyWorkers }: BulkheadPolicy,
  compartment: Compartment,
): PoolPolicy {
  if (compartment === 'all') return policy;
  const heavyCount = Math.max(1, Math.min(heavyWorkers, policy.workers - 1));
  return {
    ...policy,
    workers: compartment === 'heavy' ? heavyCount : Math.max(1, policy.workers - heavyCount),
  };
}
