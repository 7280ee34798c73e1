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
  second,
  withoutNodes,
} from '#/course/author';
import scenario from './scenario';

const [ANN, BEN] = ['customer 0', 'customer 1'];
const isSaved = (customer: string) => now.stores('shop', 'orders', customer);
const hasParcel = (customer: string) => now.stores('warehouse', 'parcels', customer);
const hasRestarted = run.has({ type: 'crashed' });
const hasTwoParcels = run.has({ type: 'persisted', key: 'parcels' }, 2);

export default definePuzzles({
  kind: 'break',
  id: 'fool-the-check',
  replaces: ['raise-no-alarm'],
  title: 'Lose Ben’s lamp, and pass the check',
  rules:
    'Ann and Ben have paid for lamps. On a receipt, the shop saves the order in its <Term>outbox</Term>, which sends “ship” until the warehouse confirms. A nightly check counts charges and parcels. Lose Ben’s lamp, but keep the counts equal. You deliver the messages, and may restart the shop once.',
  concept: 'Errors that cancel out',
  hints: [
    'The check wants two parcels. Does it ask who gets them?',
    'The warehouse sends a parcel for every “ship”. One restart can forget one order, and repeat another.',
  ],
  scenario: { ...withoutNodes(scenario, 'train'), scene: 'totals' },
  variant: {
    knobs: { incident: 'none', retries: false, outbox: true },
    params: {
      purchases: 2,
      purchaseIntervalUs: 10 * ms,
      pageUs: 0,
      chargeUs: 0,
      resubmitAfterUs: 60 * second,
    },
  },
  network: {
    holds: ['receipt', 'ship'],
    untilUs: 200 * ms,
    // Four page requests come before the two purchases.
    opening: ['wait', 'wait', 'wait', 'wait', 'wait', 'wait'],
    actions: [{ id: 'restart', label: 'Restart the shop', commands: [crash('shop'), restart('shop')] }],
  },
  goals: [
    goal('Ben will never get a parcel', 'Ben’s lamp isn’t lost', hasRestarted, not(isSaved(BEN))),
    goal('2 charges, 2 parcels', 'The totals don’t match', hasTwoParcels),
  ],
  explanations: [
    say(
      'One restart lost Ben’s order and doubled Ann’s, so the totals match. Check the property for each order: every charge has exactly one parcel. Start from the list of charges, because the shop’s own orders don’t include Ben’s.',
    ),
  ],
  deadEnds: [
    say('Ben’s order is saved, so the shop will send it until the warehouse confirms it.', isSaved(BEN)),
    say(
      'The shop has forgotten both orders. With no parcel at all, the check raises an alarm.',
      not(isSaved(ANN)),
    ),
    say('Ann’s “ship” is confirmed, so a restart won’t repeat it. Only Ben’s could be the second parcel.'),
  ],
  outcomes: [
    {
      when: [hasTwoParcels, not(hasParcel(BEN))],
      decidedBy: [{ type: 'crashed' }],
      text: 'Totals match, but Ann got 2 parcels, Ben 0',
      status: 'violated',
    },
    {
      when: [hasTwoParcels, not(hasParcel(ANN))],
      decidedBy: [{ type: 'crashed' }],
      text: 'Check passed, but Ann’s lamp is the lost one',
      status: 'violated',
    },
    {
      when: [hasTwoParcels],
      text: 'Ann and Ben each got one parcel',
      status: 'ok',
      reaction: { person: 'Ben', mood: 'pleased', says: 'My lamp is on its way!' },
    },
    {
      when: [hasRestarted, run.counts('unsaved', { atLeast: 1 })],
      decidedBy: [{ type: 'crashed' }],
      text: 'The check caught it: too few parcels',
      status: 'violated',
    },
    {
      when: [run.counts('missing', { atLeast: 1 })],
      text: 'A parcel is late, and the check shows it',
      status: 'degraded',
    },
  ],
});
