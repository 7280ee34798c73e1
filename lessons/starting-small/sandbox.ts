import { defineSandbox, not, now, run, say } from '#/course/author';
import {
  hasBusyWorker,
  hasExtraParcel,
  hasPaidTwice,
  isParcelMissing,
  isStopped,
  liveShop,
  overcharged,
  stopped,
} from './shop';

const hasTimeout = now.params({ timeouts: true });
const hasRetries = now.params({ outbox: true });
const hasKeys = now.params({ deduplicates: true });
const hasSecondTap = run.counts('timeouts', { atLeast: 1 });
const hasError = run.counts('errors', { atLeast: 1 });
const isUnanswered = run.counts('unanswered', { atLeast: 1 });
const isParcelLost = run.hasFacts({ mayShip: false });
const hasBlockedWorker = [hasBusyWorker, not(hasTimeout), run.has({ type: 'dropped' })];
const hasAllPaid = run.counts('paid', 30);

export default defineSandbox({
  ...liveShop,
  canResizeFaults: true,
  replays: 'block-every-worker',
  attack: ['crash payments'],
  rules: 'Try to stop your shop now.',
  healthy: 'Each dot is a customer. All pay once, and get their lamp.',
  variant: { knobs: { incident: 'none', timeouts: true, retries: true, outbox: true } },
  switches: [
    { id: 'timeout', label: 'Timeout', off: { knobs: { timeouts: false } } },
    { id: 'keys', label: 'Keys', off: { knobs: { retries: false } } },
    { id: 'retries', label: 'Retry and outbox', off: { knobs: { outbox: false }, params: { tries: 1 } } },
  ],
  outcomes: [
    stopped,
    { when: [hasPaidTwice], text: '{chargedTwice} paid again', status: 'violated', reaction: overcharged },
    { when: [hasExtraParcel], text: '{doubleParcels} got extra parcels', status: 'violated' },
    {
      when: [isParcelLost],
      text: '{missing} paid, and got no parcel',
      status: 'violated',
      reaction: { person: 'Ben', mood: 'upset', says: 'My lamp?' },
    },
    { when: hasBlockedWorker, text: 'Workers that still wait: {busyWorkers} of 4', status: 'violated' },
    { when: [isParcelMissing], text: 'Parcels that are paid, but late: {missing}', status: 'degraded' },
    { when: [hasError], text: '{errors} saw an error', status: 'degraded' },
    { when: [isUnanswered], text: '{unanswered} got no answer', status: 'degraded' },
    { when: [not(hasAllPaid)], text: 'Only {paid} of 30 bought a lamp', status: 'degraded' },
    { when: [hasSecondTap], text: '{timeouts} had to tap “Buy” again', status: 'degraded' },
    { when: [hasAllPaid], text: 'All 30 paid once, and got a lamp', status: 'ok' },
  ],
  reasons: [
    say('Without a timeout, all four workers wait for ever. No key or retry can free them.', isStopped),
    say(
      'The shop retried no charge. But a customer who waits taps “Buy” again, and no key showed the repeat.',
      hasPaidTwice,
      not(hasTimeout, hasRetries),
    ),
    say('A charge was sent again, and without a key, Payments took it for a new one.', hasPaidTwice),
    say(
      'The outbox sent an order again, and without a key, the warehouse shipped each copy.',
      hasExtraParcel,
    ),
    say(
      'An order never reached the warehouse, and nothing sends it again.',
      isParcelLost,
      run.counts('unsaved', 0),
    ),
    say(
      'A card was charged, but the shop never saved that order. You must find it in Payments’ records.',
      isParcelLost,
    ),
    say(
      'Without a timeout, only an answer frees a worker. Lose that answer, and the worker waits for ever.',
      ...hasBlockedWorker,
    ),
    say(
      'The shop hasn’t forgotten any of these orders, and is still trying to finish them.',
      isParcelMissing,
    ),
    say(
      'The timeout freed each waiting worker. With keys, the shop could safely send the unknown charges again.',
      hasError,
      hasKeys,
    ),
    say(
      'The timeout freed each waiting worker. Without keys, you must look up each unknown charge by hand.',
      hasError,
    ),
    say(
      'The workers are still waiting for other services, so new orders have to wait too.',
      isUnanswered,
      hasBusyWorker,
    ),
    say(
      'A customer taps “Buy” twice at most, and the shop’s patterns protect only the calls that it makes itself.',
      isUnanswered,
    ),
    say('Customers who are offline can’t buy. But all who paid got one lamp.', not(hasAllPaid)),
    say(
      'They had no answer after 4 s. The second tap carried the same key, so it was safe.',
      hasSecondTap,
      hasKeys,
    ),
    say(
      'They had no answer after 4 s. Without keys, it was luck that only one of the two taps was charged.',
      hasSecondTap,
    ),
    say(
      'Some charges reached Payments more than once, but each key counts only once.',
      run.counts('calls', { atLeast: 31 }),
      hasKeys,
    ),
    say(
      'Some orders didn’t reach the warehouse, so the outbox sent them again.',
      run.has({ type: 'dropped', kind: 'ship' }),
      hasRetries,
    ),
    say('No customer saw an error, or waited long enough to tap “Buy” again.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Charge twice, with the retry off.',
      when: [hasPaidTwice, not(hasRetries)],
      hint: 'Keep only the timeout. Customers tap again after 4 s, so delay their link by over 2 s, and make that fault last longer.',
      solution: ['off keys', 'off retries', 'delay customers shop 3000ms from 2000ms to 8000ms'],
    },
  ],
});
