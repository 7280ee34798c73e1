import { ms, numbers, run, second, set, type Variant } from '#/course/author';
import {
  control,
  findCalls,
  formatCount,
  type PictureRun,
  picture,
  type Wording,
} from '#/course/author/pictures';
import shortSlowdown from '#/protocols/cascade/scenarios/short-slowdown';
import * as variants from './scenario';

const TO_DATABASE = { type: 'sent', kind: 'request', to: 'database' } as const;
const TIMEOUT_US = 400 * ms;
const WORK_US = 150 * ms;
const BURST_SIZE = 5;

const SLOWDOWN = { text: 'slow', tone: 'fault', from: second, until: 3 * second } as const;

/** In requests per second. */
const CAPACITY = 17;
const END = [8, 10] as const;

/** The pictures of the puzzles' runs share these options. */
const overload = {
  extraScenario: shortSlowdown.name,
  stepUs: 500 * ms,
  charts: [
    { title: 'Calls served', series: [{ measure: 'goodput', tone: 'ok' }] },
    {
      title: 'Database queue',
      unit: 'requests',
      series: [{ measure: 'queue depth', node: 'database', tone: 'waiting' }],
    },
  ],
  verdict(facts: PictureRun): Wording {
    const load = 10 * Math.round(Number(facts.measure('rate', END, 'database')) / 10);
    const survival =
      facts.measure('errors', [0, 10]) === 0 ? 'The shop stays up.' : 'Calls fail, but the shop recovers.';
    return [
      facts.measure('goodput', END) === 0 ? 'The shop stays down.' : survival,
      `In the end, the database gets about ${load} requests per second, and can handle ${CAPACITY}.`,
    ];
  },
} as const;

const isDown = (period: readonly [number, number]) => run.measures('goodput', period, { atMost: 0 });
const isUp = (period: readonly [number, number]) => run.measures('goodput', period, { atLeast: 8 });

export const storm = picture.timeline({
  ...overload,
  controls: {
    slowdown: control.slider('Database slower', [1.5, 2, 2.5, 3], { start: 3, format: (n) => `${n}×` }),
  },
  variant: ({ slowdown }) => ({ knobs: { slowdown } }),
  bands: [SLOWDOWN],
  caption: 'The change is sudden: at 2×, not one call fails. At 2.5×, the shop stays down.',
  checks: [
    { at: { slowdown: [1.5, 2] }, expect: [run.measures('errors', [0, 10], { atMost: 0 })] },
    { at: { slowdown: [2.5, 3] }, expect: [isDown([3, 10])] },
  ],
});

export const shedding = picture.timeline({
  ...overload,
  variant: variants.rejectCalls(5 * second, 3 * second),
  bands: [SLOWDOWN, { text: 'closed', tone: 'stored', from: 5 * second, until: 8 * second }],
  caption: 'This is the whole outage. Web rejects every call for 3 s, and nothing else changes.',
  checks: [{ expect: [isDown([3, 5]), isUp(END)] }],
});

export const budget = picture.timeline({
  ...overload,
  controls: { hasBudget: control.toggle('Retry budget of 10 %', true) },
  variant: ({ hasBudget }) => (hasBudget ? variants.withBudgetOf(10) : {}),
  bands: [SLOWDOWN],
  caption:
    'With a budget, the shop still fails while the database is slow, but it is back within 2 s, without help.',
  checks: [
    { at: { hasBudget: true }, expect: [isDown([2, 3]), isUp([5, 6]), isUp(END)] },
    { at: { hasBudget: false }, expect: [isDown([3, 10])] },
  ],
});

/** Five calls reach a slow database together. The users' deadline leaves only stock the time to retry. */
const burst = (retries: number): Variant => ({
  knobs: { rate: 0, slowdown: 1, retries },
  params: {
    arrivals: 'closed',
    users: BURST_SIZE,
    thinkUs: 100,
    workDistribution: 'constant',
    databaseWorkUs: WORK_US,
    timeoutStepUs: 5 * second,
    backoff: 'fixed',
    userTimeoutUs: 900 * ms,
    propagatesDeadline: true,
  },
  script: [{ at: 100 * ms, command: set('users', 0) }],
});

function getDatabaseRequests(facts: PictureRun) {
  return findCalls(facts, TO_DATABASE, ['call', 'attempt']).map(({ sentUs, reply, body }) => {
    if (!reply?.arrivedUs) throw new Error('The database must answer every request.');
    const { call, attempt } = body as { call: number; attempt: number };
    return { call, attempt, sentUs, doneUs: reply.sentUs, isInTime: reply.arrivedUs - sentUs < TIMEOUT_US };
  });
}

export const wastedWork = picture.callTree({
  controls: { retries: control.toggle('Retry once', true) },
  variant: ({ retries }) => burst(Number(retries)),
  timeline: {
    parts: {
      waiting: { label: 'in the queue', tone: 'stored', look: 'tint' },
      abandoned: { label: 'still there after the timeout', tone: 'waiting', look: 'hole' },
      useful: { label: 'useful work', tone: 'ok' },
      wasted: { label: 'wasted work', tone: 'failed' },
    },
    fromUs: 0,
    moments: (facts) => [
      { atUs: Number(facts.find(TO_DATABASE)?.at) + TIMEOUT_US, text: 'Stock’s first timeout' },
    ],
    rows: (facts) => [
      {
        label: 'Requests at the database',
        lanes: 'waterfall',
        spans: getDatabaseRequests(facts).map(({ call, attempt, sentUs, doneUs, isInTime }) => ({
          fromUs: sentUs,
          parts: [
            ['waiting', Math.min(sentUs + TIMEOUT_US, doneUs - WORK_US)],
            ['abandoned', doneUs - WORK_US],
            [isInTime ? 'useful' : 'wasted', doneUs],
          ],
          text: attempt === 1 ? `call ${call}` : `retry of ${call}`,
        })),
      },
    ],
  },
  verdict(facts) {
    const requests = getDatabaseRequests(facts);
    const useful = requests.filter(({ isInTime }) => isInTime).length;
    return [
      `The database answers ${requests.length} requests, and only ${useful} in time.`,
      requests.length > BURST_SIZE
        ? 'Each retry queues behind the request that it replaces.'
        : 'The others come after the timeout.',
    ];
  },
  caption: 'The retries turn 5 requests into 8, and not one more user gets an answer.',
  checks: [
    { at: { retries: false }, expect: [run.has(TO_DATABASE, 5)] },
    { at: { retries: true }, expect: [run.has(TO_DATABASE, 8)] },
    { expect: [run.has({ type: 'sent', kind: 'answer', to: 'users' }, 2)] },
  ],
});

export const multiply = picture.callTree({
  controls: { retries: control.slider('Retries per service', [0, 1, 2, 3], { start: 2 }) },
  variant: ({ retries }) => variants.withSingleCall({ retries }),
  tree: {
    requests: { type: 'sent', kind: 'request' },
    levels: { web: 'Web', orders: 'Orders', stock: 'Stock', database: 'Database' },
    describeExtra: (count) => `${count} are caused by retries`,
  },
  verdict: (facts, { retries }) => [
    `${Array(3)
      .fill(retries + 1)
      .join(' × ')} = ${formatCount(facts.count(TO_DATABASE), 'request')}`,
    'for one call from one user.',
  ],
  caption: 'Each box is one request. See what a single extra retry per service does.',
  checks: [1, 8, 27, 64].map((count, retries) => ({
    at: { retries },
    expect: [run.has(TO_DATABASE, count)],
  })),
});

const REPLICAS = 5;
const NORMAL_LOAD = { roomy: 70, tight: 85 };

export const deadReplica = picture.curve({
  x: {
    label: 'Replicas that have died, out of 5',
    values: [0, 1, 2, 3],
    start: 1,
    isEven: true,
    format: (count) => `${count} dead`,
  },
  controls: { normal: control.choice('Load', { roomy: 'normally 70 %', tight: 'normally 85 %' }, 'tight') },
  formula({ x, normal }) {
    const load = Math.round((NORMAL_LOAD[normal] * REPLICAS) / (REPLICAS - x));
    return { load, status: load > 100 ? 'violated' : 'ok' };
  },
  plots: [
    {
      title: 'Load on each surviving replica',
      unit: '%',
      value: ({ load }) => load,
      limit: { value: 100, text: 'capacity' },
    },
  ],
  tally: ({ status }, { x }) => ({
    text: `${REPLICAS - x} replicas share the work of ${REPLICAS}`,
    groups: [
      { count: REPLICAS - x, tone: status === 'ok' ? 'ok' : 'harm' },
      { count: x, tone: 'fault', isHollow: true },
    ],
  }),
  verdict: ({ load, status }) =>
    status === 'ok'
      ? [`Each replica is ${load} % busy.`, 'They can carry that, so nothing spreads.']
      : [
          `Each survivor gets ${load} % of what it can handle.`,
          'The next replica dies, and the load on the rest rises again.',
        ],
  caption:
    'Drag to the right, as the failure would. At 85 %, one dead replica overloads the others. At 70 %, it takes two. This is a formula: the same total load, divided among the survivors.',
  checks: [
    { at: { normal: 'tight', x: 1 }, expect: numbers({ load: 106 }) },
    { at: { normal: 'roomy', x: 1 }, expect: numbers({ load: { atMost: 100 } }) },
    { at: { normal: 'roomy', x: 2 }, expect: numbers({ load: { atLeast: 101 } }) },
  ],
});
