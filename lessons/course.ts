/**
 * The course's parts and their lessons, in reading order, and which of them are essential. Each slug names a
 * folder beside this file. Lesson numbers, navigation and the weeks of a semester are derived from it. It can't
 * import anything.
 */

// biome-ignore format: One lesson per line, so that moving a lesson moves a line.
export const parts = [
  {
    title: 'Unknown outcomes and the eight fallacies',
    lessons: [
      'neither',
      'network-is-reliable',
      'latency-is-zero',
      'bandwidth-is-infinite',
      'network-is-secure',
      'topology-does-not-change',
      'one-administrator',
      'transport-is-free',
      'network-is-homogeneous',
    ],
  },
  {
    title: 'Replication and CAP',
    lessons: [
      'failover',
      'cap',
      'pacelc',
    ],
  },
  {
    title: 'Consistency models',
    lessons: [
      'linearizability',
      'sequential',
      'causal',
      'eventual',
      'spectrum',
      'crdts',
    ],
  },
  {
    title: 'Clocks',
    lessons: [
      'clocks',
      'unique-ids',
      'lamport',
      'vector-clocks',
      'hybrid-clocks',
      'central-time',
    ],
  },
  {
    title: 'Timeouts and retries',
    lessons: [
      'timeouts',
      'retries',
      'idempotency-keys',
    ],
  },
  {
    title: 'Failure modes',
    lessons: [
      'partial-failure',
      'split-brain',
      'byzantine',
      'cascading',
    ],
  },
  {
    title: 'Overload and scale',
    lessons: [
      'circuit-breaker',
      'bulkheads',
      'caches',
      'sharding',
    ],
  },
  {
    title: 'Transactions and messages',
    lessons: [
      'isolation',
      'two-phase-commit',
      'sagas',
      'outbox',
      'logs-and-consumers',
      'job-queues',
    ],
  },
  {
    title: 'Consensus',
    lessons: [
      'raft',
      'raft-log',
      'paxos',
    ],
  },
  {
    title: 'Promises to users',
    lessons: [
      'optimistic-ui',
      'correct',
      'starting-small',
    ],
  },
];

/** The lessons that the final test covers. A learner may skip the others, so none of these may rely on one. */
export const essentials = [
  'neither',
  'network-is-reliable',
  'latency-is-zero',
  'failover',
  'cap',
  'linearizability',
  'eventual',
  'clocks',
  'lamport',
  'retries',
  'idempotency-keys',
  'partial-failure',
  'split-brain',
  'cascading',
  'circuit-breaker',
  'outbox',
  'starting-small',
];

/** The Breaks that end the final test, as puzzle ids. No lesson or list shows them. */
export const finalBreaks = ['lamp-back-on', 'forget-the-parcel'];
