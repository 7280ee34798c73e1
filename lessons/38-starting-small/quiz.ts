import { ask, numbers, option, run } from '#/author';
import * as world from './worlds';

const survived = numbers({ survived: 1 });
const twice = numbers({ twice: { atLeast: 1 } });
const closed = [run.breaks('the shop is open')];

export const bet = ask.predict('bet', 'A timeout as the only habit', world.timeouts, {
  question:
    'Some answers from payments get lost, and this shop has no habit but its metrics. You have time for one. You give each call a timeout, after which the shop calls once more. How does the shop do?',
  hints: [
    'The timeout ends a call. What does the shop do then?',
    'It calls payments again. What does payments know?',
    'If only the receipt got lost, the card has been charged already.',
  ],
  reason: 'A timeout makes retries possible. Without safe retries, it swaps one problem for another.',
  options: [
    option('well', 'Well: everybody pays once and gets a lamp.', survived)
      .because('The shop stays open, but it charges some customers again.', 'M68')
      .rightIf('payments also recognises orders', world.timeoutsAndRetries),
    option('closed', 'It stops: all workers wait for payments.', closed)
      .because('The timeouts free the workers. That is what they are for.')
      .rightIf('the calls have no timeouts', world.nothing),
    option('twice', 'It stays open, and some customers pay twice.', twice).because(
      'The second call charges the card again.',
    ),
  ],
});

export default [
  ask.predict('phones', 'Customers on a train', world.phonesRetries, {
    question:
      'Some customers are on a train. Each message takes 2.5 s, so they tap “Buy” again after 4 s. Which single habit is enough here?',
    hints: [
      'Is anything lost or broken in this storm?',
      'The shop gets the same order twice.',
      'It needs to see that it is the same order.',
    ],
    reason: 'Retries don’t come only from your code. People retry too.',
    options: [
      option('retries', 'Safe retries: the shop recognises the second tap.', survived).because(
        'Both taps carry the same order number.',
      ),
      option('none', 'None: customers will pay twice whatever you do.', twice)
        .because('With safe retries, the second tap charges nothing.')
        .rightIf('the shop has no safe retries', world.phonesNothing),
    ],
  }),
  ask.tune('replies', 'Surviving lost replies', world.nothing, {
    question: 'Back to the lost replies. Turn on what the shop needs to survive them, and nothing else.',
    hints: [
      'Without timeouts, the shop stops.',
      'With timeouts alone, customers pay twice.',
      'Turn on Timeouts and Safe retries.',
    ],
    reason: 'Neither of the two is enough alone. Good habits work in combination.',
    knobs: ['timeouts', 'retries', 'breaker', 'outbox'],
    must: {
      'the shop survives the storm': run.counts('survived', 1),
      'at most two habits are on': run.counts('habits', { atMost: 2 }),
    },
    solution: { timeouts: true, retries: true, breaker: false, outbox: false },
    decoys: [
      {
        knobs: { timeouts: true, retries: false, breaker: true, outbox: false },
        because: 'Customers still pay twice.',
      },
      {
        knobs: { timeouts: true, retries: true, breaker: true, outbox: true },
        because: 'It works, but you had time for only two.',
      },
    ],
  }),
  ask.order('first', 'How a customer pays twice', world.timeouts, {
    question: 'A customer pays twice in a shop that has only timeouts. Put the events in order.',
    hints: [
      'The card must be charged before a receipt can get lost.',
      'The shop calls again only when it has waited for 1 s.',
      'The second charge comes last.',
    ],
    reason: 'No step is a mistake by itself. Together they take money that isn’t yours.',
    events: [
      { id: 'lost', text: 'The receipt gets lost', when: { type: 'dropped', kind: 'receipt' } },
      {
        id: 'again',
        text: 'Payments charges an order that it has charged before',
        when: { type: 'note', node: 'payments' },
      },
      { id: 'first', text: 'Payments charges its first card', when: { type: 'persisted', key: 'charges' } },
    ],
  }),
];
