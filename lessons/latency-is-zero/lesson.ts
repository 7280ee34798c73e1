import {
  answer,
  ask,
  claim,
  defineStory,
  exhibit,
  ms,
  numbers,
  option,
  run,
  step,
  tuneNearMiss,
} from '#/course/author';
import * as variants from './scenario';

/** Twelve sequential requests, each waiting for the previous reply. */
export const story = defineStory(variants.sydney, [
  step('The phone asks for dish 1', { type: 'sent', kind: 'request' }, { afterUs: 45 * ms }).caption(
    'Nora’s phone asks for dish 1 of 12. The request needs 85 ms from Sydney to London.',
  ),
  step(
    'The server is quick',
    { type: 'sent', kind: 'answer' },
    { afterUs: 35 * ms, asks: 'Next door, the whole menu took 0.06 s. And here?' },
  ).caption('The server works for only 5 ms, and sends the dish back.'),
  step('One dish, one round trip', { type: 'delivered', kind: 'answer' }, { afterUs: 35 * ms }).caption(
    'Only now does the phone ask for dish 2. Each dish pays for the whole distance again.',
  ),
  step('Nora waited 2.1 s', { type: 'completed' }, { answers: true }).caption(
    'Twelve round trips took 2.1 s. The server worked for only 60 ms, and all the rest was travel.',
  ),
]);

export const tasks = [
  {},
  { knobs: { work: [0, 0.5], strategy: 'sequential' }, numbers: { dishes: [12, 12] } },
  { knobs: { strategy: 'sequential' }, commands: [{ verb: 'rule' }], numbers: { dishes: [12, 12] } },
  { knobs: { strategy: 'batched' }, numbers: { dishes: [12, 12] } },
];

const expectMs = (expected: number) => run.counts('ms', expected);

export const claims = [
  claim.run('next-door', variants.nearby, {
    text: 'Next door to the server, 12 requests take 61 ms.',
    checks: [expectMs(61), run.counts('trips', 12)],
  }),
];

export const prediction = ask.predict('bet', 'The menu in Sydney', variants.sydney, {
  question:
    'Next door to the server, the menu took 61 ms. A signal needs 85 ms from Sydney to London. How long does the menu take in Sydney?',
  section: 'A faster server hardly helps',
  isScale: true,
  hints: [
    'How many requests does the phone send?',
    'The phone asks for the next dish only when it has the one before.',
    'Each dish takes 85 ms there, 5 ms of work, and 85 ms back. There are 12 dishes.',
  ],
  reason: 'Requests that wait for each other add up their round trips.',
  options: [
    option('same', '0.06 s', expectMs(61))
      .because(
        '0.06 s is only the server’s work. Each request and each answer also travels for 85 ms.',
        'distance-is-free',
      )
      .rightIf('Nora is 10 km from the server', variants.nearby),
    option('once', '0.23 s', expectMs(230))
      .because(
        '0.23 s would pay for one round trip. The phone makes a round trip for each of the 12 dishes.',
        'distance-is-paid-once',
      )
      .rightIf('the phone asks for everything in one request', variants.oneRequest),
    option('each', '2.1 s', expectMs(2100)).because(
      'Each of the 12 dishes takes 175 ms, and each waits for the one before.',
    ),
  ],
});

export const quiz = [
  ask.predict('fast-server-next-door', 'A faster server next door', variants.fastServerNearby, {
    question:
      'Nora is back in London, next door to the server. There, the menu takes 61 ms. You make the server 10 times faster. How long does the menu take now?',
    section: 'A faster server hardly helps',
    hints: [
      'What takes up the 61 ms, work or travel?',
      'Over 10 km, a message takes 0.05 ms.',
      'The server works 12 times 0.5 ms now. Travel adds about 1 ms in all.',
    ],
    reason: 'First find out what takes the time. Then make that part faster.',
    options: [
      option('seven', 'About 7 ms', expectMs(7)).because(
        'Next door, almost all of the time is work, and the work is now 10 times faster.',
      ),
      option('hardly', 'About 60 ms', numbers({ ms: { atLeast: 55, atMost: 65 } }))
        .because(
          'A faster server changes little only if travel takes the time, as in Sydney. Next door, work takes it.',
        )
        .rightIf('the server stays as it is', variants.nearby),
    ],
  }),
  ask.transfer('checkout-trips', 'Round trips in a checkout page', {
    question:
      'Each call takes one round trip of 100 ms, and almost no work. You can’t change the APIs, but you can send calls at the same time. What is the shortest time in which this page can load?',
    exhibit: exhibit.code('checkout.ts', [
      'const user = await getUser(userId);',
      'const cart = await getCart(userId);',
      'const offers = await getOffers();',
      'const prices = await getPrices(cart.items);',
      'const tax = await getTax(user.country);',
      'show(user, cart, offers, prices, tax);',
    ]),
    section: 'Ask once, and pay for the distance once',
    hints: ['Which calls need the answer of another call?'],
    reason:
      'The longest chain of calls that need each other’s answers sets the time, not the number of calls.',
    isScale: true,
    options: [
      answer('one', '100 ms').wrong(
        'The calls can’t all start at once: `getPrices` needs the cart, and `getTax` needs the user.',
      ),
      answer('two', '200 ms').right(
        'User, cart and offers load together. Then prices and tax load together.',
      ),
      answer('three', '300 ms').wrong(
        '`getPrices` and `getTax` each wait for an earlier call, but not for each other.',
      ),
      answer('five', '500 ms').wrong(
        '500 ms is the time of the code as written, where each call waits for the one before.',
      ),
    ],
  }),
  ask.transfer('slow-report', 'A report after a move', {
    question:
      'This report became slow when its service moved to another region than the database. Users are next to the service. Which change saves the most time?',
    exhibit: exhibit.log('Trace of GET /report', [
      'total                      8,241 ms',
      'query: list invoices          41 ms',
      'query: customer 1             41 ms',
      'query: customer 2             41 ms',
      '... 198 more, one after the other',
      'work in the database: 1 ms per query',
    ]),
    section: 'You can’t see the problem on your own computer',
    hints: ['How much of each 41 ms is work, and how much is travel?'],
    reason: 'Count the round trips. A query for each entry of a list pays for the distance each time.',
    options: [
      answer('batch', 'Load all customers in one query.').right(
        'With one query for all customers, two round trips replace 201. That saves about 8 s.',
      ),
      answer('index', 'Add an index on the customer id.').wrong(
        'The database works for only 201 ms in all. An index can’t save more than that.',
      ),
      answer('pool', 'Allow more database connections.').wrong(
        'Each query waits for the one before, so the other connections would stay idle.',
      ),
      answer('bandwidth', 'Buy more bandwidth between the regions.').wrong(
        'More bandwidth carries more data per second. A small query still needs 40 ms there and back.',
      ),
    ],
  }),
  ask.tune('one-second', 'A menu in one second', variants.sydney, {
    question:
      'Nora is in Sydney, and her phone has to ask one by one. She waits for at most one second. How many dishes can the menu have?',
    section: 'A faster server hardly helps',
    hints: [
      'How long does one dish take in Sydney?',
      'Each dish takes 175 ms, and they add up.',
      'Divide 1,000 ms by 175 ms.',
    ],
    knobs: ['dishes'],
    must: {
      'Nora waits at most 1 s': run.counts('ms', { atMost: 1000 }),
      'the menu has as many dishes as possible': run.counts('dishes', { atLeast: 5 }),
    },
    solution: { dishes: 5 },
    nearMisses: [
      tuneNearMiss({ dishes: 6 }).because('Six dishes take 1,050 ms.'),
      tuneNearMiss({ dishes: 4 }).because('Four dishes take 700 ms. There is time for one more.'),
    ],
    reason: 'Far from the server, you can afford only a few round trips. Count them.',
  }),
];
