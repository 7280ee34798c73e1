import {
  anyOf,
  crash,
  definePuzzles,
  keyMoment,
  ms,
  not,
  now,
  restart,
  rule,
  run,
  say,
  sayTiming,
  second,
  set,
  used,
} from '#/course/author';
import { DAYS, SHOP_DAY_US } from '#/protocols/checkout/scenarios/starting-small';
import {
  areAllBusy,
  chargesAgain,
  firstNote,
  hasBusyWorker,
  hasExtraParcel,
  hasKeys,
  hasPaidTwice,
  isParcelMissing,
  isStopped,
  keepsOrder,
  liveShop,
  losesFourthCall,
  losesOrder,
  overcharged,
  shipsAgain,
  shop,
  stopped,
} from './shop';

const RELEASES = [
  { id: 'retry', label: 'Retry', command: set('tries', 2) },
  { id: 'timeout', label: 'Timeout', command: set('timeouts', true) },
  { id: 'key', label: 'Key', command: set('deduplicates', true) },
];

const loseMessages = (from: string, to: string, at: number, durationUs: number) => [
  { at, command: rule([{ from, to }], { loss: 1 }) },
  { at: at + durationUs, command: rule([{ from, to }], { loss: 0 }) },
];

/** Monday loses four charges. Each later day begins with its release's restart, and loses two receipts. */
const threeDays = [
  ...loseMessages('shop', 'payments', 400 * ms, 1400 * ms),
  ...[SHOP_DAY_US, 2 * SHOP_DAY_US].flatMap((at) => [
    { at, command: crash('shop') },
    { at, command: restart('shop') },
    ...loseMessages('payments', 'shop', at + 400 * ms, 700 * ms),
  ]),
];

/** Monday's last customer got no answer. */
const hasStoppedOnMonday = now.node('customers', { state: { answers: { 9: null } } });
const hasRetry = now.params({ tries: 2 });

const failures = [
  say(
    'A receipt was lost, so the shop retried, and Payments charged again. What would let Payments recognise a repeat?',
    hasPaidTwice,
  ),
  say(
    'Some orders were only late, not lost. The outbox sent them again, and the warehouse shipped every copy that arrived.',
    hasExtraParcel,
  ),
  say(
    'Orders to the warehouse were lost. A breaker only stops calls: it sends nothing again.',
    isParcelMissing,
    now.params({ breaker: true }),
  ),
  say(
    'Orders to the warehouse were lost, and nothing sent them again. This shop retries only its charges.',
    isParcelMissing,
  ),
];

export default definePuzzles(
  {
    kind: 'live',
    id: 'block-every-worker',
    title: 'Stop the shop for ever',
    situation:
      'Thirty customers each buy a lamp. For each order, one of the shop’s four workers calls Payments and then the warehouse, and waits for their answers.',
    rules: 'Stop the shop for ever. A crash or a partition lasts only 2 s.',
    concept: 'A call without a timeout',
    hints: [
      'What does a worker do if its answer never comes?',
      'Leave the shop running, and stop a service that it calls.',
    ],
    ...liveShop,
    variant: { knobs: { incident: 'none' } },
    healthy: 'All customers pay once, and get their parcel.',
    goal: [isStopped],
    solution: ['crash payments'],
    outcomes: [
      stopped,
      {
        when: [hasPaidTwice],
        text: 'Still open, although {chargedTwice} paid twice',
        status: 'violated',
        reaction: overcharged,
      },
      { when: [not(isStopped)], text: 'The shop is still open', status: 'degraded' },
    ],
    explanations: [
      {
        ...say(
          'Other messages still arrived. But each lost call or answer blocks a worker for ever, so four were enough.',
          ...['cut', 'receiver down'].map((reason) => run.has({ type: 'dropped', reason }, 0)),
        ),
        keyMoment: losesFourthCall,
      },
      ...Object.entries({ payments: 'Payments', warehouse: 'The warehouse' }).map(([node, name]) => ({
        ...say(
          `${name} is running again, but all four workers wait for answers that will never come.`,
          run.has({ type: 'dropped', to: node, reason: 'receiver down' }, 4),
        ),
        keyMoment: keyMoment(
          { after: { type: 'restarted', node } },
          `${name} is back, but never answers the four lost calls.`,
          run.has({ type: 'dropped', to: node, reason: 'receiver down' }, 4),
          areAllBusy,
        ),
      })),
      {
        ...say('Every service is running, but all four workers still wait for answers that will never come.'),
        keyMoment: losesFourthCall,
      },
    ],
    misses: [
      say(
        'They waited too long, and tapped “Buy” again. But not every worker is blocked. Can you block all four?',
        hasPaidTwice,
      ),
      say(
        'You blocked only {busyWorkers} of the 4 workers. Each lost call or answer blocks one.',
        hasBusyWorker,
      ),
      say(
        'A restarted shop has four free workers. Don’t crash it: stop the answers that they wait for.',
        run.has({ type: 'crashed', node: 'shop' }),
      ),
      say(
        'An order that doesn’t arrive blocks no worker. Let the customers in, and stop what the shop calls.',
        anyOf(run.has({ type: 'dropped', kind: 'order' }), run.counts('absent', { atLeast: 1 })),
      ),
      sayTiming(
        'No call to that service was on its way during your fault.',
        anyOf(...['payments', 'warehouse'].flatMap((node) => [used(`crash ${node}`), used(`cut ${node}`)])),
      ),
      say('Every worker got its answer in the end. What if an answer never comes?'),
    ],
  },
  {
    kind: 'defend',
    id: 'order-the-releases',
    title: 'Put three releases in order',
    situation:
      'A shop’s calls to Payments sometimes get no answer. You release a timeout, an idempotency key and a retry, one per day, while customers keep buying.',
    rules: 'Release all three changes. The shop must stay open, and charge nobody twice.',
    concept: 'Each step must be safe alone',
    hints: [
      'Fix the earliest bad day first. Which change frees a waiting worker? Which change is dangerous without another?',
    ],
    scenario: { ...shop, scene: 'releases', stop: { atUs: 3.5 * SHOP_DAY_US } },
    // Customers don't order again, so that each day's harm stays in that day.
    variant: { knobs: { incident: 'none' }, params: { tries: 1, resubmitAfterUs: 1000 * second } },
    choices: DAYS.map((name, day) => ({
      label: name,
      start: RELEASES[day]?.id,
      options: RELEASES.map(({ id, label, command }) => ({
        id,
        label,
        variant: { script: [{ at: day * SHOP_DAY_US, command }] },
      })),
    })),
    trials: [
      {
        title: 'Messages get lost',
        variant: { script: threeDays },
        failures: [
          say(
            'On Monday, lost messages blocked all four workers. Later, retries without a key charged customers again.',
            hasStoppedOnMonday,
            hasPaidTwice,
          ),
          say(
            'Four lost messages blocked all four workers. A key frees no worker, and a retry starts only when the worker stops waiting.',
            hasStoppedOnMonday,
          ),
          say(
            'Receipts got lost, and the shop retried. Without a key, Payments treated each retry as a new charge.',
            hasPaidTwice,
          ),
          say(
            'Without a retry, each lost message is still an error on Wednesday. Choose a different change for each day.',
            not(hasRetry),
          ),
        ],
        success: 'The timeout kept the shop open. The key came next, so the retry was safe.',
        keyMoments: [
          keyMoment(
            2400 * ms,
            'With no timeout, four lost messages block all four workers.',
            areAllBusy,
            now.params({ timeouts: false }),
          ),
          chargesAgain,
          keyMoment(
            { after: { type: 'sent', kind: 'error' } },
            'The timeout ends a lost call, so its worker is free again.',
            now.params({ timeouts: true }),
            not(hasRetry),
          ),
        ],
      },
    ],
    outcomes: [
      {
        when: [hasStoppedOnMonday, hasPaidTwice],
        text: 'Stopped, and {chargedTwice} paid twice',
        status: 'violated',
      },
      { when: [hasStoppedOnMonday], text: 'Stopped on Monday', status: 'violated' },
      { when: [hasPaidTwice], text: '{chargedTwice} customers paid twice', status: 'violated' },
      { when: [not(hasKeys)], text: 'No key, and no retry', status: 'violated' },
      { when: [not(hasRetry)], text: 'The retry is missing', status: 'degraded' },
      { when: [hasRetry], text: 'Nobody paid twice', status: 'ok' },
    ],
    explanation:
      'The timeout frees the workers, and repeats nothing. The key makes a repeat harmless. Only then is a retry safe. Each release must be safe by itself.',
  },
  {
    kind: 'defend',
    id: 'two-changes',
    title: 'Fix the shop with two changes',
    situation:
      'A shop retries a charge after 1 s, without idempotency keys. It tells the warehouse only once. Both links lose messages.',
    rules: 'Pick one change per row, so that each customer pays once and gets one parcel.',
    concept: 'Patterns in combination',
    hints: [
      'Waiting doesn’t bring a lost message back. Which change sends it again?',
      'A message that is sent again may arrive twice. Which change makes that harmless?',
    ],
    scenario: shop,
    variant: { knobs: { timeouts: true } },
    outcomes: [
      {
        when: [hasPaidTwice],
        text: '{chargedTwice} paid again',
        status: 'violated',
      },
      {
        when: [hasExtraParcel],
        text: '{doubleParcels} got extra parcels',
        status: 'violated',
      },
      {
        when: [isParcelMissing],
        text: '{missing} got no parcel',
        status: 'violated',
      },
      {
        when: [run.counts('missing', 0)],
        text: '{paid} paid once, {shipped} parcels',
        status: 'ok',
      },
    ],
    choices: [
      {
        label: 'Change 1',
        options: [
          { id: 'none', label: 'None', variant: {} },
          { id: 'breaker', label: 'Breaker', variant: { knobs: { breaker: true } } },
          { id: 'keys', label: 'Keys', variant: { knobs: { retries: true } } },
          { id: 'tries', label: '4 tries', variant: { params: { tries: 4 } } },
        ],
      },
      {
        label: 'Change 2',
        options: [
          { id: 'none', label: 'None', variant: {} },
          { id: 'hasty', label: 'Wait 0.5 s', variant: { params: { timeoutUs: second / 2 } } },
          { id: 'patient', label: 'Wait 2 s', variant: { params: { timeoutUs: 2 * second } } },
          { id: 'outbox', label: 'Outbox', variant: { knobs: { outbox: true } } },
        ],
      },
    ],
    trials: [
      {
        title: 'Orders lost or late',
        variant: { knobs: { incident: 'full link' } },
        failures,
        success:
          'The outbox sent lost orders again, and the warehouse recognised the extra copies by their keys.',
        keyMoments: [shipsAgain, keepsOrder, losesOrder],
      },
      {
        title: 'Receipts lost',
        variant: { knobs: { incident: 'replies lost' } },
        failures,
        success: 'Keys make repeats harmless, whether a retry or an outbox sends them.',
        keyMoments: [
          chargesAgain,
          keyMoment(
            { after: firstNote('payments') },
            'A charge arrives again, and Payments recognises its key.',
            hasKeys,
          ),
        ],
      },
    ],
    explanation:
      'The outbox repeats lost orders, and idempotency keys make repeated orders and charges harmless. Add the keys first: an outbox without them sends extra parcels.',
  },
);
