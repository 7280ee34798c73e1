import {
  adapt,
  definePuzzles,
  goal,
  keyMoment,
  ms,
  not,
  now,
  pause,
  resume,
  run,
  say,
  sayTiming,
} from '#/course/author';
import brief from './brief';
import {
  areBothSold,
  commitOf,
  commits,
  commitsOldCount,
  hasWaited,
  isKitchenEmpty,
  isUpdateLost,
  lostUpdate,
  readOf,
} from './conditions';
import scenario, { withAnnsDelay } from './scenario';
import timeline, { cooksTimeline, lockTimeline } from './timeline';

const isAborted = now.node('ben', { state: { attempt: { failure: { reason: '40001' } } } });

export default definePuzzles(
  {
    kind: 'live',
    id: 'miss-a-sale',
    replaces: ['lose-a-sale'],
    title: 'Make two sales count as one',
    situation:
      'Ann and Ben each sell a pizza. Each sale is one database transaction: read the counter, set it one higher, and commit.',
    rules: 'Let both sales commit, but leave the counter at 1.',
    concept: 'Lost update',
    hints: ['Ben writes what he has read, plus 1. Until when does the counter still say 0?'],
    scenario: withAnnsDelay,
    variant: { knobs: { 'ben-starts': 410, retry: 'never' } },
    healthy: 'Ann reads 0 and writes 1. Ben reads 1 and writes 2.',
    slider: 'latency',
    timeline,
    goal: [isUpdateLost],
    solution: ['slider 100'],
    outcomes: [
      lostUpdate,
      { when: [areBothSold], text: '2 sold, 2 counted', status: 'ok' },
      { when: [not(isUpdateLost)], text: '{sold} sold, {counter} counted', status: 'degraded' },
    ],
    explanations: [
      {
        ...say(
          'Both read 0. The second write waited for the first to commit, but it still said “set to 1”.',
          hasWaited,
        ),
        keyMoment: keyMoment(
          { before: commits },
          'Both have read 0, and the second write waits for the lock.',
          hasWaited,
          run.counts('counter', 0),
        ),
      },
      {
        ...say('Both read 0 before either had committed, so both wrote 1. The database saw nothing wrong.'),
        keyMoment: commitsOldCount,
      },
    ],
    misses: [
      say(
        'Your fault stopped both sales, so there was nothing to count. Can you change only the timing?',
        run.counts('sold', 0),
      ),
      say(
        'Ann’s sale never committed, so the counter is right. Can you change only the timing?',
        not(run.has(commitOf('ann'))),
      ),
      say(
        'Ben’s sale never committed, so the counter is right. Can you change only the timing?',
        not(areBothSold),
      ),
      say(
        'Ann read {gap} after Ben had committed, so she saw his 1. Can you make their sales overlap?',
        run.inOrder(commitOf('ben'), readOf('ann')),
      ),
      say(
        'Ben read {gap} after Ann had committed, so he saw her 1. What if her commit came later?',
        run.inOrder(commitOf('ann'), readOf('ben')),
      ),
    ],
    harderGoal: {
      id: 'ann-overwrites-ben',
      text: 'Pause Ann so that she overwrites Ben’s sale.',
      when: [isUpdateLost, run.inOrder(commitOf('ben'), commitOf('ann'))],
      system: {
        scenario: adapt(withAnnsDelay, { tryStartUs: 0, knobs: { latency: { default: 60, healthy: 60 } } }),
        variant: { knobs: { 'ben-starts': 360, retry: 'never' } },
        action: { label: 'Pause Ann', command: pause('ann'), endCommand: resume('ann') },
        faultDurationUs: 600 * ms,
        timeline: lockTimeline,
      },
      start: ['action from 480ms to 1080ms'],
      prompt: 'This pause begins after Ann’s sale is done. Drag it, so that she reads 0 but commits last.',
      hint: 'Ben can’t pass Ann while she holds the lock. Which of her statements takes it?',
      solution: ['action from 160ms to 760ms'],
      outcomes: [
        { ...lostUpdate, when: [isUpdateLost, hasWaited], text: 'Ben overwrote Ann’s sale instead' },
      ],
      explanations: [
        {
          ...say(
            'A write locks the row, but a read locks nothing. So Ben’s whole sale fitted between Ann’s read and her write.',
          ),
          keyMoment: keyMoment(
            { before: { type: 'delivered', kind: 'update', from: 'ann' } },
            'Ben’s sale is counted, but Ann still sends “set to 1”.',
            run.has(commitOf('ben')),
            now.node('ann', { state: { attempt: { read: 0, awaited: 'update' } } }),
          ),
        },
      ],
      misses: [
        sayTiming(
          'Ann’s write left {gap} before the pause, and locked the row. Ben had to wait for her commit.',
          run.inOrder({ type: 'sent', kind: 'update', from: 'ann' }, { type: 'paused' }),
          hasWaited,
        ),
        sayTiming(
          'The pause held back Ann’s read too, so she saw Ben’s 1.',
          run.inOrder(commitOf('ben'), readOf('ann')),
        ),
        sayTiming(
          'Ann’s commit left {gap} before the pause, so Ben saw her 1.',
          run.inOrder({ type: 'sent', kind: 'commit', from: 'ann' }, { type: 'paused' }),
        ),
      ],
    },
  },
  brief,
  {
    kind: 'defend',
    id: 'keep-a-cook',
    replaces: ['count-each-sale'],
    title: 'Keep a cook in the kitchen',
    situation:
      'In a PostgreSQL transaction, Ann and Ben each count the cooks on duty, and set their own row to “off” if there are two. The app doesn’t retry yet.',
    rules:
      'Keep a cook on duty, and show no error. Use <Term>Read Committed</Term>, <Term>Repeatable Read</Term> or <Term>Serializable</Term>.',
    concept: 'Write skew',
    hints: [
      'Ann’s decision relies on a row that she doesn’t write. What keeps that row from changing?',
      'The database can make Ben wait, or abort his transaction. What must the app do after an abort?',
    ],
    scenario: adapt(scenario, { playbackUsPerSecond: 80 * ms }),
    variant: { knobs: { job: 'sign off', retry: 'never' } },
    timeline: cooksTimeline,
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
        label: 'The app’s defence',
        options: [
          { id: 'atomic', label: 'Count in the UPDATE', variant: { knobs: { fix: 'atomic' } } },
          { id: 'retry', label: 'Retry if aborted', variant: { knobs: { retry: 'if rolled back' } } },
          { id: 'lock-all', label: 'Lock both rows', variant: { knobs: { fix: 'lock all' } } },
        ],
      },
    ],
    trials: [
      {
        title: 'A cook stays',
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
        success: 'We tried every order and loss of both transactions’ statements, and a cook always stayed.',
      },
      {
        title: 'And no error',
        failures: [
          say(
            'Ben waited for the locks, and was aborted: Ann’s row was newer than his snapshot. Which level lets him read the new row?',
            isAborted,
            now.params({ fix: 'lock all' }),
          ),
          say(
            'Serializable is a right fix: it saved the kitchen by aborting Ben’s transaction. Now the app must run that transaction again.',
            isAborted,
          ),
          say('Both counted two cooks, and both went home.', isKitchenEmpty),
        ],
        success: 'Ben’s final count came after Ann’s commit, so he saw one cook, and stayed.',
        keyMoments: [
          keyMoment(
            { before: { type: 'delivered', kind: 'error' } },
            'Ann has gone home, so the database aborts Ben’s transaction.',
            run.has(commitOf('ann')),
            now.waiting({ kind: 'error', to: 'ben' }),
          ),
          keyMoment(
            { before: commits },
            'Ann holds the locks, so Ben must wait before he can count.',
            hasWaited,
          ),
          keyMoment(
            { before: commits },
            'Each locks a different row, so neither waits for the other.',
            run.has({ type: 'sent', kind: 'updated' }, 2),
          ),
        ],
      },
    ],
    outcomes: [
      {
        when: [isKitchenEmpty, now.params({ fix: 'atomic', level: 'read committed' })],
        decidedBy: [{ type: 'delivered', kind: 'updated' }],
        text: 'The kitchen is empty',
        status: 'violated',
      },
      {
        when: [isKitchenEmpty],
        decidedBy: [{ type: 'delivered', from: 'database', nth: 2 }],
        text: 'The kitchen is empty',
        status: 'violated',
        reaction: { person: 'Ann', mood: 'annoyed', says: 'Ben left too?' },
      },
      {
        when: [isAborted],
        text: 'Safe, but Ben gets an error',
        status: 'degraded',
        reaction: { person: 'Ben', mood: 'annoyed', says: 'May I go or not?' },
      },
      {
        when: [run.counts('onDuty', 1), now.node('ben', { state: { attempt: { result: 'stays' } } })],
        text: 'Ben stayed',
        status: 'ok',
        reaction: { person: 'Ben', mood: 'calm', says: 'Bye, Ann!' },
      },
    ],
    explanation:
      'Two fixes work: Serializable with retries, or locking every row you read at Read Committed. But row locks don’t stop new rows. For a rule that an INSERT can break, such as “at most two cooks”, use Serializable.',
  },
  {
    kind: 'break',
    id: 'three-sales-one-count',
    title: 'Make three sales count as one',
    situation:
      'Ann sells two pizzas, and Ben sells one. Each sale is a transaction: read the counter, set it one higher, and commit. Setting locks the counter until the commit. Reading takes no lock.',
    rules: 'Commit all three sales, and leave the counter at 1. You deliver the statements.',
    isOptional: true,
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
        reaction: { person: 'Ann', mood: 'upset', says: 'We sold more!' },
      },
      { when: [not(isUpdateLost)], text: 'Counted right, but only {sold} of 3 sold', status: 'degraded' },
    ],
    fix: { variant: { knobs: { level: 'serializable' } } },
  },
);
