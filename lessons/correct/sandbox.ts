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
const hasLateParcel = run.hasFacts({ hasLateParcel: true });
const hasOverdueParcel = run.hasFacts({ hasOverdueParcel: true });
const isSaleLost = allOf(
  not(run.counts('paid', 30)),
  anyOf(hasAbsentCustomers, run.counts('unanswered', { atLeast: 1 })),
);
const missedReceipt = { type: 'dropped', kind: 'receipt', reason: 'receiver down' } as const;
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

export default defineSandbox({
  ...liveShop,
  canResizeFaults: true,
  replays: 'keep-the-dashboard-green',
  attack: ['crash warehouse'],
  rules: 'Try to do harm without an alarm now.',
  healthy: 'The dashboard shows no errors, and the check finds one charge and one parcel for each order.',
  variant: { seed: 2, knobs: { incident: 'none', outbox: true } },
  switches: [
    {
      id: 'outbox',
      label: 'Outbox',
      off: { knobs: { outbox: false } },
      attack: ['off outbox', 'crash warehouse'],
    },
    {
      id: 'keys',
      label: 'Keys',
      off: { knobs: { retries: false } },
      attack: ['off keys', 'delay shop payments 1000ms'],
    },
    {
      id: 'check',
      label: 'Check each order',
      off: { params: { metrics: false } },
      attack: ['off check', 'crash warehouse from 2000ms to 9000ms'],
      isAboutPrice: true,
    },
  ],
  outcomes: [
    {
      when: [hasPaidTwice],
      text: 'Safety fails: {chargedTwice} paid more than once',
      status: 'violated',
      reaction: { person: 'Ann', mood: 'upset', says: 'My money!' },
    },
    {
      when: [hasExtraParcel],
      text: 'Safety fails: {doubleParcels} got more than one lamp',
      status: 'violated',
      reaction: { person: 'Ann', mood: 'annoyed', says: 'Another?' },
    },
    {
      when: [isParcelLost],
      text: 'Liveness fails: {missing} paid and got no lamp',
      limit:
        'if the shop crashes between charging a card and saving the order, that order never reaches the outbox',
      status: 'violated',
      reaction: complaint,
    },
    { when: [isParcelMissing], text: '{missing} paid, and got no lamp so far', status: 'uncovered' },
    { when: [isSaleLost], text: 'No damage, but only {paid} of 30 bought a lamp', status: 'uncovered' },
    { when: isUntested, text: 'All who paid got one lamp', status: 'untested' },
    { when: [hasOverdueParcel, hasCheck], text: 'Lamps were late, and the check saw it', status: 'degraded' },
    { when: [hasOverdueParcel], text: 'Lamps were late, and no check saw it', status: 'degraded' },
    { when: [not(...isGreen)], text: 'An alarm, but no damage', status: 'degraded' },
    { when: [hasLateParcel], text: 'Every lamp came, but not all on time', status: 'degraded' },
    { when: isGreen, text: 'All who paid got one lamp', status: 'ok' },
  ],
  reasons: [
    ...[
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
        'A card was charged, but the shop crashed before it saved that order, so no outbox could help.',
        isParcelLost,
        hasKeys,
        run.has(missedReceipt),
      ),
      keyMoment: keyMoment(
        { after: missedReceipt },
        'A card is charged, but the shop is down and saves no order.',
        isParcelMissing,
      ),
    },
    {
      ...say(
        'A card was charged, but the shop crashed before a receipt got through, so it never saved that order.',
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
      'Your fault hit no charge and no paid order. Try stopping Payments or the warehouse while people buy.',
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
  goals: [
    {
      id: 'sandbox-1',
      text: 'Break safety with a green dashboard.',
      when: [anyOf(hasPaidTwice, hasExtraParcel), ...isGreen],
      hint: 'Switch the keys off. As your only fault, delay the link to the warehouse, so that the outbox repeats orders.',
      solution: ['off keys', 'delay shop warehouse 1000ms'],
    },
    {
      id: 'sandbox-2',
      text: 'With outbox and keys on, lose a paid order.',
      when: [isParcelLost, hasOutbox, hasKeys],
      hint: 'Delay the link to Payments, and crash the shop while it waits. Customers try again after 4 s, so keep it down for 5 s.',
      solution: ['delay shop payments 1000ms', 'crash shop from 3000ms to 8000ms'],
    },
  ],
});
