import { allOf, anyOf, defineSandbox, disturbed, keyMoment, not, now, run, say } from '#/course/author';
import {
  chargesAgain,
  firstNote,
  hasBusyWorker,
  hasExtraParcel,
  hasKeys,
  hasOutbox,
  hasPaidTwice,
  isParcelMissing,
  isStopped,
  keepsOrder,
  liveShop,
  losesFourthCall,
  losesOrder,
  lostShip,
  overcharged,
  shipsAgain,
} from './shop';

const isParcelLost = run.hasFacts({ mayShip: false });
const hasAbsentCustomers = run.counts('absent', { atLeast: 1 });
const CALLS = ['charge', 'receipt', 'ship', 'shipped'];
const isCallDisturbed = anyOf(...CALLS.map(disturbed));
const shopCrash = { type: 'crashed', node: 'shop' } as const;
const hasTimeout = now.params({ timeouts: true });
const hasSecondTap = run.counts('timeouts', { atLeast: 1 });
const hasError = run.counts('errors', { atLeast: 1 });
const isUnanswered = run.counts('unanswered', { atLeast: 1 });
const hasBlockedWorker = [hasBusyWorker, not(hasTimeout), run.has({ type: 'dropped' })];
const hasAllPaid = run.counts('paid', 30);
/** A paid order has no parcel, and the harm lasts even once every fault has ended. */
const isOrderStuck = allOf(isParcelMissing, run.hasStatus('violated'));
const isOrderLost = [anyOf(isParcelLost, isOrderStuck), not(hasOutbox), run.has(lostShip)];
const isForgotten = [isParcelLost, run.has(shopCrash), not(...isOrderLost)];
const isUntested = [not(isCallDisturbed), not(hasSecondTap), not(hasError)];

const chargesSecondTap = keyMoment(
  { after: { type: 'persisted', key: 'charges', contains: 2 } },
  'Payments takes a second tap on “Buy” for a new order.',
  not(hasKeys),
);
const freesWorker = keyMoment(
  { after: { type: 'sent', kind: 'error' } },
  'A worker stops waiting, sends an error, and is free again.',
  hasTimeout,
);

export default defineSandbox({
  ...liveShop,
  canResizeFaults: true,
  replays: 'block-every-worker',
  attack: ['crash payments'],
  rules: 'Try to do lasting harm to your shop.',
  healthy: 'All customers pay once, and get their parcel.',
  variant: { knobs: { incident: 'none', timeouts: true, retries: true, outbox: true } },
  switches: [
    {
      id: 'timeout',
      label: 'Timeout of 1 s',
      off: { knobs: { timeouts: false } },
      attack: ['off timeout', 'crash payments'],
      round: {
        goal: 'This shop has keys, a retry and an outbox, but it skipped the timeout.',
        prompt: 'Some calls to Payments get no answer. Watch whether the other releases help.',
        cures: [
          {
            ...say(
              'Calls without an answer timed out, which freed the workers. The price: {errors} customers saw an error.',
              hasAllPaid,
              run.counts('errors', { atLeast: 2 }),
              run.has({ type: 'dropped', kind: 'charge' }),
            ),
            keyMoment: freesWorker,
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
        goal: 'The retry was released before the keys. Make a customer pay twice.',
        start: ['off keys', 'delay shop payments 100ms'],
        prompt: 'The link to Payments is slow for 2 s. Raise its delay with the slider.',
        misses: [
          say(
            'Every receipt came back within 1 s, so the shop never retried. Add more delay.',
            run.counts('calls', 30),
          ),
        ],
        breaks: [
          {
            ...say(
              'Receipts were late, and each retry charged a card again. The shop also gave up on {missing} of the paid orders.',
              hasPaidTwice,
              run.has({ type: 'dropped' }, 0),
              isParcelMissing,
              hasError,
            ),
            keyMoment: chargesAgain,
          },
          {
            ...say(
              'The first charge had worked, and only its receipt was late. The shop retried, and Payments charged the card again.',
              hasPaidTwice,
              run.has({ type: 'dropped' }, 0),
            ),
            keyMoment: chargesAgain,
          },
        ],
        cures: [
          {
            ...say(
              'The shop still retried, but Payments knew each repeat by its key. So release the keys before the retry.',
              run.counts('calls', { atLeast: 31 }),
              hasAllPaid,
              run.counts('mostCharges', 1),
            ),
            keyMoment: keyMoment(
              { after: firstNote('payments') },
              'Payments knows this retry’s key, and doesn’t charge again.',
              not(hasPaidTwice),
            ),
          },
        ],
      },
    },
    {
      id: 'retries',
      label: 'Retry and outbox',
      off: { knobs: { outbox: false }, params: { tries: 1 } },
      attack: ['off retries', 'crash warehouse'],
      round: {
        goal: 'This shop has a timeout and keys, but sends nothing again.',
        prompt: 'The warehouse is down for 2 s. Does each customer who pays get a parcel?',
        breaks: [
          {
            ...say(
              'The timeout freed the workers, but it brings no lost order back. {missing} customers paid, and will never get a parcel.',
              ...isOrderLost,
              not(hasBusyWorker),
              run.counts('missing', { atLeast: 2 }),
            ),
            keyMoment: losesOrder,
          },
        ],
        cures: [
          {
            ...say(
              'The outbox kept each lost order, and sent it again until the warehouse was back. All 30 customers got one parcel.',
              run.has(lostShip),
              run.counts('shipped', 30),
              not(hasExtraParcel),
            ),
            keyMoment: keepsOrder,
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'The shop survives, and sales count once',
    keptIf: not(anyOf(isStopped, hasPaidTwice, hasExtraParcel, isParcelLost, isOrderStuck)),
    failures: [
      say('The shop stopped for ever', isStopped),
      { ...say('{chargedTwice} of 30 paid more than once', hasPaidTwice), reaction: overcharged },
      say('{doubleParcels} of 30 got more than one parcel', hasExtraParcel),
      say('A paid order got stuck for ever', not(isParcelLost)),
      { ...say('A paid order was lost'), reaction: { person: 'Ben', mood: 'upset', says: 'My lamp?' } },
    ],
  },
  price: {
    text: 'All 30 get a lamp at the first tap',
    keptIf: not(anyOf(isParcelMissing, isUnanswered, hasError, not(hasAllPaid), hasSecondTap)),
    failures: [
      say('{missing} of 30 paid, and had no parcel', isParcelMissing),
      say('{unanswered} of 30 customers got no answer', isUnanswered),
      say('{errors} of 30 customers saw an error', hasError),
      say('Only {paid} of 30 bought a lamp', not(hasAllPaid)),
      say('A customer had to tap “Buy” again'),
    ],
  },
  reasons: [
    // A restart frees the workers, and a customer's lost message blocks none. So the fourth loss may not decide.
    say(
      'Each worker lost a call to a service, or its answer. Without a timeout, all four wait for ever.',
      isStopped,
      anyOf(
        run.has({ type: 'restarted', node: 'shop' }),
        run.has({ type: 'dropped', from: 'customers' }),
        run.has({ type: 'dropped', to: 'customers' }),
      ),
    ),
    {
      ...say('Without a timeout, all four workers wait for ever. No key or retry can free them.', isStopped),
      keyMoment: losesFourthCall,
    },
    {
      ...say(
        'A customer who waits for 4 s taps “Buy” again. Without a key, that is a second order.',
        hasPaidTwice,
        run.has(firstNote('payments'), 0),
      ),
      keyMoment: chargesSecondTap,
    },
    {
      ...say(
        'Without keys, Payments charged each repeat again, and the shop gave up on some charged orders.',
        hasPaidTwice,
        isParcelLost,
        anyOf(hasOutbox, run.has(lostShip, 0)),
        run.has(shopCrash, 0),
      ),
      keyMoment: chargesAgain,
    },
    {
      ...say('A charge was sent again, and without a key, Payments took it for a new one.', hasPaidTwice),
      keyMoment: chargesAgain,
    },
    {
      ...say(
        'The outbox sent an order again, and without a key, the warehouse shipped each copy.',
        hasExtraParcel,
      ),
      keyMoment: shipsAgain,
    },
    {
      ...say('Without an outbox, an order that misses the warehouse is never sent again.', ...isOrderLost),
      keyMoment: losesOrder,
    },
    {
      ...say(
        'The shop gave up on a charge that had worked. Without a key, it can’t safely ask again.',
        isParcelLost,
        not(...isForgotten),
      ),
      keyMoment: keyMoment(
        { after: { type: 'sent', kind: 'error' } },
        'The shop gives up, and doesn’t know if the card was charged.',
        not(hasKeys),
      ),
    },
    {
      ...say(
        'Without a timeout, only an answer frees a worker. Lose that answer, and the worker waits for ever.',
        ...hasBlockedWorker,
      ),
      keyMoment: keyMoment(
        { after: firstNote('shop') },
        'A worker has no answer, and no timeout ends its wait.',
        hasBusyWorker,
        not(hasTimeout),
      ),
    },
    {
      ...say(
        'A card was charged, but its order was never saved. The design assumes that the shop doesn’t crash there.',
        ...isForgotten,
      ),
      unreached: 'The sample lacks it: delay shop payments 1000ms, crash shop from 3000ms to 8000ms.',
    },
    say(
      'Nobody paid twice, and no paid order is forgotten. But the shop needs your fault to end.',
      isParcelMissing,
    ),
    say('Nobody lost money. But the workers are waiting for slow calls.', isUnanswered, hasBusyWorker),
    say(
      'Nobody lost money. But a customer’s call to the shop, or its answer, didn’t get through in time.',
      isUnanswered,
    ),
    say(
      'Customers who are offline can’t buy. But all who paid got one lamp.',
      not(hasError),
      hasAbsentCustomers,
    ),
    say(
      'Your fault hit none of the shop’s calls. Try stopping Payments or the warehouse while people buy.',
      ...isUntested,
    ),
    {
      ...say(
        'At the timeout, a waiting worker sends its customer an error, and is free. With keys, that charge is safe to repeat.',
        hasError,
        hasKeys,
      ),
      keyMoment: freesWorker,
    },
    say(
      'At the timeout, a waiting worker sends its customer an error. Without keys, you must look up that charge by hand.',
      hasError,
    ),
    say(
      'A customer had no answer after 4 s. The second tap carried the same key, so it was safe.',
      hasSecondTap,
      hasKeys,
    ),
    say(
      'By luck, only one tap was charged. A customer with no answer after 4 s taps again, now without a key.',
      hasSecondTap,
    ),
    say(
      'Some charges reached Payments more than once, but each key counts only once.',
      run.counts('calls', { atLeast: 31 }),
      hasKeys,
    ),
    {
      ...say(
        'Some orders didn’t reach the warehouse, so the outbox sent them again.',
        run.has(lostShip),
        hasOutbox,
      ),
      keyMoment: keepsOrder,
    },
    say(
      'A call timed out, so its worker could go on. No charge or order counted twice.',
      hasTimeout,
      run.has(firstNote('shop')),
    ),
    say(
      'By luck, no worker got stuck. Without a timeout, one lost answer blocks its worker for ever.',
      not(hasTimeout),
    ),
    say('Your fault hit some calls, but no worker had to wait for the timeout of 1 s.'),
  ],
});
