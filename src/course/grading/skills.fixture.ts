/** Valid questions of the two skills. */

import { registerHistory } from '../author';
import type { QuestionOf } from '../schema/quiz';

const fields = {
  name: 'A skill',
  question: 'Work it out.',
  section: 'Skills',
  hints: ['Look left.', 'Look right.'],
  reason: 'The rules say so.',
};

/** The reads return 2 and then 1, so only the order 1, 2, 0, 3 works. */
export const pointsQuestion: QuestionOf<'linearization-points'> = {
  ...fields,
  kind: 'linearization-points',
  id: 'points',
  subject: registerHistory(0, [
    ['A', 'write', 1, 0, 100],
    ['B', 'write', 2, 10, 60],
    ['C', 'read', 2, 20, 50],
    ['C', 'read', 1, 70, 90],
  ]),
  expects: 'points',
};

export const noOrderQuestion: QuestionOf<'linearization-points'> = {
  ...pointsQuestion,
  id: 'no-order',
  subject: registerHistory(0, [
    ['A', 'write', 1, 0, 100],
    ['B', 'read', 1, 10, 40],
    ['C', 'read', 0, 50, 80],
  ]),
  expects: 'none',
};

/** A's clock is ahead of B's, and A sends B a message. */
export const clocksQuestion: QuestionOf<'fill-clocks'> = {
  ...fields,
  kind: 'fill-clocks',
  id: 'clocks',
  clock: 'hlc',
  nodes: ['A', 'B'],
  events: [
    { id: 'p', node: 'A', kind: 'local', wallMs: 11 },
    { id: 'q', node: 'A', kind: 'send', message: 'm', wallMs: 11 },
    { id: 'r', node: 'B', kind: 'receive', message: 'm', wallMs: 4 },
    { id: 's', node: 'B', kind: 'local', wallMs: 5 },
    { id: 't', node: 'B', kind: 'local', wallMs: 15 },
  ],
  prefilled: ['p', 'q'],
};
