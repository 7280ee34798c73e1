/**
 * Sample questions for the component gallery and tests. A question's `nearMisses` are likely wrong answers, each
 * with its own feedback.
 */

import type { LessonData } from '#/course/schema/lesson';
import type { Question } from '#/course/schema/quiz';
import type { Authored } from '#/engine/scenario/builders/authored';
import type { Scenario } from '#/engine/scenario/schema/scenario';

type Operation = readonly [
  process: string,
  type: 'read' | 'write',
  value: number | null,
  from: number,
  to: number | null,
];

const createRegisterHistory = (operations: readonly Operation[]) => ({
  object: 'register' as const,
  initial: 0,
  operations: operations.map(([process, type, value, start, end]) => ({
    process,
    type,
    ...(value === null ? {} : { value }),
    start,
    end,
  })),
});

const strongestModel = {
  id: 'strongest',
  name: 'The strongest model',
  kind: 'strongest-model',
  question: 'B reads 0 although A’s write of 1 is over. Which is the strongest model this history satisfies?',
  section: 'Questions',
  hints: [
    'Does one order of the two explain both answers?',
    'Sequential consistency lets an order forget the time between clients.',
    'Put the read before the write. Whose own order does that break?',
  ],
  reason: 'One order explains it, the read and then the write; but it turns real time round.',
  subject: createRegisterHistory([
    ['A', 'write', 1, 0, 20],
    ['B', 'read', 0, 30, 50],
  ]),
  options: [
    {
      model: 'linearizable',
      because: 'It would be, had B’s read begun before A’s write was over.',
      misconception: 'own-writes-are-linearizable',
    },
    { model: 'sequential' },
    { model: 'pram', because: 'It asks less: each client may have an order of its own.' },
  ],
  expects: 'sequential',
} satisfies Authored<Question>;

const linearizationPoints = {
  id: 'points',
  name: 'A moment for each operation',
  kind: 'linearization-points',
  question: 'Place the moment at which each operation takes effect, so that every read returns what it did.',
  section: 'Questions',
  hints: [
    'Begin with the reads: what must have been written before each?',
    'A point may stand anywhere inside its own bar.',
    'The read of 2 comes before the read of 1, so the write of 1 must take effect between them.',
  ],
  reason: 'Starting first is not taking effect first.',
  subject: createRegisterHistory([
    ['A', 'write', 1, 0, 100],
    ['B', 'write', 2, 10, 60],
    ['C', 'read', 2, 20, 45],
    ['C', 'read', 1, 70, 95],
    ['B', 'write', 3, 66, null],
  ]),
  expects: 'points',
  nearMisses: [
    { order: [1, 2, 3, 4], because: 'Then the write of 2 is the last word, and nothing returns 1 after it.' },
  ],
} satisfies Authored<Question>;

const noLinearization = {
  ...linearizationPoints,
  id: 'nowhere',
  name: 'Moments in another history',
  question: 'And here: when does each take effect?',
  reason: 'The reads see 1, then 2, then 1 again, and each value is written once.',
  subject: createRegisterHistory([
    ['A', 'write', 1, 0, 100],
    ['B', 'write', 2, 10, 60],
    ['C', 'read', 1, 15, 30],
    ['C', 'read', 2, 42, 55],
    ['C', 'read', 1, 70, 95],
  ]),
  expects: 'none',
  nearMisses: [
    { order: [1, 3, 2, 4, 5], because: 'The last read would have to see 1 after 2 was written over it.' },
  ],
} satisfies Authored<Question>;

const placePartition = {
  id: 'partition',
  name: 'Drawing a partition',
  kind: 'place-partition',
  question:
    'A majority must answer. Part the replicas so that Alice’s write is answered and Bob’s read is not.',
  section: 'Questions',
  hints: [
    'Each client asks the replica beside it.',
    'Two of three replicas are a majority.',
    'Leave A one companion, and take it from B.',
  ],
  reason: 'On the side with two of three replicas there is a majority; on the other there is none.',
  variant: {
    knobs: { policy: 'majority' },
    workload: [
      { at: 300_000, node: 'alice', op: { f: 'write', value: 1 } },
      { at: 900_000, node: 'bob', op: { f: 'read' } },
    ],
  },
  maxSides: 3,
  together: [
    ['A', 'alice'],
    ['B', 'bob'],
  ],
  at: 100_000,
  goal: [
    { count: { type: 'completed', node: 'alice', outcome: 'ok' }, is: 1 },
    { count: { type: 'completed', node: 'bob', outcome: 'ok' }, is: 0 },
  ],
  labels: ['Alice’s write is answered', 'Bob’s read is not'],
  solution: [
    ['A', 'alice', 'C'],
    ['B', 'bob'],
  ],
  nearMisses: [
    {
      sides: [
        ['A', 'alice'],
        ['B', 'bob', 'C'],
      ],
      because: 'C is the third vote, and it went with Bob.',
    },
  ],
} satisfies Authored<Question>;

const tune = {
  id: 'tuned',
  name: 'Choosing settings',
  kind: 'tune',
  question:
    'Bob asks 600 ms after Alice has begun to write 1. Set it up so that both are answered, and Bob reads 1.',
  section: 'Questions',
  hints: [
    'Whom does each replica ask before it answers?',
    'A majority has to be heard, and each of its messages crosses a link.',
    'Let a majority answer, and keep the links short.',
  ],
  reason:
    'A replica that answers from its own copy may be stale. A replica that asks the others has to wait for them.',
  variant: {
    knobs: { policy: 'available', latency: 400 },
    workload: [
      { id: 'alice-writes', at: 300_000, node: 'alice', op: { f: 'write', value: 1 } },
      { id: 'bob-reads', at: 600_000, node: 'bob', op: { f: 'read' } },
    ],
  },
  knobs: ['policy', 'latency'],
  goal: [
    { operation: 'alice-writes', outcome: 'ok' },
    { operation: 'bob-reads', returned: 1 },
  ],
  labels: ['Alice’s write is answered', 'Bob reads 1'],
  solution: { policy: 'majority', latency: 80 },
  nearMisses: [
    { knobs: { policy: 'majority', latency: 400 }, because: 'A gives up before a majority has answered.' },
    { knobs: { policy: 'available', latency: 400 }, because: 'Bob’s replica has not heard of it yet.' },
  ],
} satisfies Authored<Question>;

const fillClocks = {
  id: 'filled',
  name: 'Filling in timestamps',
  kind: 'fill-clocks',
  question: 'A’s clock is ahead of B’s. Which hybrid stamps do these events have?',
  section: 'Questions',
  hints: [
    'Look at what b1 has heard of, and at what its own clock reads.',
    'l is the largest wall clock heard of; c tells apart events that share an l.',
    'At b1 the largest is 11, and it came with the message, with c = 1.',
  ],
  reason: 'B goes on from 11 until its own clock has passed it.',
  clock: 'hlc',
  nodes: ['A', 'B'],
  events: [
    { id: 'a1', node: 'A', kind: 'local', wallMs: 11 },
    { id: 'a2', node: 'A', kind: 'send', message: 'm', wallMs: 11 },
    { id: 'b1', node: 'B', kind: 'receive', message: 'm', wallMs: 4 },
    { id: 'b2', node: 'B', kind: 'local', wallMs: 15 },
  ],
  prefilled: ['a1'],
  expected: [
    [11, 0],
    [11, 1],
    [11, 2],
    [15, 0],
  ],
} satisfies Authored<Question>;

const rawQuestions: readonly unknown[] = [
  strongestModel,
  linearizationPoints,
  noLinearization,
  placePartition,
  tune,
  fillClocks,
];
export const sampleQuestions = rawQuestions as readonly Question[];

/** Builds a lesson from the sample questions. `scenario` must be the three-replica register. */
export function createSampleLesson(scenario: Scenario): LessonData {
  const story = { variant: {}, steps: [] };
  return {
    scenario,
    claims: [],
    quiz: [...sampleQuestions],
    prediction: sampleQuestions[0],
    story,
  } as unknown as LessonData;
}
