/** The addresses of the coding exercises and the fuzzer's page, last in 2.0, and of the design editor, last in 3.2. */

export interface RetiredAddress {
  /** Relative to the base. */
  readonly path: string;
  readonly kind: 'exercise' | 'design' | 'fuzzer';
  /** The slug of the lesson on the same topic. Without it, the page leads to the course. */
  readonly lesson?: string;
  /** The key of its code in the learner's progress. */
  readonly exercise?: string;
}

/** Each of these had an exercise with the same slug. */
const LESSONS_WITH_EXERCISE = [
  'caches',
  'crdts',
  'eventual',
  'idempotency-keys',
  'lamport',
  'linearizability',
  'logs-and-consumers',
  'neither',
  'network-is-reliable',
  'outbox',
  'raft',
  'sagas',
  'split-brain',
  'vector-clocks',
];

const describeExercise = (exercise: string, lesson: string): RetiredAddress => ({
  path: `exercises/${exercise}/`,
  kind: 'exercise',
  lesson,
  exercise,
});

export const RETIRED_PAGES: readonly RetiredAddress[] = [
  { path: 'chaos/', kind: 'fuzzer', lesson: 'correct' },
  { path: 'design/', kind: 'design', lesson: 'correct', exercise: 'design' },
  { path: 'exercises/', kind: 'exercise' },
  { path: 'exercises/design/', kind: 'design', lesson: 'correct', exercise: 'design' },
  ...LESSONS_WITH_EXERCISE.map((slug) => describeExercise(slug, slug)),
  describeExercise('raft-election', 'raft'),
  ...['replication', 'recovery', 'retries', 'reads'].map((stage) =>
    describeExercise(`raft-${stage}`, 'raft-log'),
  ),
];
