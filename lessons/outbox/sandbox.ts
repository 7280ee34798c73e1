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
/** Here the bar decides, and not one message. */
const overview = { ...timeline, arrows: timeline.arrows.filter(({ isDeciding }) => !isDeciding) };

const isAnnIgnored = [...isUnshipped(ANN), run.has(arrival(ANN))];
const isLost = run.hasStatus('violated');
const isAllSaved = run.counts('paid', 2);
const isAllThanked = run.has({ type: 'completed', outcome: 'ok' }, 2);
const wasInterrupted = run.hasFacts({ wasInterrupted: true });
const hasRepeated = run.has({ type: 'sent', kind: 'ship' }, { atLeast: 3 });
const isUntested = not(anyOf(wasInterrupted, hasRepeated, disturbed('ship'), disturbed('shipped')));

const annIsFirst = run.inOrder(arrival(ANN), { ...arrival(BEN), nth: 1 });
const sendsAfterRestart = (name: string, number: number) =>
  keyMoment(
    { after: telling(number) },
    `The shop is back, and sends ${name}’s “ship” from the outbox.`,
    hasOutbox,
    run.has(shopRestart),
  );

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
  timeline: overview,
  switches: [
    {
      id: 'outbox',
      label: 'Use an outbox',
      off: { knobs: { notification: 'after saving' } },
      attack: ['off outbox', 'crash shop from 1900ms to 2200ms'],
      round: {
        goal: 'The shop is back to a dual write: it saves the order, and then sends “ship”.',
        prompt: 'The shop crashes just after it has saved Ben’s order. Watch whether his lamp leaves.',
        timeline: { ...overview, untilUs: 3400 * ms },
        cures: [
          {
            ...say(
              '“Ship” was saved with Ben’s order, so the relay sent it after the restart. The crash cost Ben only his “thanks”.',
              run.inOrder(saving(BEN), shopCrash),
              run.inOrder(shopCrash, telling(BEN)),
              hasParcel(BEN),
              not(isAllThanked),
            ),
            keyMoment: sendsAfterRestart('Ben', BEN),
          },
        ],
      },
    },
    {
      id: 'ignore',
      label: 'Ignore repeats',
      off: { knobs: { deduplicates: false } },
      attack: ['off ignore', 'late shipped 2 warehouse>shop 800ms'],
      round: {
        goal: 'The warehouse ships a lamp for every message. Get Ben a second lamp.',
        start: ['off ignore', 'late shipped 2 warehouse>shop 20ms'],
        deadline: { type: 'timer fired', node: 'shop', name: 'resend customers 2' },
        prompt: 'The “confirmed” for Ben’s lamp is a little late. Drag the head of its arrow to the right.',
        timeline: {
          ...overview,
          untilUs: 3400 * ms,
          arrows: [
            { on: { type: 'sent', kind: 'shipped', message: 2 }, label: 'confirmed', isDeciding: true },
            ...overview.arrows,
          ],
        },
        misses: [
          say(
            'The relay repeats “ship” only after 0.6 s, and “confirmed” emptied the outbox sooner. Make it later.',
            not(hasRepeated),
          ),
        ],
        cures: [
          {
            ...say(
              'The relay still sent Ben’s “ship” again. But the warehouse knew that order’s number, so it sent no second lamp.',
              run.has(arrival(BEN), { atLeast: 2 }),
              not(hasExtra),
            ),
            keyMoment: keyMoment(
              { after: { ...arrival(BEN), nth: 2 } },
              'Ben’s “ship” is here again, and no second lamp leaves.',
              hasParcel(BEN),
              not(hasExtra),
            ),
          },
        ],
      },
    },
    {
      id: 'numbers',
      label: 'Keep every number',
      off: { params: { remembersOnlyHighest: true } },
      attack: ['off numbers', 'cut shop warehouse from 900ms to 1700ms'],
      round: {
        goal: 'The warehouse remembers only its highest order number. Lose Ann’s lamp.',
        start: ['off numbers', 'cut shop warehouse from 2450ms to 3250ms'],
        prompt: 'Ann’s order is #1, and Ben’s is #2. Drag the cut, so that his “ship” arrives before hers.',
        timeline: {
          ...createTimeline(ANN, 3400),
          arrows: [
            ...[ANN, BEN].map((number) => ({
              on: telling(number),
              label: `ship #${number}`,
              isDeciding: true,
            })),
            ...overview.arrows,
          ],
        },
        misses: [
          say(
            'Your cut stopped Ann’s “ship”, but a repeat still arrived before Ben’s. Stop her repeat too, and let his through.',
            run.has({ type: 'dropped', kind: 'ship', message: 1 }),
            annIsFirst,
          ),
          say(
            'Ann’s first “ship” got through, so the numbers arrived in order. Move the cut onto that arrow.',
            annIsFirst,
          ),
        ],
        cures: [
          {
            ...say(
              'Ann’s #1 still arrived after Ben’s #2. But the warehouse keeps every number, so it knew that #1 was new, and shipped.',
              not(annIsFirst),
              hasParcel(ANN),
            ),
            keyMoment: keyMoment(
              { before: arrival(ANN) },
              'Ann’s #1 is arriving, and the warehouse has seen only #2.',
              hasParcel(BEN),
              not(hasParcel(ANN)),
            ),
          },
        ],
      },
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
      keyMoment: sendsAfterRestart(name, number),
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
