/** Small systems for tests. */

import type { Fault } from './fault';
import {
  type Call,
  createCall,
  createPart,
  DEFAULT_USERS,
  type Part,
  type System,
  type Users,
} from './system';
import { computeHealthy, computeRow, type FaultRow } from './table';

/** Creates a system with one kind of request, which starts at the first part. */
export const createSystem = (
  perSecond: number,
  parts: readonly Part[],
  calls: readonly Call[],
  users: Partial<Users> = {},
): System => ({
  name: 'Test',
  kinds: [{ id: 'buy', name: 'Check out', perSecond, entry: (parts[0] as Part).id }],
  parts,
  calls,
  users: { ...DEFAULT_USERS, ...users },
});

/** Computes one row, which must have been simulated. */
export function runCase(
  system: System,
  fault: Fault | null,
): FaultRow & { readonly measures: NonNullable<FaultRow['measures']> } {
  const healthy = computeHealthy(system);
  const row = fault ? computeRow(system, fault, healthy.baseline) : healthy.row;
  if (!row.measures) throw new Error('The case is too large to simulate.');
  return { ...row, measures: row.measures };
}

/** 200 check-outs per second on 200 threads. Each takes 410 ms, of which the optional fraud check takes 80 ms. */
export const CHECKOUT = createSystem(
  200,
  [
    createPart('app', 'App', { workers: 200, workMs: 20 }),
    createPart('fraud', 'Fraud', { workers: 100, workMs: 80 }),
    createPart('pay', 'Payments', { workers: 2000, workMs: 300 }),
    createPart('db', 'Database', {
      type: 'database',
      workers: 20,
      workMs: 9,
      replicas: 2,
      failoverMs: 30_000,
    }),
    createPart('queue', 'Mail queue', { type: 'queue' }),
    createPart('mailer', 'Mailer', { workers: 5, workMs: 20 }),
  ],
  [
    createCall('app', 'fraud', { isOptional: true, timeoutMs: 2000 }),
    createCall('app', 'pay', { effect: 'keyed', timeoutMs: 5000 }),
    createCall('app', 'db'),
    createCall('app', 'queue'),
    createCall('queue', 'mailer'),
  ],
  { slowMs: 2000, patienceMs: 5000 },
);
