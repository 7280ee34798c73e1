import {
  adapt,
  breaks,
  constantLatency,
  definePuzzles,
  defineTimeline,
  keyMoment,
  link,
  ms,
  not,
  now,
  range,
  run,
  say,
  sayTiming,
  slider,
  sliderChoice,
} from '#/course/author';
import {
  baked,
  bothHave,
  cancelArrives,
  cancelled,
  disagreeing,
  hasCaughtUp,
  healthy,
  isBaked,
  isCancelDone,
  isLost,
  isOrderDone,
  isUpdateFirst,
  looksOlder,
  stampsTooEarly,
  stampsUnaware,
  unconfirmed,
  updateArrives,
  withoutTimestampServer,
} from './conditions';
import scenario from './scenario';
import timeline from './timeline';

const lostWrites = { number: 'discarded', label: 'Lost writes', atMost: 0 };
const saveTime = { number: 'writeMs', label: 'Slowest save', unit: 'ms', atMost: 50 };

const outcomes = [baked, unconfirmed, disagreeing, cancelled];
const blockedMisses = [
  say(
    'The shop heard no “done” in time, so it never asked the bank. Let both writes finish.',
    not(isOrderDone),
  ),
  say('Billing heard no “done” in time. Can its write finish, and still lose?', not(isCancelDone)),
  sayTiming(
    '“Cancelled” looks older, but B never hears of “ordered”. If your fault ends, A will send it again.',
    looksOlder,
  ),
  say(
    'Your fault only keeps “cancelled” from A. To lose at both servers, it needs the earlier timestamp.',
    not(bothHave('cancelled')),
  ),
];

/** Without a commit wait, a server passes a write on as soon as it has stamped it. */
const stamps = (contains: string) => ({ type: 'sent', kind: 'gossip', contains, nth: 1 }) as const;
const openingTimeline = defineTimeline({
  ...timeline,
  untilUs: 58 * ms,
  marks: [
    { on: stamps('ordered'), label: 'stamped {l:ms}', tone: 'stored' },
    { on: stamps('cancelled'), label: 'stamped {l:ms}: loses', tone: 'harm', when: [isLost] },
    {
      on: stamps('cancelled'),
      label: 'stamped {l:ms} + {c}',
      when: [isUpdateFirst, run.counts('stampLeadMs', 0)],
    },
    { on: stamps('cancelled'), label: 'stamped {l:ms}' },
    ...timeline.marks.filter(({ on }) => on !== cancelArrives),
  ],
});

const CANCEL_AT_US = 37 * ms;
/** A's update reaches B 15 ms after B's clock has reached the order's timestamp, which is still 48. */
const slowBank = adapt(withoutTimestampServer, {
  links: [
    link('shop', 'A', constantLatency(8 * ms)),
    link('bank', 'B', constantLatency(8 * ms)),
    link('A', 'B', constantLatency(55 * ms)),
  ],
  workload: [
    { id: 'shop-orders', at: 20 * ms, node: 'shop', op: { f: 'write', value: 'ordered' } },
    { id: 'cancel', at: CANCEL_AT_US, node: 'bank', op: { f: 'write', value: 'cancelled' } },
  ],
  script: [],
  knobs: [
    ...withoutTimestampServer.knobs.filter(({ id }) => id !== 'replication-delay'),
    slider(
      'bank',
      'Bank’s delay',
      { scripted: 'cancel', adjusts: 'start', fromUs: CANCEL_AT_US },
      range(0, 80, 5, 'ms'),
      { help: 'How much longer the bank takes to reject the card.', default: 0 },
    ),
  ],
  tryStartUs: 16 * ms,
  playbackUsPerSecond: 13 * ms,
});

export default definePuzzles(
  {
    kind: 'live',
    id: 'bake-it-anyway',
    title: 'Get a cancelled pizza baked',
    situation:
      'A pizza shop saves “ordered” at server A. The bank rejects the card, so Billing saves “cancelled” at B. The later timestamp wins, and the servers have hybrid clocks.',
    rules: 'Get “cancelled” confirmed, but make both servers keep “ordered”.',
    concept: 'A cause outside the system',
    hints: [
      'B’s clock has reached only 15, yet B stamps “cancelled” with more than 48. How does B know of that 48?',
      'Let Billing’s write reach B before A’s update does.',
    ],
    scenario: withoutTimestampServer,
    variant: { knobs: healthy },
    healthy:
      'Server A stamps “ordered” 48, and tells B. So B stamps “cancelled” later (48 + 2), and it wins.',
    slider: 'replication-delay',
    timeline: openingTimeline,
    settleUs: 600 * ms,
    goal: isBaked,
    solution: ['slider 12'],
    outcomes,
    explanations: [
      {
        ...say(
          'The first update was lost, so B used its own slow clock. Server A sent “ordered” again later, and it won.',
          run.inOrder({ type: 'dropped', kind: 'gossip', from: 'A' }, updateArrives),
        ),
        keyMoment: stampsUnaware,
      },
      {
        ...say('B didn’t know A’s timestamp yet. It used its own slow clock, so “cancelled” looked older.'),
        keyMoment: stampsUnaware,
      },
    ],
    misses: [
      ...blockedMisses,
      say(
        'Server A’s update reached B {gap} before “cancelled” did, so B knew which timestamp to beat.',
        isUpdateFirst,
      ),
      {
        ...say(
          'Billing’s write came so late that even B’s slow clock had reached A’s timestamp. Let it come sooner.',
        ),
        unreached: 'It takes a late update and long delays on the links of both clients.',
      },
    ],
    harderGoal: {
      id: 'without-the-update',
      text: 'Let “cancelled” win before A’s update reaches B.',
      when: [bothHave('cancelled'), not(isUpdateFirst)],
      system: {
        scenario: slowBank,
        variant: {
          knobs: { timestamps: 'hybrid', error: 20 },
          params: { gossipUs: 0 },
          rules: [{ from: 'B', to: 'A', rules: constantLatency(10 * ms) }],
        },
        slider: 'bank',
        timeline: { ...openingTimeline, untilUs: 140 * ms },
      },
      start: ['slider 5'],
      prompt: 'Server A’s update is now very slow. Choose how long the bank takes to reject the card.',
      hint: 'Without the update, B has only its own clock. That clock is slow, but it doesn’t stand still.',
      solution: ['slider 30'],
      outcomes: [{ ...cancelled, when: [isUpdateFirst], text: 'Cancelled, but after the update' }],
      explanations: [
        {
          ...say(
            'B’s slow clock had passed 48 too. If two writes are far enough apart, the clocks alone put them in order.',
          ),
          keyMoment: hasCaughtUp,
        },
      ],
      misses: [
        say('Server A’s update reached B {gap} before “cancelled” did. Try a faster bank.', isUpdateFirst),
        say(
          'The writes came only {gap} apart, so B’s slow clock hadn’t reached the order’s 48 yet.',
          run.inOrder({ ...cancelArrives, to: 'A' }, cancelArrives),
          looksOlder,
        ),
      ],
    },
  },
  {
    kind: 'defend',
    id: 'cancel-for-certain',
    replaces: ['cancel-for-sure', 'cancel-with-bad-clocks', 'cancel-in-time'],
    title: 'Cancel the order, with bad clocks',
    situation:
      'Server A confirms “ordered”. Then B saves “cancelled”, before hearing from A. The later timestamp wins, and each clock may be 20 ms wrong. Server T, 30 ms away, gives out timestamps.',
    rules: 'Make “cancelled” win, and finish each save within 50 ms.',
    concept: 'Commit wait',
    hints: [
      'One clock may be fast while the other is slow. How far apart are they then?',
      'Server A must not say “done” until B’s clock has reached A’s timestamp, 48.',
    ],
    scenario: {
      ...scenario,
      params: { ...scenario.params, gossipUs: 0 },
      stop: { atUs: 400 * ms },
      playbackUsPerSecond: 16 * ms,
    },
    timeline: { ...timeline, lanes: { shop: 'Shop', A: 'A', time: 'T', B: 'B', bank: 'Billing' } },
    variant: { knobs: { error: 20, distance: 30 } },
    choices: [
      {
        label: 'Time from',
        options: [
          { id: 'wall', label: 'Own clock', variant: { knobs: { timestamps: 'wall clock' } } },
          { id: 'hybrid', label: 'Hybrid clock', variant: { knobs: { timestamps: 'hybrid' } } },
          { id: 'oracle', label: 'Server T', variant: { knobs: { timestamps: 'oracle' } } },
        ],
      },
      sliderChoice('Delay “done”', [0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100], 0, (wait) => [
        `${wait} ms`,
        { knobs: { wait } },
      ]),
    ],
    outcomes: [
      { when: [bothHave('ordered')], text: '“Cancelled” looked older', status: 'violated' },
      { when: [breaks(saveTime)], text: 'Too slow', status: 'degraded' },
      { when: [bothHave('cancelled')], text: 'Cancelled, in {writeMs} ms', status: 'ok' },
    ],
    trials: [
      {
        title: 'The test',
        limits: [lostWrites, saveTime],
        failures: [
          say(
            'Server A’s timestamp, 48, hadn’t reached B. So the hybrid clock used B’s slow time, which was below 48.',
            breaks(lostWrites),
            now.params({ timestamps: 'hybrid' }),
          ),
          say(
            'When “cancelled” arrived, B’s slow clock was still below A’s timestamp, 48. How long must A wait?',
            breaks(lostWrites),
          ),
          say(
            'T keeps the writes in order, but asking T already takes 60 ms.',
            breaks(saveTime),
            now.params({ timestamps: 'oracle' }),
          ),
          say(
            '“Cancelled” wins, but A waits longer than B’s clock needs. What is the shortest wait that works?',
            breaks(saveTime),
          ),
        ],
        success:
          'The clocks are 40 ms apart, and A waits 40 ms. By then, even B’s slow clock has reached A’s timestamp.',
        keyMoments: [
          keyMoment(
            { before: { type: 'delivered', kind: 'time', to: 'A' } },
            'The shop is still waiting, and T’s timestamp only now reaches A.',
            not(isOrderDone),
          ),
          stampsTooEarly,
          hasCaughtUp,
        ],
      },
    ],
    explanation:
      'Two clocks that are each 20 ms wrong can be 40 ms apart. After a commit wait of 40 ms, even the slowest clock has reached A’s timestamp, so any later write wins. But every save is 40 ms slower. If T were close, asking T would be faster.',
  },
  {
    kind: 'live',
    id: 'beat-the-wait',
    title: 'Beat the commit wait',
    situation:
      'A pizza shop saves “ordered” at server A, and then Billing saves “cancelled” at B. The later timestamp wins. The servers have hybrid clocks, and wait 40 ms before they say “done”.',
    rules:
      'Get the cancelled pizza baked again: Billing hears “done”, and both servers keep “ordered”. It takes two changes.',
    concept: 'The error bound must be true',
    hints: [
      'Two things protect the cancellation: the update, and the wait. What does each of them rely on?',
      'Make the clocks worse than the wait allows, and delay the link between A and B.',
    ],
    scenario: { ...withoutTimestampServer, playbackUsPerSecond: 4_600 },
    variant: { knobs: { ...healthy, wait: 40 } },
    healthy: 'All is well: each server waits 40 ms before “done”, and “cancelled” wins.',
    slider: 'error',
    timeline,
    settleUs: 600 * ms,
    goal: isBaked,
    solution: ['slider 30', 'delay A B 10ms'],
    outcomes,
    explanations: [
      {
        ...say(
          'B hadn’t got A’s update yet, and the clocks were further apart than the wait. No server noticed.',
        ),
        keyMoment: stampsTooEarly,
      },
    ],
    misses: [
      ...blockedMisses,
      say(
        'The clocks were at most 40 ms apart, so the wait was enough on any network. What if they were worse?',
        run.counts('clockErrorMs', { atMost: 20 }),
      ),
      say(
        'The wait is too short now. But A’s update came {gap} before “cancelled”, and told B which timestamp to beat.',
        isUpdateFirst,
        run.counts('stampLeadMs', 0),
      ),
      say('The wait is too short, but the messages added enough time for B’s clock to catch up.'),
    ],
  },
);
