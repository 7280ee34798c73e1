import {
  allOf,
  anyOf,
  defineSandbox,
  disturbed,
  keyMoment,
  ms,
  not,
  run,
  say,
  second,
} from '#/course/author';
import {
  ANN,
  arrival,
  BEN,
  CUSTOMERS,
  crashesBetweenSteps,
  extraLamps,
  getLostLamp,
  hasExtra,
  hasOutbox,
  hasParcel,
  isAnyMissing,
  isUnshipped,
  liveShop,
  losesMessage,
  losesOnlyShip,
  NOTIFY_DELAY_US,
  repeatsShip,
  saving,
  shipsTwice,
  shopCrash,
  shopRestart,
  telling,
} from './shop';
import createTimeline from './timeline';

const timeline = createTimeline(BEN, 2800);

const isAnnIgnored = [...isUnshipped(ANN), run.has(arrival(ANN))];
const isLost = run.hasStatus('violated');
const isAllSaved = run.counts('paid', 2);
const isAllThanked = run.has({ type: 'completed', outcome: 'ok' }, 2);
const wasInterrupted = run.hasFacts({ wasInterrupted: true });
const hasRepeated = run.has({ type: 'sent', kind: 'ship' }, { atLeast: 3 });
const isUntested = not(anyOf(wasInterrupted, hasRepeated, disturbed('ship'), disturbed('shipped')));

export default defineSandbox({
  replays: 'keep-bens-money',
  attack: ['crash shop from 1900ms to 2200ms'],
  rules: 'Try to lose or repeat a paid order.',
  healthy: 'Each “ship” is saved with its order, and stays in the outbox until it is confirmed.',
  scenario: { ...liveShop, stop: { atUs: 4500 * ms } },
  variant: {
    seed: 5,
    knobs: { down: 0, notification: 'outbox', deduplicates: true },
    // At 0.5 s, a repeat for Ann would leave together with Ben's first message.
    params: { notifyDelayUs: NOTIFY_DELAY_US, resendIntervalUs: 600 * ms },
  },
  slider: 'lost',
  moments: [{ id: 'saved', label: 'After the save', atUs: 1900 * ms }],
  faultDurationUs: 300 * ms,
  canResizeFaults: true,
  settleUs: 2 * second,
  // Here the bar decides, and not one message.
  timeline: { ...timeline, arrows: timeline.arrows.filter(({ isDeciding }) => !isDeciding) },
  switches: [
    {
      id: 'outbox',
      label: 'Outbox',
      off: { knobs: { notification: 'after saving' } },
      attack: ['off outbox', 'crash shop'],
    },
    {
      id: 'ignore',
      label: 'Ignore repeats',
      off: { knobs: { deduplicates: false } },
      attack: ['off ignore', 'drop shipped 1 warehouse>shop'],
    },
    {
      id: 'numbers',
      label: 'Keep every number',
      off: { params: { remembersOnlyHighest: true } },
      attack: ['off numbers', 'cut shop warehouse from 900ms to 1800ms'],
    },
  ],
  guarantee: {
    text: 'Each paid order is kept, and counts once',
    keptIf: not(anyOf(hasExtra, allOf(...isAnnIgnored), isLost)),
    failures: [
      ...extraLamps.map(({ when, text, reaction }) => ({ when, text, reaction })),
      say('Neither paid order was shipped', ...isUnshipped(ANN), ...isUnshipped(BEN)),
      {
        ...say('Ann paid, and her order was lost', ...isUnshipped(ANN)),
        reaction: getLostLamp('Ann').reaction,
      },
      { ...say('Ben paid, and his order was lost'), reaction: getLostLamp('Ben').reaction },
    ],
  },
  price: {
    text: 'Both get a lamp, and “thanks” within 1 s',
    keptIf: allOf(not(isAnyMissing), isAllSaved, isAllThanked),
    failures: [
      say('Not every paid lamp was shipped', isAnyMissing),
      say('An order never reached the shop', not(isAllSaved)),
      say('A customer got no “thanks” within 1 s'),
    ],
  },
  reasons: [
    ...CUSTOMERS.map(({ name, number }) => ({
      ...say(
        `The outbox had no confirmation, so it sent ${name}’s “ship” again. The warehouse shipped each copy.`,
        shipsTwice(number),
      ),
      keyMoment: repeatsShip(name, number),
    })),
    {
      ...say(
        'Ann’s #1 arrived after Ben’s #2. The warehouse keeps only its highest number, so it ignored #1 as a repeat.',
        ...isAnnIgnored,
      ),
      keyMoment: keyMoment(
        { before: arrival(ANN) },
        'Ann’s #1 is arriving, but the highest number is already #2.',
        hasParcel(BEN),
        not(hasParcel(ANN)),
      ),
    },
    say(
      'Once your fault ends, Ben’s #2 will arrive first, and the warehouse will ignore Ann’s #1 as a repeat.',
      isLost,
      hasOutbox,
    ),
    say(
      'No paid order is lost. But the outbox can’t finish until your fault lets “ship” through.',
      isAnyMissing,
      hasOutbox,
    ),
    say(
      'Neither Ann’s nor Ben’s “ship” reached the warehouse, and without an outbox, the shop never tries again.',
      ...isUnshipped(ANN),
      ...isUnshipped(BEN),
    ),
    ...CUSTOMERS.flatMap(({ name, number }) => [
      {
        ...say(
          `The shop saved ${name}’s order, and crashed before it sent “ship”. Nothing remembers that step.`,
          ...isUnshipped(number),
          run.has(telling(number), 0),
        ),
        keyMoment: crashesBetweenSteps(name, number),
      },
      {
        ...say(
          `${name}’s “ship” never arrived, and without an outbox, the shop sends it only once.`,
          ...isUnshipped(number),
        ),
        keyMoment: losesOnlyShip(name, number),
      },
    ]),
    say('An order that never reaches the shop takes no money, and gets no lamp.', not(isAllSaved)),
    ...CUSTOMERS.map(({ name, number }) => ({
      ...say(
        `The shop crashed after saving ${name}’s order. After its restart, the outbox sent “ship”, but no “thanks”.`,
        run.inOrder(saving(number), shopCrash),
        run.inOrder(shopCrash, telling(number)),
      ),
      keyMoment: keyMoment(
        { after: telling(number) },
        `The shop is back, and sends ${name}’s “ship” from the outbox.`,
        hasOutbox,
        run.has(shopRestart),
      ),
    })),
    say('A “thanks” came late or not at all. The shop sends it at most once.', not(isAllThanked)),
    say(
      'Every “ship” left and arrived on time. Try stopping one, or crash the shop just after a save.',
      isUntested,
    ),
    say(
      'The outbox repeated a “ship”, so several copies arrived. The warehouse knew the number, and sent only one lamp.',
      anyOf(...CUSTOMERS.map(({ number }) => run.has(arrival(number), { atLeast: 2 }))),
    ),
    say(
      'A “ship” was lost. But the outbox keeps sending, and one copy for each order arrived.',
      losesMessage,
    ),
    say(
      'By luck, each “ship” arrived at the first try. Without an outbox, there is no second try.',
      not(hasOutbox),
    ),
    say('Your fault hit a “ship” or its confirmation, but each order reached the warehouse exactly once.'),
  ],
});
