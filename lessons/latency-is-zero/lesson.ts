import { answer, ask, claim, exhibit, option, run } from '#/course/author';
import * as variants from './scenario';

const expectMs = (expected: number) => run.counts('ms', expected);

export const claims = [
  claim.run(
    'no-work',
    { knobs: { work: 0 } },
    {
      text: 'With a server that needs no time, the menu still takes 2.04 s in Sydney.',
      checks: [expectMs(2040)],
    },
  ),
];

export const quiz = [
  ask.predict('work-and-travel', 'What a faster server saves', variants.fastServerAt1000Km, {
    replaces: ['faster-server'],
    situation:
      'Nora loads 12 dishes, one after another, in 180 ms. Each takes 10 ms of travel, there and back, and 5 ms of work. You make the server 10× faster.',
    question: 'How long does the menu take?',
    section: 'If the wait is travel, make fewer round trips',
    hints: ['Work out the new time for one dish: travel plus work.'],
    reason: 'A faster server shortens only the work. Find out first whether work or travel takes the time.',
    pauseBefore: { type: 'delivered', kind: 'request' },
    isScale: true,
    options: [
      option('tenth', 'About 18 ms', expectMs(18))
        .because('Only the work gets 10× shorter. Each of the 12 dishes still travels for 10 ms.')
        .rightIf('Nora is also 10× closer', variants.fastServerAt100Km),
      option('less', 'About 125 ms', expectMs(126)).because(
        'The travel still takes 120 ms. Only the work shrinks, from 60 ms to 6 ms.',
      ),
      option('same', 'About 180 ms', expectMs(180))
        .because(
          'This close to the server, a third of the time was work. That part shrinks from 60 ms to 6 ms.',
        )
        .rightIf('the server stays as it is', variants.at1000Km),
    ],
    twin: {
      difference: 'the work takes longer than the travel',
      variant: variants.shortMenuAt2000Km,
      changes: ['work', 'distance', 'dishes'],
      situation:
        'Nora loads 10 dishes, one after another, in 1 s. Each takes 20 ms of travel, there and back, and 80 ms of work. You make the server 2× faster.',
      question: 'How long does the menu take?',
      isScale: true,
      options: [
        option('one-trip', '420 ms', expectMs(420)),
        option('half', '500 ms', expectMs(500)),
        option('work-halved', '600 ms', expectMs(600)),
      ],
      key: 'work-halved',
      because: 'The work shrinks from 800 ms to 400 ms, and the travel still takes 200 ms.',
    },
  }),
  ask.transfer('slow-report', 'A report after a move', {
    situation:
      'This report became slow when its service moved to another region than the database. Users are next to the service.',
    question: 'Which change saves the most time?',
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
  ask.breakingPoint('five-batches', 'A longer menu', variants.inFiveBatches, {
    situation:
      'Nora’s phone loads 30 dishes. It asks for 6 dishes per request, and waits for each answer before it asks again. The server works 4 ms on each dish.',
    question: 'What is the shortest one-way delay at which the menu takes more than 300 ms?',
    section: 'If the wait is travel, make fewer round trips',
    hints: ['How much of the 300 ms is work? How many messages travel one after another?'],
    reason:
      'The work takes 120 ms, which leaves 180 ms for 5 round trips. That is 10 messages in a row, so each may take 18 ms.',
    label: 'One-way delay',
    unit: 'ms',
    from: 5,
    to: 100,
    step: 5,
    key: 20,
    mistakes: { 'forgets the work': 30, 'forgets the way back': 36, 'takes a trip per dish': 3 },
    formerlyRight: [15, 25],
    safe: {
      text: 'The menu loads within 300 ms',
      checks: [run.counts('ms', { atMost: 300 })],
      because: 'That is still fast enough: the phone pays for a round trip per request, not per dish.',
    },
    broken: {
      text: 'The menu takes over 300 ms',
      checks: [run.counts('ms', { atLeast: 301 })],
      because:
        'A shorter delay is enough: each of the 5 requests travels there and back, and the work comes on top.',
    },
  }),
  ask.transfer('checkout-trips', 'Round trips in a checkout page', {
    situation:
      'Each call takes one round trip of 100 ms, and almost no work. You can’t change the APIs, but you can send calls at the same time.',
    question: 'What is the shortest time in which this page can load?',
    exhibit: exhibit.code('checkout.ts', [
      'const user = await getUser(userId);',
      'const cart = await getCart(userId);',
      'const offers = await getOffers();',
      'const prices = await getPrices(cart.items);',
      'const tax = await getTax(user.country);',
      'show(user, cart, offers, prices, tax);',
    ]),
    section: 'If the wait is travel, make fewer round trips',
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
  ask.transfer('slow-tiles', 'A page of parallel calls', {
    situation:
      'Each call has a 5 % chance of taking 1 s, independently of the others. Otherwise it takes 10 ms.',
    question: 'About how many page loads take 1 s?',
    section: 'Parallel requests wait for the slowest answer',
    hints: [
      'The page is fast only if all 20 calls are fast.',
      'On average, a page load has one slow call. Some have several, and some have none.',
    ],
    reason: 'Parallel calls wait for the slowest. What is rare for the server can be normal for the user.',
    exhibit: exhibit.code('dashboard.ts', [
      '// 20 calls, all sent at once',
      'const tiles = await Promise.all(',
      '  ids.map((id) => getTile(id)),',
      ');',
      'show(tiles);',
    ]),
    isScale: true,
    options: [
      answer('none', 'None').wrong(
        'The average call takes about 60 ms, but `Promise.all` waits for the last answer.',
      ),
      answer('one', '5 %').wrong(
        'That is the chance for one call. Each page load takes that chance 20 times.',
      ),
      answer('most', '60 %').right(
        'All 20 calls are fast with a chance of 0.95 to the power of 20, or 36 %. The other 64 % of page loads wait.',
      ),
      answer('all', '100 %').wrong(
        'Slow calls come at random, not as every 20th call. A page load can be lucky.',
      ),
    ],
  }),
];

export const finalQuestion = ask.transfer('profile-page', 'A slow profile page', {
  situation:
    'A round trip takes 80 ms. The link and the server have room for all calls at once, and only `getFeed` needs noticeable work.',
  question: 'Which part adds the most to this page’s wait?',
  exhibit: exhibit.code('profile.ts', [
    'const user = await getUser(id);',
    '// 40 photos',
    'await Promise.all(user.photos.map(getPhoto));',
    '// 6 groups',
    'for (const group of user.groups) {',
    '  await getGroup(group);',
    '}',
    '// 500 posts, 200 ms of work',
    'await getFeed(id);',
  ]),
  section: 'If the wait is travel, make fewer round trips',
  hints: ['For each part, count the round trips that wait for each other.'],
  reason: 'Count the round trips that follow one another, not the calls or the rows.',
  options: [
    answer('photos', 'Loading the 40 photos').wrong(
      'These are the most calls, but they travel at the same time, and take about 80 ms together.',
    ),
    answer('groups', 'Loading the 6 groups').right(
      'Each call waits for the one before, so 6 round trips take 480 ms.',
    ),
    answer('feed', 'Loading the 500 posts').wrong(
      'This is the slowest single call, but one round trip and its work take only 280 ms.',
    ),
    answer('user', 'Loading the user').wrong(
      'Everything else waits for this call, but it adds only one round trip of 80 ms.',
    ),
  ],
});
