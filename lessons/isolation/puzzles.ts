import { adapt, definePuzzles, goal, ms, not, now, run, say } from '#/course/author';
import brief from './brief';
import scenario from './scenario';

const isKitchenEmpty = run.violates('a cook stays on duty');
const isAborted = now.node('ben', { state: { attempt: { failure: { reason: '40001' } } } });
const isUpdateLost = run.violates('no update is lost');

export default definePuzzles(
  {
    kind: 'break',
    id: 'three-sales-one-count',
    title: 'Make three sales count as one',
    rules:
      'Ann sells two pizzas, and Ben sells one. Each sale is a <Term>transaction</Term>: read the counter, set it one higher, and commit. Setting locks the counter until the commit. Reading takes no lock. Leave the counter at 1. You choose the order in which their statements arrive.',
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
      goal('3 sales commit', 'Not all 3 sales committed', run.counts('sold', 3)),
      goal('The counter says 1', 'The counter doesn’t say 1', run.counts('counter', 1)),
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
    outcomes: [
      {
        when: [isUpdateLost],
        decidedBy: [{ type: 'delivered', to: 'ben', nth: 1 }],
        text: '{sold} pizzas sold, but only {counter} counted',
        status: 'violated',
        reaction: { person: 'Ann', mood: 'upset', says: 'One sale overwrote another!' },
      },
      { when: [not(isUpdateLost)], text: 'Counted right, but only {sold} of 3 sold', status: 'degraded' },
    ],
    fix: { variant: { knobs: { level: 'serializable' } } },
  },
  brief,
  {
    kind: 'defend',
    id: 'keep-a-cook',
    replaces: ['count-each-sale'],
    title: 'Keep a cook in the kitchen',
    rules:
      'In a PostgreSQL <Term>transaction</Term>, Ann and Ben each count the cooks on duty, and sign off in their own row if there are two. A cook must stay, and neither may see an error. Choose <Term>Read Committed</Term>, <Term>Repeatable Read</Term> or <Term>Serializable</Term>, and change the app, which doesn’t retry yet.',
    concept: 'Write skew',
    hints: [
      'Ann’s decision relies on a row that she doesn’t write. What keeps that row from changing?',
      'The database can make Ben wait, or abort his transaction. What must the app do after an abort?',
    ],
    scenario: adapt(scenario, { playbackUsPerSecond: 120 * ms }),
    variant: { knobs: { job: 'sign off', retry: 'never' } },
    choices: [
      {
        label: 'Isolation level',
        options: [
          { id: 'read-committed', label: 'Read Committed', variant: { knobs: { level: 'read committed' } } },
          {
            id: 'repeatable-read',
            label: 'Repeatable Read',
            variant: { knobs: { level: 'repeatable read' } },
          },
          { id: 'serializable', label: 'Serializable', variant: { knobs: { level: 'serializable' } } },
        ],
      },
      {
        label: 'Change the app',
        options: [
          { id: 'atomic', label: 'Count in the UPDATE', variant: { knobs: { fix: 'atomic' } } },
          { id: 'retry', label: 'Retry if aborted', variant: { knobs: { retry: 'if rolled back' } } },
          { id: 'lock-all', label: 'Lock both rows', variant: { knobs: { fix: 'lock all' } } },
        ],
      },
    ],
    trials: [
      {
        title: 'The lab attacks',
        variant: {
          params: { backoffUs: 0 },
          workload: ['ann', 'ben'].map((node) => ({ at: 0, node, op: { f: 'run' } })),
        },
        network: { holds: ['select', 'update', 'commit'], untilUs: ms },
        failures: [
          say(
            'Both snapshots showed two cooks. Ann and Ben wrote different rows, so Repeatable Read saw no conflict.',
            isKitchenEmpty,
            now.params({ level: 'repeatable read' }),
          ),
          say(
            'Each UPDATE counted two cooks, because neither had committed. An UPDATE locks only the row that it changes.',
            isKitchenEmpty,
            now.params({ fix: 'atomic' }),
          ),
          say(
            'Both counted two cooks, and wrote different rows. Read Committed aborted neither, so there was nothing to retry.',
            isKitchenEmpty,
          ),
        ],
        success:
          'The lab tried every order and loss of both transactions’ statements, and a cook always stayed.',
      },
      {
        title: 'Both ask at once',
        failures: [
          say(
            'Ben waited for the locks, but then Ann’s row was newer than his snapshot. The abort is safe, but this level needs a retry loop.',
            isAborted,
            now.params({ fix: 'lock all' }),
          ),
          say(
            'Serializable is a right fix: it saved the kitchen by aborting Ben’s transaction. Now the app must run that transaction again.',
            isAborted,
          ),
          say('Both counted two cooks, and both signed off.', isKitchenEmpty),
        ],
        success: 'In the end, Ben counted one cook, and stayed.',
      },
    ],
    outcomes: [
      {
        when: [isKitchenEmpty],
        decidedBy: [{ type: 'delivered', from: 'database', nth: 2 }],
        text: 'Both signed off: the kitchen is empty',
        status: 'violated',
        reaction: { person: 'Ann', mood: 'annoyed', says: 'I thought Ben was staying!' },
      },
      {
        when: [isAborted],
        text: 'Safe, but Ben’s transaction needs a retry',
        status: 'degraded',
        reaction: { person: 'Ben', mood: 'annoyed', says: 'We clashed, and I can’t retry!' },
      },
      {
        when: [run.counts('onDuty', 1), now.node('ben', { state: { attempt: { result: 'stays' } } })],
        text: 'Ann signed off, so Ben stayed',
        status: 'ok',
        reaction: { person: 'Ben', mood: 'calm', says: 'I’ll watch the oven.' },
      },
    ],
    explanation:
      'Two fixes work: Serializable with retries, or locking every row you read at Read Committed. But row locks don’t stop new rows. For a rule that an INSERT can break, such as “at most two cooks”, use Serializable.',
  },
);
