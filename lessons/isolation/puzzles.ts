import { adapt, definePuzzles, lose, message, ms, not, now, run, say } from '#/course/author';
import scenario from './scenario';

const failures = [
  say(
    'Both read 0 and wrote 1, so two sales added only 1. Read Committed allows that.',
    run.violates('no update is lost'),
  ),
  say(
    'Ann’s commit worked, and only its answer was lost. She retried, so her sale was counted twice.',
    run.violates('no sale commits twice'),
  ),
  say(
    'The database aborted Ben’s transaction, because Ann had changed the counter. Ben didn’t retry, so his sale is missing.',
    not(run.counts('counter', 2)),
  ),
];

export default definePuzzles(
  {
    kind: 'break',
    id: 'three-sales-one-count',
    title: 'Make three sales count as one',
    rules:
      'Ann sells two pizzas, and Ben sells one. Each sale is a transaction: read the counter, set it one higher, and commit. Setting locks the counter until the commit. Reading takes no lock.',
    concept: 'Lost update',
    hints: [
      'The last commit decides what the counter says. What must that transaction have read?',
      'Ann’s second sale always sees her first. Ben’s sale doesn’t have to see either.',
    ],
    scenario,
    variant: {
      params: { backoffUs: 0 },
      workload: ['ann', 'ann', 'ben'].map((node) => ({ at: 0, node, op: { f: 'run' } })),
    },
    network: { holds: ['select', 'update', 'commit'], untilUs: ms },
    goals: [
      say('3 sales commit', run.counts('sold', 3)),
      say('The counter says 1', run.counts('counter', 1)),
    ],
    explanations: [
      say(
        'Ben read 0, and wrote 1 after both of Ann’s sales. The lock made the writes take turns, but nothing checked that Ben’s read was still true. Read Committed, PostgreSQL’s default isolation level, allows this.',
      ),
    ],
    deadEnds: [
      say(
        'Ben hasn’t read yet, and the counter is already 1. The last sale will write at least 2.',
        now.node('ben', { state: { attempt: { read: null } } }),
      ),
      say('Ben’s write comes too early. Ann’s second sale will follow it, and write 2 or 3.'),
    ],
    fix: { variant: { knobs: { level: 'serializable' } } },
  },
  {
    kind: 'defend',
    id: 'count-each-sale',
    title: 'Count each sale exactly once',
    rules:
      'Ann and Ben each sell a pizza, so the counter must end at 2. Here, Serializable aborts a sale whose read is out of date. An answer from the database may get lost, which causes a timeout error.',
    concept: 'Serializable, with retries',
    hints: ['An abort proves that nothing was saved. What does a timeout after “commit” prove?'],
    scenario: adapt(scenario, { playbackUsPerSecond: 120 * ms }),
    choices: [
      {
        label: 'Isolation level',
        options: [
          { id: 'read-committed', label: 'Read Committed', variant: { knobs: { level: 'read committed' } } },
          { id: 'serializable', label: 'Serializable', variant: { knobs: { level: 'serializable' } } },
        ],
      },
      {
        label: 'Retry the sale',
        options: [
          { id: 'never', label: 'Never', variant: { knobs: { retry: 'never' } } },
          { id: 'always', label: 'On any error', variant: { knobs: { retry: 'always' } } },
          { id: 'aborted', label: 'If aborted', variant: { knobs: { retry: 'if rolled back' } } },
        ],
      },
    ],
    trials: [
      {
        title: 'Two sales at once',
        failures,
        success: 'The database aborted Ben’s first try, and his retry read the new counter.',
      },
      {
        title: 'An answer is lost',
        variant: {
          params: { timeoutUs: 500 * ms },
          script: [lose(message('database', 'ann', 'committed'), 25 * ms)],
        },
        failures,
        success: 'Ann’s commit worked. She got no answer, and didn’t repeat the sale.',
      },
    ],
    explanation:
      'Serializable turns the lost update into an abort, which is safe to retry. A commit without an answer is different: it may have worked. Look the sale up, or give it an idempotency key, before you retry it.',
  },
);
