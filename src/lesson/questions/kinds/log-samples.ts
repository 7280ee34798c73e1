/** Questions about logs, for the gallery and the tests: on Figure 8 of the paper. */

import type { Authored, LessonData } from '#/course/schema/lesson';
import type { Question } from '#/course/schema/quiz';
import type { Scenario } from '#/scenario/schema/scenario';
import { lessonOf } from './samples';

const logs = {
  id: 'logs',
  name: 'Logs after an election',
  kind: 'fill-log',
  question:
    'S1 is down. S5 starts an election and wins it. What is in these logs once S3 has the first entry that S5 writes as leader?',
  hints: [
    'What does S5 have where S3 has an entry of term 2?',
    'A leader makes the logs of its followers like its own.',
    'S5 has entries of terms 1 and 3, and writes one of term 5.',
  ],
  reason: 'The leader’s log is the one that counts; what is otherwise in a follower’s is overwritten.',
  variant: {},
  shown: { type: 'sent', from: 'S5', kind: 'RequestVote' },
  at: { type: 'persisted', node: 'S3', key: 'log', nth: 4 },
  when: 'S3 has the first entry that S5 wrote as leader',
  nodes: ['S3', 'S5'],
  entries: 4,
  asksCommitted: true,
  worked: { S3: { terms: [1, 3, 5], committed: 0 }, S5: { terms: [1, 3, 5], committed: 0 } },
  decoys: [
    {
      rows: { S3: { terms: [1, 2, 5], committed: 0 } },
      because: 'The entry of term 2 was on a majority, and on a majority is not yet committed.',
      misconception: 'M16',
      elsewhere: { none: 'S5 has another entry in that place, and a leader never changes its own.' },
    },
  ],
} satisfies Authored<Question>;

const all: readonly unknown[] = [logs];
export const logQuestions = all as readonly Question[];

/** `scenario` is Figure 8. */
export const logLesson = (scenario: Scenario): LessonData => lessonOf(scenario, logQuestions);
