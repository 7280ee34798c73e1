import { now, numbers, run } from '#/course/author';
import { control, type PictureRun, picture, still, type Token, type Wording } from '#/course/author/pictures';
import type { View } from '#/engine/sim';
import { createOrderVariant, STEP_US } from '#/protocols/transactions/orders';
import {
  COUNTER,
  type Commit,
  readRow,
  type StatementResult,
  type TransactionSetup,
} from '#/protocols/transactions/types';

const LEVELS = {
  'read committed': 'Read Committed',
  'repeatable read': 'Repeatable Read',
  serializable: 'Serializable',
} as const;

const SELL: TransactionSetup = { job: 'sell', level: 'read committed', fix: 'none', retry: 'never' };
const SIGN_OFF: TransactionSetup = { ...SELL, job: 'sign off' };

const actors = [
  { label: 'Ann', icon: 'user' },
  { label: 'Ben', icon: 'user' },
] as const;

/** A step's tag is its client's letter, and then R or W for read or write. */
const toLetters = (order: string) => order.replace(/[RW] ?/g, '');

/** The read, and the write with its commit, of both clients. */
const createSteps = (read: string, write: string) =>
  ({
    AR: { actor: 0, label: read, word: 'read' },
    AW: { actor: 0, label: write, word: 'write' },
    BR: { actor: 1, label: read, word: 'read' },
    BW: { actor: 1, label: write, word: 'write' },
  }) as const;

interface StepFacts {
  readonly tag: string;
  readonly after: View;
  readonly run: PictureRun;
}

/** Says what the database does with a step's statements. */
function describeStep({ tag, run: facts }: StepFacts, order: string, { job, fix }: TransactionSetup) {
  const client = tag.startsWith('A') ? 'ann' : 'ben';
  const startUs = (order.split(' ').indexOf(tag) + 1) * STEP_US;
  const own = facts.effects<StatementResult>('statement').filter(({ value }) => value.client === client);
  const now = own.filter(({ at }) => at >= startUs && at < startUs + STEP_US);
  const results = now.map(({ value }) => value.result);
  const commit = facts.effects<Commit>('commits').find(({ value }) => value.client === client);
  const isAborted = own.some(({ value }) => value.result === '40001');
  const read = own.find(({ value }) => value.step === 'select' && value.result !== 'waits')?.value.result;
  const found = job === 'sell' ? `reads ${read}` : `counts ${read}`;
  const waits = (text: string) => ({ text, tone: 'waiting' }) as const;

  if (results.includes('40001')) return waits('aborted with error 40001');
  if (results.includes('waits')) {
    if (isAborted) return waits('waits, then gets error 40001');
    return waits(tag.endsWith('R') ? `waits, then ${found}` : 'waits for the lock');
  }
  if (tag.endsWith('R')) return { text: found };
  if (isAborted && results.length === 0) return waits('never runs');
  const isLate = results.length === 0;
  if (job === 'sign off' && !commit) return { text: 'stays on duty', tone: 'ok' } as const;
  if (!commit) return { text: 'writes 1' };
  const write = job === 'sell' ? `writes ${commit.value.value}` : 'goes home';
  const isLast = facts.effects('commits').at(-1)?.index === commit.index;
  const isHarm = facts.status === 'violated' && isLast;
  if (isHarm) return { text: job === 'sell' ? `${write} again` : `${write} too`, tone: 'harm' } as const;
  if (isLate) return waits(`${write} after the wait`);
  if (fix === 'version' && now.filter(({ value }) => value.step === 'update').length > 1)
    return { text: `no match, retries, ${write}` };
  return { text: fix === 'atomic' && job === 'sell' ? 'adds 1' : write };
}

const getCommits = ({ nodes }: View) =>
  (nodes.find(({ id }) => id === 'database')?.durable.commits ?? []) as unknown as readonly Commit[];

const counter = {
  label: 'Counter',
  read: ({ after }: StepFacts): Token[] => [
    { text: String(readRow(getCommits(after), COUNTER).value), icon: 'pizza', tone: 'stored' },
  ],
};

const kitchen = {
  label: 'On duty',
  read({ after }: StepFacts): Token[] {
    const cooks = actors.filter(({ label }) => readRow(getCommits(after), label.toLowerCase()).value > 0);
    if (cooks.length === 0) return [{ text: 'nobody', look: 'hole', tone: 'harm' }];
    return cooks.map(({ label }) => ({ text: label, tone: 'stored' }));
  },
};

function describeCounter(facts: PictureRun, { fix }: TransactionSetup): Wording {
  if (facts.number('counter') < facts.number('sold'))
    return ['Two pizzas sold, one counted.', 'Both read 0 before either had committed.'];
  if (facts.number('aborts') > 0)
    return [
      'One sale commits, and one is aborted.',
      'The row has changed since the snapshot. The client must retry.',
    ];
  const reasons: Partial<Record<TransactionSetup['fix'], string>> = {
    atomic: 'Each UPDATE adds to the newest value.',
    version: 'A write commits only if the row hasn’t changed since the read.',
  };
  return ['Two pizzas sold, two counted.', reasons[fix] ?? 'The second read sees the first commit.'];
}

function describeKitchen(facts: PictureRun): Wording {
  if (facts.number('onDuty') === 0)
    return ['The kitchen is empty.', 'Each cook counted the other, and they wrote different rows.'];
  return [
    'One cook stays.',
    facts.number('aborts') > 0
      ? 'The database notices that each changed what the other had read.'
      : 'The second cook counts after the first has committed.',
  ];
}

const BOTH_READ_FIRST = 'AR BR AW BW';
const sales = { actors, steps: createSteps('Read the counter', 'Write, commit'), state: counter };
const cooks = { actors, steps: createSteps('Count the cooks', 'Write, commit'), state: kitchen };

/** The options that follow from the setup at each position. */
function runSetup<Values>(getSetup: (values: Values) => TransactionSetup) {
  type Position = Values & { readonly order: string };
  return {
    start: BOTH_READ_FIRST,
    stepUs: STEP_US,
    variant: (_at: unknown, values: Position) =>
      createOrderVariant(getSetup(values), toLetters(values.order)),
    describe: (step: StepFacts, values: Position) => describeStep(step, values.order, getSetup(values)),
    verdict: (facts: PictureRun, values: Position) =>
      getSetup(values).job === 'sell' ? describeCounter(facts, getSetup(values)) : describeKitchen(facts),
  };
}

const isViolated = [run.hasStatus('violated')];
const properties = ['no update is lost', 'a cook stays on duty'];

export const lostUpdate = picture.interleaving({
  ...sales,
  ...runSetup<unknown>(() => SELL),
  harm: 'An update is lost',
  caption: 'Reorder the steps. Only taking turns is safe.',
  checks: [
    { expect: [...isViolated, ...numbers({ sold: 2, counter: 1 })], count: 4 },
    { at: { order: ['AR AW BR BW', 'BR BW AR AW'] }, expect: numbers({ counter: 2 }) },
  ],
});

export const fixes = picture.interleaving({
  controls: {
    fix: control.choice('Fix', { atomic: 'atomic', 'lock all': 'lock', version: 'version' }, 'lock all'),
  },
  ...sales,
  ...runSetup<Pick<TransactionSetup, 'fix'>>(({ fix }) => ({ ...SELL, fix, retry: 'if rolled back' })),
  harm: 'An update is lost',
  caption: 'Switch the fix, and compare Ben’s steps.',
  checks: [{ expect: [run.hasStatus('ok'), ...numbers({ sold: 2, counter: 2 })] }],
});

const getReport = (facts: PictureRun) =>
  facts.history.requests.find(({ f }) => f === 'report')?.observation?.value as [
    counter: number,
    sales: number,
  ];

export const readSkew = picture.interleaving({
  controls: {
    level: control.choice(
      'Level',
      { 'read committed': LEVELS['read committed'], 'repeatable read': LEVELS['repeatable read'] },
      'read committed',
    ),
  },
  actors,
  steps: {
    AW: { actor: 0, label: 'Sell, commit', word: 'sell' },
    B1: { actor: 1, label: 'Read the counter', word: 'read' },
    B2: { actor: 1, label: 'Count the sales', word: 'count' },
  },
  start: 'B1 AW B2',
  stepUs: STEP_US,
  variant: ({ AW = 0, B1 = 0, B2 = 0 }, { level }) => ({
    knobs: { level },
    workload: [
      { at: AW, node: 'ann', op: { f: 'run' } },
      { at: B1, node: 'ben', op: { f: 'report', value: B2 - B1 } },
    ],
  }),
  describe({ tag, run: facts }) {
    const [counter, sales] = getReport(facts);
    if (tag === 'AW') return { text: 'saves a sale, and counts it' };
    return tag === 'B1'
      ? { text: `reads ${counter}` }
      : { text: `finds ${sales}`, tone: counter === sales ? 'plain' : 'harm' };
  },
  state: counter,
  harm: 'The report is wrong',
  verdict(facts) {
    const [counter, sales] = getReport(facts);
    return [
      `The report says: counter ${counter}, sales ${sales}.`,
      counter === sales ? 'Both queries saw the same moment.' : 'The database was never in that state.',
    ];
  },
  caption:
    'At Read Committed, a sale between Ben’s two queries makes them disagree. At Repeatable Read, no ordering does.',
  checks: [
    { at: { level: 'read committed', order: 'B1 AW B2' }, expect: [run.violates('a report adds up')] },
    { at: { level: 'read committed' }, expect: [run.hasStatus('ok')], count: 2 },
    { at: { level: 'repeatable read' }, expect: [run.hasStatus('ok'), run.satisfies('a report adds up')] },
  ],
});

export const writeSkew = picture.interleaving({
  controls: {
    level: control.choice(
      'Level',
      { 'repeatable read': LEVELS['repeatable read'], serializable: LEVELS.serializable },
      'repeatable read',
    ),
  },
  ...cooks,
  ...runSetup<Pick<TransactionSetup, 'level'>>(({ level }) => ({ ...SIGN_OFF, level })),
  properties,
  harm: 'The kitchen is empty',
  caption: 'Try the same ordering at both levels.',
  checks: [
    { at: { level: 'repeatable read' }, expect: [...isViolated, ...numbers({ onDuty: 0 })], count: 4 },
    { at: { level: 'serializable' }, expect: numbers({ onDuty: 1 }) },
    { at: { level: 'serializable' }, expect: numbers({ aborts: 1 }), count: 4 },
  ],
});

export const levels = picture.grid({
  rows: LEVELS,
  columns: {
    sell: { label: 'No lost update', property: 'no update is lost' },
    'sign off': { label: 'No write skew', property: 'a cook stays on duty' },
  },
  start: ['repeatable read', 'sign off'],
  variant: ({ row, column }) => createOrderVariant({ ...SELL, level: row, job: column }, 'BABA'),
  lanes: ['ann', 'database', 'ben'],
  messages: { rows: true, committed: true, error: true },
  verdict: (facts, { column }) => (column === 'sell' ? describeCounter(facts, SELL) : describeKitchen(facts)),
  caption:
    'PostgreSQL’s levels, when both transactions read before either writes. Only Serializable stops both anomalies.',
  checks: [
    { at: { row: 'read committed' }, expect: isViolated },
    { at: { row: 'repeatable read', column: 'sign off' }, expect: isViolated },
    { at: { row: 'repeatable read', column: 'sell' }, expect: numbers({ aborts: 1, sold: 1, counter: 1 }) },
    { at: { row: 'serializable' }, expect: numbers({ aborts: 1 }) },
  ],
});

export const counterGoesBack = still({
  checks: [
    {
      quote: 'Ben’s commit takes the counter from 2 back to 1.',
      expect: [
        now.node('database', {
          durable: { commits: [{ value: 1 }, { value: 2 }, { client: 'ben', value: 1 }] },
        }),
        run.hasFacts({ counter: 1 }),
      ],
    },
  ],
});
