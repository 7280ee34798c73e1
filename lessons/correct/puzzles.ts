import {
  anyOf,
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
  sayTiming,
  second,
  used,
  withoutNodes,
} from '#/course/author';
import scenario from './scenario';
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

const [ANN, BEN] = ['customer 0', 'customer 1'];
const isSaved = (customer: string) => now.stores('shop', 'orders', customer);
const hasParcel = (customer: string) => now.stores('warehouse', 'parcels', customer);
const hasRestarted = run.has({ type: 'crashed' });
const hasTwoParcels = run.has({ type: 'persisted', key: 'parcels' }, 2);

export default definePuzzles(
  {
    kind: 'live',
    id: 'keep-the-dashboard-green',
    title: 'Do harm, and raise no alarm',
    situation:
      'Thirty customers each buy a lamp. The shop calls Payments, and then the warehouse. Its team watches a dashboard that counts the customers’ errors and timeouts.',
    rules: 'Lose a paid order, while the dashboard stays green. A fault lasts 2 s.',
    concept: 'Silent failure',
    hints: [
      'The dashboard sees only the shop’s answers. Which part can fail without changing them?',
      'Once a customer has paid, the shop thanks them, whatever happens next.',
    ],
    ...liveShop,
    variant: { seed: 2, knobs: { incident: 'none' }, params: { metrics: false } },
    healthy: 'All who pay get a lamp, and the dashboard is green.',
    goal: [isParcelMissing, ...isGreen],
    solution: ['crash warehouse'],
    outcomes: [
      {
        when: [isParcelMissing, ...isGreen],
        text: 'No errors, but {missing} paid and got no lamp',
        status: 'violated',
        reaction: complaint,
      },
      {
        when: [isParcelMissing],
        text: '{missing} paid and got no lamp',
        status: 'violated',
        reaction: complaint,
      },
      { when: [not(...isGreen)], text: 'The dashboard raised an alarm', status: 'degraded' },
      { when: isGreen, text: 'All who paid got a lamp', status: 'ok' },
    ],
    explanations: [
      {
        ...say(
          'The warehouse never got those orders. But the payments had worked, so the shop reported no error.',
          anyOf(...['cut', 'receiver down'].map((reason) => run.has({ ...lostShip, reason }))),
        ),
        keyMoment: keyMoment(
          { after: firstNote('shop') },
          'The shop gives up on a paid order, and reports no error.',
          isParcelLost,
          ...isGreen,
        ),
      },
      {
        ...say(
          'Not every order reached the warehouse. The shop had the money, so it reported no error.',
          run.has(lostShip),
        ),
        keyMoment: losesOrder,
      },
      {
        ...say(
          'A card was charged, but the shop never saved that order. Its customer had left, so nobody saw an error.',
        ),
        unreached: 'It takes a crash of the shop during a charge, and then one of the customers.',
      },
    ],
    misses: [
      say(
        'But the dashboard showed errors or timeouts. Can every customer get a “thanks” in time?',
        isParcelMissing,
      ),
      say(
        'Customers saw errors or had to wait, but all who paid got a lamp. What can fail after the payment?',
        not(...isGreen),
      ),
      sayTiming(
        'No order was on its way to the warehouse during your fault.',
        anyOf(used('crash warehouse'), used('cut warehouse')),
      ),
      say(
        'Customers who are offline pay nothing, so they lose nothing. What can fail after the payment?',
        hasAbsentCustomers,
      ),
      say(
        'A delay only makes a message late, so every paid order still reached the warehouse.',
        used('delay'),
        run.has({ type: 'dropped' }, 0),
      ),
      say('Your fault stopped no paid order on its way to the warehouse.'),
    ],
  },
  {
    kind: 'break',
    id: 'fool-the-check',
    replaces: ['raise-no-alarm'],
    title: 'Lose Ben’s lamp, and pass the check',
    situation:
      'Ann and Ben have paid for lamps. On a receipt, the shop saves the order, and sends “ship” until the warehouse confirms. A nightly check compares the numbers of charges and parcels.',
    rules: 'Lose Ben’s lamp, but pass the nightly check. You may restart the shop once.',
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
        reaction: { person: 'Ben', mood: 'upset', says: 'I paid too!' },
      },
      {
        when: [hasTwoParcels, not(hasParcel(ANN))],
        decidedBy: [{ type: 'crashed' }],
        text: 'Totals match, but Ben has 2 parcels, Ann 0',
        status: 'violated',
      },
      {
        when: [hasTwoParcels],
        text: 'One parcel each, so far',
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
  },
);
