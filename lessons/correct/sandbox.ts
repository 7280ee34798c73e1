import { anyOf, defineSandbox, not, now, run, say } from '#/course/author';
import { complaint, isEveryOrderSaved, isGreen, isLampMissing, liveShop } from './shop';

const hasOutbox = now.params({ outbox: true });
const hasCheck = now.params({ metrics: true });
const paysTwice = run.counts('chargedTwice', { atLeast: 1 });
const shipsTwice = run.counts('doubleParcels', { atLeast: 1 });
const isLampLost = run.hasFacts({ mayShip: false });
const isHarmed = anyOf(paysTwice, shipsTwice, isLampLost);
const hasLateParcel = run.hasFacts({ hasLateParcel: true });
const hasAbsentCustomers = run.counts('absent', { atLeast: 1 });

export default defineSandbox({
  ...liveShop,
  canResizeFaults: true,
  replays: 'keep-the-dashboard-green',
  attack: ['crash warehouse'],
  rules: 'Try to do harm without an alarm now.',
  healthy: 'The dashboard shows no errors, and the check finds one charge and one parcel for each order.',
  variant: { seed: 2, knobs: { incident: 'none', outbox: true } },
  switches: [
    { id: 'outbox', label: 'Outbox', off: { knobs: { outbox: false } } },
    { id: 'keys', label: 'Keys', off: { knobs: { retries: false } } },
    { id: 'check', label: 'Check each order', off: { params: { metrics: false } } },
  ],
  outcomes: [
    {
      when: [paysTwice],
      text: 'Safety fails: {chargedTwice} paid again',
      status: 'violated',
      reaction: { person: 'Ann', mood: 'upset', says: 'My money!' },
    },
    {
      when: [shipsTwice],
      text: 'Safety fails: {doubleParcels} got extra lamps',
      status: 'violated',
      reaction: { person: 'Ann', mood: 'annoyed', says: 'Another?' },
    },
    {
      when: [isLampLost],
      text: 'Liveness fails: {missing} got no lamp',
      status: 'violated',
      reaction: complaint,
    },
    { when: [isLampMissing], text: 'Lamps that are paid, but late: {missing}', status: 'degraded' },
    { when: [not(...isGreen)], text: 'An alarm, but no damage', status: 'degraded' },
    { when: [hasAbsentCustomers], text: 'No damage, but only {paid} of 30 bought', status: 'degraded' },
    { when: isGreen, text: 'All who paid got one lamp', status: 'ok' },
  ],
  reasons: [
    say(
      'The dashboard is green, and nothing checks the orders. Your customers will know before you do.',
      isHarmed,
      ...isGreen,
      not(hasCheck),
    ),
    say(
      'The dashboard shows trouble, but without the check, you don’t know which orders to repair.',
      isHarmed,
      not(hasCheck),
    ),
    say(
      'Without keys, a repeated charge counted again. The check can’t prevent that, but it says whom to refund.',
      paysTwice,
    ),
    say(
      'Without keys, the warehouse shipped each copy of an order. That causes no error, but the check finds it.',
      shipsTwice,
    ),
    say(
      'An order never reached the warehouse, and nothing sends it again. The check finds its payment.',
      isLampLost,
      isEveryOrderSaved,
    ),
    say(
      'A card was charged, but its order was never saved, so no outbox could help. The check finds the payment.',
      isLampLost,
    ),
    say(
      'The shop hasn’t forgotten these orders. Late isn’t never, which is why a check needs a deadline.',
      isLampMissing,
    ),
    say(
      'The dashboard counted errors or timeouts. Yet each customer who paid has one charge and one lamp.',
      not(...isGreen),
    ),
    say('Customers who were offline never ordered. Neither property promises a sale.', hasAbsentCustomers),
    say(
      'The outbox kept each order until the warehouse confirmed it. Some lamps were late, which liveness allows.',
      hasLateParcel,
      hasOutbox,
    ),
    say('Each payment has exactly one parcel, so both properties held in this run.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Break safety with a green dashboard.',
      when: [anyOf(paysTwice, shipsTwice), ...isGreen],
      hint: 'Switch the keys off. Undo the crash, and delay the link to the warehouse, so that the outbox repeats orders.',
      solution: ['off keys', 'delay shop warehouse 1000ms'],
    },
    {
      id: 'sandbox-2',
      text: 'With outbox and keys on, lose a paid order.',
      when: [isLampLost, hasOutbox, now.params({ deduplicates: true })],
      hint: 'Delay the link to Payments, and crash the shop while it waits. Customers try again after 4 s, so keep it down for 5 s.',
      solution: ['delay shop payments 1000ms', 'crash shop from 3000ms to 8000ms'],
    },
  ],
});
