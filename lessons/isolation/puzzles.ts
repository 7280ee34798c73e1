import { adapt, definePuzzles, ms, not, now, run, say } from '#/course/author';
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
    outcomes: [
      {
        when: [isUpdateLost],
        text: '{sold} pizzas sold, but only {counter} counted',
        status: 'violated',
        reaction: { person: 'Ann', mood: 'upset', says: 'We sold more than that!' },
      },
      {
        when: [run.counts('sold', 3), run.counts('counter', 3)],
        text: '3 pizzas sold, and all 3 counted',
        status: 'ok',
        reaction: { person: 'Ann', mood: 'pleased', says: 'It all adds up.' },
      },
      { when: [not(isUpdateLost)], text: 'Counted right, but only {sold} of 3 sold', status: 'degraded' },
    ],
    fix: { variant: { knobs: { level: 'serializable' } } },
  },
  {
    kind: 'defend',
    id: 'keep-a-cook',
    replaces: ['count-each-sale'],
    title: 'Keep a cook in the kitchen',
    rules:
      'Ann and Ben each count the cooks on duty. If there are two, they sign off in their own row. One must stay. This old PostgreSQL app can’t retry, so no transaction may be aborted.',
    concept: 'Write skew',
    hints: [
      'Ann’s decision relies on a row that she doesn’t write. What keeps that row from changing?',
      'Ben waits for a lock, and the row changes meanwhile. Which level lets him read the new value?',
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
        label: 'Count the cooks',
        options: [
          { id: 'atomic', label: 'Inside the UPDATE', variant: { knobs: { fix: 'atomic' } } },
          { id: 'lock-own', label: 'Locking your row', variant: { knobs: { fix: 'lock own' } } },
          { id: 'lock-all', label: 'Locking both rows', variant: { knobs: { fix: 'lock all' } } },
        ],
      },
    ],
    trials: [
      {
        title: 'The lab attacks',
        variant: { workload: ['ann', 'ben'].map((node) => ({ at: 0, node, op: { f: 'run' } })) },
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
            'Ann and Ben locked different rows, so neither waited, and both counted two cooks.',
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
            'Serializable saved the kitchen by aborting Ben’s transaction. That is a good fix if you can retry, but this app can’t.',
            isAborted,
          ),
          say('Both counted two cooks, and both signed off.', isKitchenEmpty),
        ],
        success: 'Ben waited for Ann’s locks, counted one cook, and stayed.',
      },
    ],
    outcomes: [
      {
        when: [isKitchenEmpty],
        text: 'Both signed off: the kitchen is empty',
        status: 'violated',
        reaction: { person: 'Ann', mood: 'upset', says: 'I thought Ben was staying!' },
      },
      {
        when: [isAborted],
        text: 'A cook stays, but Ben got an error',
        status: 'degraded',
        reaction: { person: 'Ben', mood: 'upset', says: 'May I go or not?' },
      },
      {
        when: [run.counts('onDuty', 1), now.node('ben', { state: { attempt: { result: 'stays' } } })],
        text: 'Ann signed off, so Ben stayed',
        status: 'ok',
        reaction: { person: 'Ben', mood: 'calm', says: 'I’ll watch the oven.' },
      },
      { when: [not(isKitchenEmpty)], text: 'The kitchen still has a cook', status: 'ok' },
    ],
    explanation:
      'Lock every row that your decision relies on, in a fixed order. At Read Committed, the second cook waits, and then reads the new values. Stricter levels abort instead. If you can add a retry loop, Serializable works without these locks.',
  },
);
