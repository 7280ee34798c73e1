/** Readers need the field's words to search and to pass exams, so a lesson names each idea before its quiz. */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import type { LessonData } from '../../course/schema/lesson';
import { readLessons } from './read-lessons';

/** The glossary terms whose idea is taught only after the quiz. All others must be named before it. */
const OPTIONAL_TERMS: Readonly<Record<string, readonly string[]>> = {
  pacelc: ['sloppy quorum'],
  linearizability: ['locality', 'strict serializability'],
  eventual: ['anti-entropy'],
  spectrum: ['causal+'],
  'partial-failure': ['system model', 'partial synchrony', 'gray failure'],
  byzantine: ['Sybil attack'],
  caches: ['cold cache'],
  isolation: ['dirty read', 'read skew', 'MVCC', 'two-phase locking'],
  'two-phase-commit': ['heuristic decision'],
  sagas: ['choreography'],
  outbox: ['change data capture'],
  'logs-and-consumers': ['poison message', 'dead-letter queue'],
  raft: ['CheckQuorum', 'bully algorithm', 'ring election'],
  paxos: ['FLP result', 'agreement', 'validity', 'termination'],
};

/** The names of ideas that a lesson teaches, but that another lesson defines, or none. */
const OTHER_TERMS: Readonly<Record<string, readonly string[]>> = {
  neither: ['idempotent', 'two generals problem'],
  'network-is-reliable': ['retransmission', 'atomic', 'idempotent'],
  'latency-is-zero': ['round-trip time', 'propagation delay'],
  'bandwidth-is-infinite': ['bounded queue', 'load shedding', 'bottleneck'],
  'network-is-secure': ['plaintext', 'ciphertext', 'key exchange', 'digital signature', 'nonce'],
  'topology-does-not-change': ['stale'],
  'one-administrator': ['breaking change'],
  'transport-is-free': ['serialization', 'polling interval'],
  'network-is-homogeneous': ['round-trip time', 'percentile', 'exponential backoff'],
  failover: ['follower', 'fencing', 'term'],
  cap: ['quorum', 'strong consistency'],
  pacelc: ['quorum', 'consistency level'],
  linearizability: ['atomic', 'real-time order'],
  sequential: ['state-machine replication', 'sticky session'],
  causal: ['total order'],
  eventual: ['read your writes', 'stale read', 'conflict resolution'],
  spectrum: ['consistency model', 'strong consistency', 'compare-and-set'],
  crdts: ['tombstone', 'add-wins', 'garbage collection', 'invariant'],
  clocks: ['lost update', 'last writer wins', 'compare-and-set'],
  lamport: ['clock skew', 'causality', 'partial order', 'total order'],
  'vector-clocks': ['logical clock', 'partial order', 'conflict resolution'],
  'hybrid-clocks': ['logical clock', 'physical clock', 'clock skew'],
  'central-time': ['logical clock', 'real-time order', 'single point of failure'],
  timeouts: ['utilisation', 'throughput', 'cancellation', 'FIFO'],
  retries: ['idempotent', 'seed', 'capped'],
  'idempotency-keys': [
    'race condition',
    'check-then-act',
    'deduplication',
    'rollback',
    'unique constraint',
    'exactly once',
  ],
  'partial-failure': ['false positive', 'synchronous', 'asynchronous', 'standby', 'failover'],
  'split-brain': ['quorum', 'follower', 'epoch', 'STONITH', 'compare-and-set'],
  byzantine: [
    'Byzantine agreement',
    'validity',
    'digital signature',
    'synchronous',
    'checksum',
    'end-to-end',
  ],
  cascading: ['goodput', 'load shedding', 'token bucket', 'backoff', 'jitter', 'transient error'],
  'circuit-breaker': ['sliding window', 'fallback', 'thread exhaustion'],
  bulkheads: ['semaphore', 'connection pool', 'fault isolation', 'graceful degradation'],
  caches: ['race condition', 'thundering herd', 'single flight', 'TTL'],
  sharding: ['horizontal partitioning', 'skew', 'hot spot', 'hash sharding', 'range sharding', 'cardinality'],
  isolation: ['ACID', 'atomicity', 'read-modify-write', 'lost update', 'optimistic locking'],
  'two-phase-commit': [
    'prepare phase',
    'commit phase',
    'write-ahead log',
    'commit point',
    'blocking',
    'single point of failure',
    'cooperative termination',
  ],
  sagas: [
    'local transaction',
    'pivot',
    'tombstone',
    'idempotent',
    'commutative',
    'backward recovery',
    'forward recovery',
  ],
  outbox: ['producer', 'consumer', 'at-least-once', 'inbox', 'deduplication', 'atomic'],
  'logs-and-consumers': [
    'producer',
    'topic',
    'at most once',
    'at least once',
    'idempotent consumer',
    'compare-and-set',
  ],
  'job-queues': ['redelivery', 'at-least-once', 'acknowledgement', 'idempotent', 'dual write'],
  raft: ['quorum', 'leader election', 'RequestVote', 'split brain'],
  'raft-log': ['quorum', 'AppendEntries', 'commit index', 'consistency check', 'stale read', 'linearizable'],
  paxos: ['consensus', 'quorum', 'duelling proposers', 'safety', 'liveness'],
  'optimistic-ui': ['pending', 'rollback', 'tombstone'],
  correct: ['specification', 'counterexample', 'silent failure'],
  'starting-small': ['resilience pattern', 'idempotent', 'retry budget', 'reconciliation', 'postmortem'],
};

/** Glossary terms and synonyms that quizzes use in their everyday sense. */
const EVERYDAY_WORDS = ['agreement', 'breaker', 'cache', 'DNS', 'promise', 'request ID'];

/** Textbook notation, which a reader can't guess. */
const NOTATIONS = [/\b[RW]\([a-z]\)\d/, /\bp\d\d\b/, /\bR \+ W\b/, /\bW > N\/2/, /\b[ABC]\d [ABC]\d\b/];

const lessons = readLessons('.');
const glossary = lessons.flatMap(({ terms }) => terms.map(({ term, also }) => [term, ...also]));

/** Matches a name or its plural, in any case, with spaces or hyphens. */
const toPattern = (name: string): RegExp =>
  new RegExp(`\\b${name.replace(/[+.]/g, '\\$&').replace(/[ -]/g, '[ -]')}s?(?!\\w)`, 'i');

const hasName = (text: string, names: readonly string[]): boolean =>
  names.some((name) => toPattern(name).test(text));

/** Returns the article up to its quiz, without the front matter, link targets and file names. */
function readMainText(folder: string): string {
  const [mainPath = ''] = readFileSync(`${folder}/lesson.mdx`, 'utf8').split('<Quiz');
  return mainPath.replace(/^---[\s\S]*?\n---|\]\([^)]*\)|\b(?:id|of|puzzle|file)="[^"]*"/g, '');
}

/** Lists the phrases in a question's data. Ids have no spaces, and `checks` and variants aren't shown. */
function listPhrases(value: unknown): string[] {
  if (typeof value === 'string') return value.includes(' ') ? [value] : [];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) =>
    key === 'checks' || key === 'variant' ? [] : listPhrases(child),
  );
}

it('lists only lessons of the course', () => {
  expect(lessons.map(({ slug }) => slug)).toEqual(
    expect.arrayContaining(Object.keys({ ...OPTIONAL_TERMS, ...OTHER_TERMS })),
  );
});

describe.each(lessons)('the lesson $slug', ({ slug, folder, terms }) => {
  const text = readMainText(folder);

  it('names its glossary terms before the quiz, except the optional ones', () => {
    const unnamed = terms.filter(({ term, also }) => !hasName(text, [term, ...also]));
    expect(new Set(unnamed.map(({ term }) => term))).toEqual(new Set(OPTIONAL_TERMS[slug]));
  });

  it('names the other ideas that it teaches before the quiz', () => {
    expect((OTHER_TERMS[slug] ?? []).filter((name) => !hasName(text, [name]))).toEqual([]);
  });

  it('shows each glossary term and notation before its questions use it', async () => {
    const { quiz, finalQuestion }: LessonData = await import(
      pathToFileURL(resolve(folder, 'lesson.ts')).href
    );
    const questions = listPhrases([quiz, finalQuestion]).join('\n');
    expect(questions).toContain('?');
    const newTerms = glossary
      .filter((names) => !hasName(text, names))
      .flat()
      .filter((name) => !EVERYDAY_WORDS.includes(name) && hasName(questions, [name]));
    const newNotations = NOTATIONS.filter((notation) => notation.test(questions) && !notation.test(text));
    expect([...newTerms, ...newNotations]).toEqual([]);
  });
});
