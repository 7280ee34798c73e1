import { expect, it } from 'vitest';
import { lessons } from '#/course/results/lesson-results.fixture';
import { findOverlaps } from './find-overlaps.fixture';

/** Lessons whose scenes haven't been redrawn to leave room. This list may only shrink. */
const KNOWN_OVERLAPS: readonly string[] = [
  'bandwidth-is-infinite',
  'byzantine',
  'caches',
  'causal',
  'central-time',
  'circuit-breaker',
  'clocks',
  'crdts',
  'failover',
  'hybrid-clocks',
  'idempotency-keys',
  'isolation',
  'job-queues',
  'lamport',
  'linearizability',
  'logs-and-consumers',
  'one-administrator',
  'optimistic-ui',
  'outbox',
  'pacelc',
  'partial-failure',
  'paxos',
  'raft-log',
  'sequential',
  'spectrum',
  'starting-small',
  'topology-does-not-change',
  'transport-is-free',
  'two-phase-commit',
  'unique-ids',
  'vector-clocks',
];

const slugs = lessons.map(([slug]) => slug);

it.each(slugs.filter((slug) => !KNOWN_OVERLAPS.includes(slug)))('covers nothing in %s', async (slug) => {
  expect(await findOverlaps(slug, 5)).toEqual([]);
});

it.each(KNOWN_OVERLAPS)('lists %s only while it has an overlap', async (slug) => {
  expect(await findOverlaps(slug, 1)).not.toEqual([]);
});
