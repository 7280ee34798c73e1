import {
  crash,
  definePuzzles,
  goal,
  keyMoment,
  ms,
  not,
  now,
  restart,
  run,
  say,
  second,
  used,
  withoutNodes,
} from '#/course/author';
import {
  findsDatabaseDown,
  hasCheckoutCrashed,
  hasId,
  isAllConfirmed,
  isOverwritten,
  isRefused,
  isRejected,
  losesOrder,
  losesReply,
  missesCustomers,
  overwrites,
  scenario,
  shareAnId,
  shareOnlyTheTime,
} from './conditions';
import lessonScenario from './scenario';
import timeline from './timeline';

const arrivals = ['Ada', 'Ben', 'Cleo', 'Nora'].map((customer, i) => ({
  customer,
  atUs: (300 + 100 * i) * ms,
}));

const hasSent = (contains: string) => run.has({ type: 'sent', kind: 'order', contains });
const hasRestarted = run.has({ type: 'crashed' });
const isClockSetBack = run.has({ type: 'clock changed' });

const outcomes = [
  { when: [isOverwritten], text: '{overwritten} overwritten', status: 'violated' },
  { when: [isRejected], text: '{rejected} rejected', status: 'degraded' },
  { when: [isAllConfirmed], text: 'All stored', status: 'ok' },
] as const;

const failures = [
  say(
    'Nothing vanishes now, which is better. But the IDs still collide, so the second customer gets an error.',
    isRejected,
  ),
  say(
    'There are 4,096 values for only {customers} orders. But every pair of orders is a chance to get the same value.',
    isOverwritten,
  ),
];

const drawSameId = keyMoment(
  { before: { type: 'delivered', kind: 'order', contains: 'Liv' } },
  'By chance, Kim and Liv have drawn the same ID.',
  hasId('Kim', 'a4a'),
  hasId('Liv', 'a4a'),
);

export default definePuzzles(
  {
    kind: 'live',
    id: 'vanish-an-order',
    title: 'Make a confirmed order vanish',
    situation:
      'Two checkouts give each order the current millisecond as its ID. A database stores the orders by ID. Both clocks are perfect.',
    rules: 'Get every order confirmed, but make one vanish.',
    concept: 'ID collision',
    hints: ['The database has one row per ID. When would two orders need the same row?'],
    scenario,
    variant: { knobs: { orders: 20 } },
    healthy: 'By the end, all 20 orders are confirmed, and the database has 20 rows.',
    slider: 'orders',
    timeline,
    settleUs: 3 * second,
    goal: [isOverwritten, isAllConfirmed],
    solution: ['slider 40'],
    outcomes: [
      ...overwrites,
      { when: [isAllConfirmed], text: '{confirmed} orders, {confirmed} rows', status: 'ok' },
      {
        when: [not(isAllConfirmed)],
        text: '{confirmed} of {customers} orders confirmed',
        status: 'degraded',
      },
    ],
    explanations: [
      {
        ...say('Orders in the same millisecond got the same ID, and the last to arrive overwrote the other.'),
        keyMoment: shareAnId,
      },
    ],
    misses: [
      say(
        'An order vanished, but your fault also cost a confirmation. Do you need that fault at all?',
        isOverwritten,
      ),
      say(
        'An order that finds the database down gets no row, but no confirmation either. Can you win without a crash?',
        findsDatabaseDown,
      ),
      say(
        'While a checkout was down, its customers couldn’t order at all. Can you win without a crash?',
        missesCustomers,
      ),
      say(
        'A lost order gets no row, but no confirmation either. Can an order vanish after it has arrived?',
        losesOrder,
      ),
      say('A lost reply leaves a row without a confirmation. You need the opposite.', losesReply),
      say(
        'A checkout forgot an order in a crash, and ignored the reply. Can you win without a crash?',
        hasCheckoutCrashed,
        not(isAllConfirmed),
      ),
      say(
        'A delay changes no ID, so each order still got its own row. When would two orders share a row?',
        used('delay'),
      ),
      say('Each order came in its own millisecond. What if more orders come in the same second?'),
    ],
  },
  {
    kind: 'defend',
    id: 'store-every-order',
    replaces: ['ids-on-any-device'],
    title: 'Store every order',
    situation:
      'Two checkouts use the current millisecond as an order’s ID, so some orders overwrite others. The IDs must stay short, and a checkout must make them by itself.',
    rules: 'Store every order at the first try, in a normal second and in a busy one.',
    concept: 'Snowflake ID',
    hints: ['Which change only notices a collision, which makes it rarer, and which makes it impossible?'],
    scenario,
    choices: [
      {
        label: 'Your fix',
        options: [
          { id: 'unique', label: 'Unique constraint', variant: { knobs: { unique: true } } },
          { id: 'snowflake', label: 'Time + machine + counter', variant: { knobs: { scheme: 'snowflake' } } },
          { id: 'random', label: 'Random: 4,096 values', variant: { knobs: { scheme: 'random', bits: 12 } } },
        ],
      },
    ],
    trials: [40, 100].map((orders) => ({
      title: `${orders} orders`,
      variant: { knobs: { orders } },
      failures,
      keyMoments: [shareAnId, shareOnlyTheTime, drawSameId],
      success:
        orders === 40
          ? 'In this run, no two orders got the same ID, so each has its own row.'
          : 'Some orders shared a millisecond, but the machine ID or the counter made their IDs different.',
    })),
    outcomes,
    explanation:
      'A machine ID separates A’s IDs from B’s, and a counter separates one checkout’s orders within a millisecond. No two orders can get the same ID.',
  },
  {
    kind: 'break',
    id: 'overwrite-nora',
    title: 'Get Nora’s order overwritten',
    situation:
      'Ada, Ben, Cleo and Nora order 100 ms apart. Checkout A makes IDs from the time, each larger than the last one in its memory. Of two orders with one ID, the last to arrive stays.',
    rules:
      'Get Nora’s order overwritten. You deliver the orders, and may set the clock back once and restart A once.',
    concept: 'Snowflake IDs need memory',
    hints: [
      'Nora needs the ID of the customer 200 ms before her. What must A’s clock show, and what must A forget?',
      'After Ben has ordered, set the clock back and restart A. Deliver Ben’s order after Nora’s.',
    ],
    scenario: { ...withoutNodes(lessonScenario, 'B'), scene: 'named orders', durable: { A: { arrivals } } },
    variant: { knobs: { scheme: 'snowflake' } },
    network: {
      holds: ['order'],
      untilUs: 600 * ms,
      opening: ['wait', 'deliver order 1 A>database'],
      actions: [
        {
          id: 'clock-back',
          label: 'Set the clock back 200 ms',
          commands: [{ verb: 'clock', node: 'A', stepUs: -200 * ms }],
        },
        { id: 'restart', label: 'Restart A', commands: [crash('A'), restart('A')] },
      ],
    },
    goals: [
      goal(
        'Nora’s order is overwritten',
        'Nora’s order wasn’t overwritten',
        run.hasFacts({ lastOverwritten: 'Nora' }),
      ),
    ],
    outcomes: [
      {
        when: [run.hasFacts({ lastOverwritten: 'Nora' })],
        decidedBy: [{ type: 'crashed' }],
        text: 'Clock set back, same ID: Nora’s order lost',
        status: 'violated',
      },
      {
        when: [run.counts('overwritten', { atLeast: 1 })],
        text: '{lastOverwritten}’s order is gone, not Nora’s',
        status: 'violated',
        isFinal: true,
      },
      {
        when: [isRefused],
        text: 'Checkout A refused to make an older ID',
        status: 'degraded',
      },
      {
        when: [run.counts('overwritten', 0)],
        text: 'No order was overwritten',
        status: 'ok',
      },
    ],
    explanations: [
      say(
        'The clock showed 400 ms twice, and the restart erased the last ID, so Nora got Ben’s ID. His late order then replaced hers. To prevent it, save each ID before you use it, or take a never-used machine ID. A unique constraint would have kept her row.',
      ),
    ],
    deadEnds: [
      say(
        'Only Ben’s ID can match Nora’s. His order has arrived first, so it can’t replace hers.',
        now.stores('database', 'writes', 'Ben'),
      ),
      say(
        'Too early for Nora: Ada’s ID can now repeat, but Nora will get a new one. Let Ben order first.',
        isClockSetBack,
        run.has({ type: 'timer fired' }, 1),
      ),
      say(
        'Too early: checkout A will remember Ben’s ID, and you have used your only restart.',
        hasRestarted,
        not(hasSent('Ben')),
      ),
      say(
        'Checkout A’s clock never went back, so Nora got a new time in her ID.',
        hasSent('Nora'),
        not(isClockSetBack),
      ),
      say(
        'Checkout A now remembers Cleo’s ID, so it won’t make Ben’s again. No restart is left.',
        hasRestarted,
      ),
      say('Checkout A remembered its last ID, so it didn’t give Nora an old one.'),
    ],
    fix: { variant: { knobs: { unique: true } } },
  },
);
