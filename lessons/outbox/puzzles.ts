import {
  crash,
  definePuzzles,
  goal,
  ms,
  not,
  now,
  restart,
  run,
  say,
  sayMissed,
  sayTiming,
  second,
  used,
} from '#/course/author';
import brief from './brief';
import scenario from './scenario';
import {
  ANN,
  BEN,
  CUSTOMERS,
  crashesBetweenSteps,
  extraLamps,
  getLostLamp,
  hasExtra,
  hasParcel,
  isAnyMissing,
  isSaved,
  isSkipped,
  isUnshipped,
  liveShop,
  losesMessage,
  losesOnlyShip,
  NOTIFY_DELAY_US,
  repeatsShip,
  saving,
  shipping,
  shipsTwice,
  shopCrash,
  shopRestart,
  telling,
} from './shop';
import createTimeline from './timeline';

const [CLEO, DAN] = [3, 4];
const purchase = { at: 0, node: 'customers', op: { f: 'buy', value: 'lamp' } };
const wipe = { type: 'crashed', node: 'warehouse' } as const;
const isBenSkipped = isSkipped(BEN);
const areBothMissing = run.counts('missing', 2);
const isWarehouseUp = now.node('warehouse', { status: 'running' });
const losesConfirmation = { type: 'dropped', kind: 'shipped' } as const;

export default definePuzzles(
  {
    kind: 'live',
    id: 'keep-bens-money',
    title: 'Take Ben’s money, and send no lamp',
    situation:
      'Ann and Ben each buy a lamp. The shop saves each order together with its payment, and then tells the warehouse to ship.',
    rules: 'Take Ben’s money, but send no lamp.',
    concept: 'Dual write',
    hints: [
      'The shop takes two steps for Ben. Can the first work, and the second not?',
      'Crash the shop. Then drag the crash, so that it begins just after Ben’s order is saved.',
    ],
    scenario: liveShop,
    variant: { seed: 5, knobs: { down: 0 }, params: { notifyDelayUs: NOTIFY_DELAY_US } },
    healthy: 'Each order is saved, and its lamp is sent. A fault lasts 0.3 s, and you can move it.',
    slider: 'lost',
    moments: [
      { id: 'before', label: 'Before the save', atUs: 1600 * ms },
      { id: 'saved', label: 'After the save', atUs: 1900 * ms },
      { id: 'done', label: 'After “thanks”', atUs: 2200 * ms },
    ],
    faultDurationUs: 300 * ms,
    timeline: createTimeline(BEN, 2500),
    settleUs: 1800 * ms,
    goal: isUnshipped(BEN),
    solution: ['crash shop from 1900ms to 2200ms'],
    outcomes: [
      ...CUSTOMERS.map(({ name, number }) => ({ ...getLostLamp(name), when: isUnshipped(number) })),
      { when: [not(isSaved(BEN))], text: 'No lamp, but Ben hasn’t paid', status: 'degraded' },
      { when: [hasParcel(BEN)], text: 'Ben gets his lamp', status: 'ok' },
    ],
    explanations: [
      {
        ...say(
          'The shop saved his order, and crashed before it told the warehouse. A restart doesn’t finish that job.',
          run.has(telling(BEN), 0),
        ),
        keyMoment: crashesBetweenSteps('Ben', BEN),
      },
      {
        ...say(
          'The shop saved his order, but its “ship” never reached the warehouse. Nothing sends it again.',
          losesMessage,
        ),
        keyMoment: losesOnlyShip('Ben', BEN),
      },
    ],
    misses: [
      say(
        'Her order was saved, and the warehouse never heard of it. Can you do the same to Ben?',
        ...isUnshipped(ANN),
      ),
      say(
        'His order never reached the shop. Undo that drop, and let him pay first.',
        run.has({ type: 'dropped', kind: 'order', message: 2, reason: 'dropped manually' }),
      ),
      sayTiming(
        'Your fault stopped his order before the shop could save it and take his money.',
        not(isSaved(BEN)),
      ),
      sayTiming('The shop crashed {gap} after it had sent his “ship”.', run.inOrder(telling(BEN), shopCrash)),
      sayTiming('The shop was back {gap} before his order arrived.', run.inOrder(shopRestart, saving(BEN))),
      say(
        'A delay only makes a message late. His “ship” still reached the warehouse.',
        used('delay warehouse'),
      ),
      sayMissed({ on: telling(BEN), name: 'his “ship”' }, '{miss}'),
      say('The link loses only some messages, and his “ship” got through.', used('slider')),
      say('Nothing stopped his “ship” on its way from the shop to the warehouse.'),
    ],
  },
  brief,
  {
    kind: 'live',
    id: 'ship-two-lamps',
    title: 'Send two lamps for one order',
    situation:
      'A shop saves each order together with a message for the warehouse. It sends that message every 0.5 s, until the warehouse confirms it.',
    rules: 'Make the warehouse send two lamps to a customer who ordered one.',
    concept: 'At-least-once delivery',
    hints: [
      'How does the shop learn that a message has arrived?',
      'Let the shop’s message arrive. Then lose the warehouse’s answer, or make it late.',
    ],
    scenario: liveShop,
    variant: { seed: 4, knobs: { down: 0, notification: 'outbox' } },
    healthy: 'Each message stays in the outbox until the warehouse confirms it.',
    slider: 'lost',
    timeline: createTimeline(ANN, 2500),
    settleUs: 2 * second,
    goal: [hasExtra],
    solution: ['drop shipped 1 warehouse>shop'],
    outcomes: [
      ...extraLamps,
      { when: [run.counts('paid', 0)], text: 'No order, so no lamp', status: 'degraded' },
      { when: [areBothMissing], text: 'Both orders still wait in the outbox', status: 'degraded' },
      { when: [isAnyMissing], text: 'A paid order still waits in the outbox', status: 'degraded' },
      { when: [run.counts('missing', 0)], text: 'Every saved order got one lamp', status: 'ok' },
    ],
    explanations: CUSTOMERS.flatMap(({ name, number }) =>
      [
        say(
          `The shop repeated ${name}’s “ship” before the confirmation could arrive. The warehouse shipped each copy.`,
          shipsTwice(number),
          run.has(losesConfirmation, 0),
        ),
        say(
          `The shop had no confirmation, so it sent ${name}’s “ship” again. The warehouse shipped each copy.`,
          shipsTwice(number),
        ),
      ].map((reason) => ({ ...reason, keyMoment: repeatsShip(name, number) })),
    ),
    misses: [
      sayTiming(
        'The shop got no order, so it has nothing to repeat. Let a customer pay first.',
        run.counts('paid', 0),
      ),
      sayTiming(
        'Your fault keeps “ship” from the warehouse. For two lamps, it has to arrive twice.',
        isAnyMissing,
      ),
      sayTiming(
        'The shop missed a confirmation, but no repeat has reached the warehouse. Can you let one through?',
        run.has(losesConfirmation),
      ),
      say(
        'A “ship” was lost, and just one copy of each arrived. What else would make the shop repeat?',
        losesMessage,
      ),
      say('Each confirmation came in time, so no “ship” arrived twice. Can you change that?'),
    ],
  },
  {
    kind: 'break',
    id: 'skip-bens-lamp',
    replaces: ['three-parcels'],
    title: 'Beat the outbox: lose Ben’s lamp',
    situation:
      'A shop’s outbox repeats numbered orders until they are confirmed. The warehouse keeps only its highest number, on disk, and confirms lower numbers without shipping.',
    rules:
      'Lose only Ben’s lamp. You pass each order to the shop, and may crash the warehouse. You can wait once for the outbox to repeat.',
    concept: 'Retries reorder messages',
    hints: [
      'The warehouse must see a higher number before it sees Ben’s. What if it misses his first message?',
      'The warehouse must be down for Ben’s order, and back for Cleo’s before the shop repeats Ben’s.',
    ],
    scenario,
    variant: {
      knobs: { notification: 'outbox', deduplicates: true },
      params: { remembersOnlyHighest: true, customerTimeoutUs: 60 * second },
      workload: [ANN, BEN, CLEO, DAN].map(() => purchase),
    },
    network: {
      holds: ['order'],
      untilUs: 600 * ms,
      actions: [
        { id: 'crash', label: 'Crash the warehouse', commands: [crash('warehouse')] },
        { id: 'restart', label: 'Restart it', commands: [restart('warehouse')] },
      ],
    },
    goals: [
      goal('Ben’s lamp is lost for ever', 'The outbox didn’t lose Ben’s lamp', ...isBenSkipped),
      goal(
        'The other 3 get parcels',
        'The other 3 didn’t all get parcels',
        run.counts('parcels', 3),
        not(hasParcel(BEN)),
      ),
    ],
    explanations: [
      say(
        'No message overtook another, but Ben’s retry was sent after Cleo’s order. The warehouse treated it as a repeat, and the outbox trusted its confirmation. Retries change the order, so remember each order number, not only the highest.',
      ),
    ],
    deadEnds: [
      say(
        'You dropped an order before the shop saved it, so that customer never paid. All four must pay.',
        run.has({ type: 'dropped', kind: 'order' }),
      ),
      say('The warehouse got Ben’s order before any higher number, so it shipped his lamp.', hasParcel(BEN)),
      say(
        'The warehouse is back before Ben has ordered, so it will get his first message.',
        isWarehouseUp,
        not(isSaved(BEN)),
      ),
      say('Too early: to miss Ben’s order, the warehouse must now miss Ann’s too.', not(hasParcel(ANN))),
      say('The warehouse has missed Cleo’s order too. It will ship both lamps, or neither.', isSaved(CLEO)),
      say('You used your wait while the warehouse was down. Ben’s order is still safe in the outbox.'),
    ],
    outcomes: [
      {
        when: [run.counts('skipped', 1), ...isBenSkipped],
        decidedBy: [{ type: 'delivered', kind: 'ship', contains: BEN }],
        text: 'The warehouse ignored the retry for Ben',
        status: 'violated',
        reaction: { person: 'Ben', mood: 'upset' },
      },
      { when: isBenSkipped, text: '{skipped} lamps lost, not only Ben’s', status: 'violated' },
      {
        when: [run.counts('missing', 0), hasParcel(BEN)],
        text: 'Every saved order got one parcel',
        isFinal: true,
        status: 'ok',
        reaction: { person: 'Ben', mood: 'pleased' },
      },
      {
        when: [isAnyMissing],
        text: 'Unshipped orders are still in the outbox',
        status: 'degraded',
      },
      {
        when: [not(isSaved(BEN))],
        decidedBy: [{ type: 'sent', kind: 'order' }],
        text: 'Ben’s order never reached the shop',
        status: 'degraded',
      },
    ],
    fix: { variant: { params: { remembersOnlyHighest: false } } },
  },
  {
    kind: 'break',
    id: 'forget-the-parcel',
    title: 'Send Ben two lamps, and Ann one',
    rules:
      'A shop’s <Term>outbox</Term> repeats each order until the warehouse confirms it. The warehouse saves order numbers on its disk, and ignores repeats. You deliver orders and confirmations. You can wipe that disk once, and wait once.',
    concept: 'A forgotten message ID',
    hints: ['Which orders are still in the outbox when the warehouse forgets its numbers?'],
    scenario: { ...scenario, scene: 'two-parcels' },
    variant: {
      knobs: { notification: 'outbox', deduplicates: true },
      params: { customerTimeoutUs: 60 * second },
      workload: [ANN, BEN].map(() => purchase),
    },
    network: {
      holds: ['order', 'shipped'],
      untilUs: 600 * ms,
      actions: [
        {
          id: 'wipe',
          label: 'Wipe the disk',
          commands: [crash('warehouse', { disk: 'lost' }), restart('warehouse')],
        },
      ],
    },
    goals: [
      goal('Ben gets two lamps', 'Ben didn’t get two lamps', shipsTwice(BEN)),
      goal('Ann gets exactly one', 'Ann didn’t get exactly one lamp', run.has(shipping(ANN), 1)),
    ],
    explanations: [
      say(
        'Ben’s order was still in the outbox, but the warehouse had forgotten its number. Keep each ID for as long as a repeat can come.',
      ),
    ],
    deadEnds: [
      say(
        'Ann’s order was still in the outbox, and the warehouse had forgotten her number.',
        shipsTwice(ANN),
      ),
      say(
        'Ben’s order is confirmed, so it has left the outbox. The shop won’t repeat it.',
        now.stores('shop', 'sent', BEN),
      ),
      say(
        'You wiped the disk before Ben’s first lamp, so the warehouse will remember his number.',
        run.has(wipe),
        not(run.inOrder(shipping(BEN), wipe)),
      ),
      say('You have used your wait, and no repeat has brought Ben a second lamp.'),
    ],
    outcomes: [
      {
        when: [shipsTwice(BEN), not(shipsTwice(ANN))],
        decidedBy: [{ type: 'delivered', kind: 'ship', contains: BEN }],
        text: 'The warehouse shipped Ben’s order again',
        status: 'violated',
        reaction: { person: 'Ben', mood: 'annoyed', says: 'I ordered only one!' },
      },
      { when: [shipsTwice(ANN)], text: 'The warehouse shipped Ann’s order again', status: 'violated' },
      { when: [not(hasExtra)], text: 'No order was shipped twice', status: 'ok' },
    ],
  },
);
