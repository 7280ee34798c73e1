import { allOf, anyOf, defineSandbox, disturbed, keyMoment, not, now, run, say } from '#/course/author';
import {
  complaint,
  firstNote,
  hasAbsentCustomers,
  isGreen,
  isParcelLost,
  isParcelMissing,
  liveShop,
  losesOrder,
  lostShip,
} from './shop';

const hasPaidTwice = run.counts('chargedTwice', { atLeast: 1 });
const hasExtraParcel = run.counts('doubleParcels', { atLeast: 1 });
const hasKeys = now.params({ deduplicates: true });
const hasOutbox = now.params({ outbox: true });
const isCallDisturbed = anyOf(...['charge', 'receipt', 'ship', 'shipped'].map(disturbed));
const hasCheck = now.params({ metrics: true });
const hasOverdueParcel = run.hasFacts({ hasOverdueParcel: true });
const isSaleLost = allOf(
  not(run.counts('paid', 30)),
  anyOf(hasAbsentCustomers, run.counts('unanswered', { atLeast: 1 })),
);
const isUntested = [...isGreen, not(isCallDisturbed)];

/** Follows the cause of a harm with what the team knows of it. */
const addDetection = <Reason extends ReturnType<typeof say>>(reason: Reason) => [
  { ...reason, ...say(`${reason.text} The check shows it.`, ...reason.when, hasCheck) },
  { ...reason, text: `${reason.text} No check shows it.` },
];

const chargesAgain = keyMoment(
  { after: firstNote('payments') },
  'A repeat has no key, so Payments charges that card again.',
  hasPaidTwice,
);
const chargesSecondTap = keyMoment(
  { after: { type: 'persisted', key: 'charges', contains: 2 } },
  'Payments takes a second tap on “Buy” for a new order.',
  not(hasKeys),
);
const shipsAgain = keyMoment(
  { after: firstNote('warehouse') },
  'A repeat has no key, so the warehouse ships that order again.',
  hasExtraParcel,
);
const keepsOrder = keyMoment(
  { after: lostShip },
  'The warehouse misses an order, but the outbox still has it.',
  hasOutbox,
);
const beforeRestart = { before: { type: 'restarted', node: 'warehouse' } } as const;
/** A customer comes every 400 ms, so the first of them has waited for more than 4 s. */
const hasLongBacklog = run.counts('missing', { atLeast: 12 });

export default defineSandbox({
  ...liveShop,
  canResizeFaults: true,
  replays: 'keep-the-dashboard-green',
  attack: ['crash warehouse'],
  rules: 'Try to lose or repeat a paid order.',
  healthy: 'The dashboard shows no errors, and the check finds one charge and one parcel for each order.',
  variant: { seed: 2, knobs: { incident: 'none', outbox: true } },
  switches: [
    {
      id: 'outbox',
      label: 'Outbox',
      off: { knobs: { outbox: false } },
      attack: ['off outbox', 'crash warehouse'],
      round: {
        goal: 'Liveness: every paid order gets a parcel. But the outbox is off.',
        prompt: 'The warehouse misses some orders. Watch whether their parcels ever come.',
        breaks: [
          {
            ...say(
              'The shop sent each order only once. The missing parcels will never come, which violates liveness.',
              isParcelLost,
              run.has(lostShip),
            ),
            keyMoment: losesOrder,
          },
        ],
        cures: [
          {
            ...say(
              'The outbox sent each order again until the warehouse confirmed it. Some parcels had to wait, which liveness allows.',
              run.has(lostShip),
              run.counts('shipped', 30),
            ),
            keyMoment: keepsOrder,
          },
        ],
      },
    },
    {
      id: 'keys',
      label: 'Idempotency keys',
      off: { knobs: { retries: false } },
      attack: ['off keys', 'delay shop payments 850ms'],
      round: {
        goal: 'Charges have no keys. Violate safety: charge a card twice.',
        start: ['off keys', 'delay shop payments 100ms'],
        prompt: 'The link to Payments is slow for 2 s. Raise its delay with the slider.',
        misses: [
          say(
            'Each receipt came within the shop’s timeout of 1 s, so it repeated no charge. Add more delay.',
            run.counts('calls', 30),
          ),
        ],
        breaks: [
          {
            ...say(
              'Receipts were late, so the shop charged again. Waiting can’t undo that. It also gave up on {missing} of the paid orders.',
              hasPaidTwice,
              run.has(firstNote('payments')),
              isParcelMissing,
              run.counts('errors', { atLeast: 1 }),
            ),
            keyMoment: chargesAgain,
          },
          {
            ...say(
              'Receipts were late, so the shop repeated those charges, and Payments took each for a new one. Waiting can’t undo that.',
              hasPaidTwice,
              run.has(firstNote('payments')),
            ),
            keyMoment: chargesAgain,
          },
        ],
        cures: [
          {
            ...say(
              'The shop still repeated charges, but Payments knew their keys. No card was charged twice at any moment, so safety holds.',
              run.counts('calls', { atLeast: 31 }),
              run.counts('mostCharges', 1),
            ),
            keyMoment: keyMoment(
              { after: firstNote('payments') },
              'Payments knows this key, and doesn’t charge again.',
              not(hasPaidTwice),
            ),
          },
        ],
      },
    },
    {
      id: 'check',
      label: 'Check each order',
      off: { params: { metrics: false } },
      attack: ['off check', 'crash warehouse from 2000ms to 9000ms'],
      round: {
        goal: 'Lamps should ship within 4 s, but nothing checks that.',
        prompt: 'The warehouse is down for 7 s. Watch whether the dashboard notices.',
        harm: [hasOverdueParcel, not(hasCheck)],
        breaks: [
          {
            ...say(
              'Paid orders waited for over 4 s. But every customer got an “ok”, so the dashboard had no error to count.',
              ...isGreen,
            ),
            keyMoment: keyMoment(
              beforeRestart,
              'Lamps are overdue, and the dashboard shows 0 errors.',
              hasLongBacklog,
              ...isGreen,
            ),
          },
        ],
        cures: [
          {
            ...say(
              'The check showed an alarm until the late parcels had shipped. It repairs nothing, but it tells the team.',
              hasOverdueParcel,
            ),
            keyMoment: keyMoment(
              beforeRestart,
              'The dashboard shows 0 errors, but the check raises an alarm.',
              hasLongBacklog,
              ...isGreen,
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Each paid order is kept, and counts once',
    keptIf: not(anyOf(hasPaidTwice, hasExtraParcel, isParcelLost)),
    failures: [
      {
        ...say('{chargedTwice} of 30 paid more than once', hasPaidTwice),
        reaction: { person: 'Ann', mood: 'upset', says: 'My money!' },
      },
      {
        ...say('{doubleParcels} of 30 got more than one lamp', hasExtraParcel),
        reaction: { person: 'Ann', mood: 'annoyed', says: 'Another?' },
      },
      { ...say('A paid order was lost'), reaction: complaint },
    ],
  },
  price: {
    text: 'All can buy, and lamps ship within 4 s',
    keptIf: not(anyOf(isParcelMissing, not(run.counts('paid', 30)), hasOverdueParcel)),
    failures: [
      say('{missing} of 30 paid, and had no lamp', isParcelMissing),
      say('Only {paid} of 30 bought a lamp', not(run.counts('paid', 30))),
      say('A lamp was late, and the check saw it', hasCheck),
      say('A lamp was late, and no check saw it'),
    ],
  },
  reasons: [
    ...[
      {
        ...say(
          'Without keys, Payments charged each repeat again, and the shop gave up on some charged orders.',
          hasPaidTwice,
          run.has(firstNote('payments')),
          isParcelLost,
          anyOf(hasOutbox, run.has(lostShip, 0)),
          run.has({ type: 'crashed', node: 'shop' }, 0),
        ),
        keyMoment: chargesAgain,
      },
      {
        ...say(
          'Without keys, Payments took a repeated charge for a new one.',
          hasPaidTwice,
          run.has(firstNote('payments')),
        ),
        keyMoment: chargesAgain,
      },
      {
        ...say('Without keys, a second tap on “Buy” became a second order.', hasPaidTwice),
        keyMoment: chargesSecondTap,
      },
      {
        ...say('The outbox repeated an order, and without keys, each copy was shipped.', hasExtraParcel),
        keyMoment: shipsAgain,
      },
      {
        ...say(
          'Without an outbox, an order that misses the warehouse is never sent again.',
          isParcelLost,
          not(hasOutbox),
          run.has(lostShip),
        ),
        keyMoment: losesOrder,
      },
    ].flatMap(addDetection),
    {
      ...say(
        'A card was charged, but the shop crashed before it saved that order. This design assumes no crash there.',
        isParcelLost,
        hasKeys,
      ),
      keyMoment: keyMoment(
        { after: { type: 'crashed', node: 'shop' } },
        'The shop crashes, and forgets each order without a receipt.',
        isParcelMissing,
      ),
    },
    {
      ...say(
        'The shop had no receipt in time for a card that was charged, so it never saved that order.',
        isParcelLost,
      ),
      keyMoment: keyMoment(
        { after: { type: 'sent', kind: 'error' } },
        'The shop gives up, and doesn’t know if the card was charged.',
        not(hasKeys),
      ),
    },
    say(
      'Safety holds. But liveness needs the fault to end: while it lasts, “late” can become “never”.',
      isParcelMissing,
    ),
    say('Not every customer got through to the shop. Neither property promises a sale.', isSaleLost),
    say(
      'Some charges never got through to Payments, so those customers bought nothing.',
      not(run.counts('paid', 30)),
    ),
    say(
      'No call to Payments or the warehouse was hit. Try stopping one of them while people buy.',
      ...isUntested,
    ),
    say(
      'At least one lamp missed the deadline of 4 s. All came in the end, so liveness holds.',
      hasOverdueParcel,
    ),
    say(
      'The dashboard counted errors or timeouts. Yet each customer who paid has one charge and one lamp.',
      not(...isGreen),
    ),
    {
      ...say(
        'The outbox sent each lost order again until the warehouse confirmed it. Liveness allows a delay.',
        run.has(lostShip),
        hasOutbox,
      ),
      keyMoment: keepsOrder,
    },
    say(
      'A charge or an order arrived again, but its key made it count only once.',
      hasKeys,
      anyOf(run.has(firstNote('payments')), run.has(firstNote('warehouse'))),
    ),
    say('Your fault hit some calls, but each charge and each order still arrived exactly once.'),
  ],
});
