import { answer, ask, claim, defineStory, exhibit, ms, numbers, option, run, step } from '#/course/author';
import * as variants from './scenario';

const secondLookupReply = (to: string) => ({ type: 'delivered', kind: 'address', to, nth: 2 }) as const;

/** The address book updates immediately, but the phones learn the new address one by one. */
export const story = defineStory(variants.moved, [
  step('Ivy looks Sam up', { type: 'delivered', kind: 'address', to: 'ivy' }, { afterUs: 250 * ms }).caption(
    'Each phone keeps a copy of Sam’s address for 10 s, its time to live (TTL). Ivy’s phone has just looked it up.',
  ),
  step(
    'Sam moves',
    { type: 'invoked', node: 'book' },
    { afterUs: 150 * ms, asks: 'When will the phones find him?' },
  ).caption('Sam moves to Oak St, and the address book says so at once.'),
  step(
    'Orders go to a hairdresser',
    { type: 'sent', kind: 'wrong address', nth: 2 },
    { afterUs: 300 * ms },
  ).caption(
    'A phone with a copy has no reason to ask the book. Its orders go to Elm St, where a hairdresser has moved in.',
  ),
  step('Nora’s copy expires', secondLookupReply('nora'), { afterUs: 300 * ms, answers: true }).caption(
    'Nora’s copy has expired first, so her phone has asked again and found Sam. The other two still say Elm St.',
  ),
  step('Ivy’s copy expires last', secondLookupReply('ivy'), { afterUs: 300 * ms }).caption(
    'Ivy’s copy was the newest, so it stayed wrong the longest. The hairdresser has had 11 orders.',
  ),
]);

export const tasks = [
  { text: 'Watch the story. Where do the orders go after the move?' },
  {
    text: 'Raise **Drain time**, so that Elm St stays open after the move. How long must it be, for no order to go wrong?',
    answer:
      'About one TTL (here, 9 s is enough), because Elm St must stay open until no phone uses its old copy.',
    knobs: { 'grace-period': [1, 15] },
    numbers: { misdirected: [0, 0] },
  },
  {
    text: 'The drain time is back at 0. Crash the address book. When does each phone notice?',
    answer: 'Only when it has no valid copy of the address left, and must look it up.',
    commands: [{ verb: 'crash', nodes: ['book'] }],
  },
];

export const claims = [
  claim.sweep('overlap-is-enough', {
    text: 'If the old kitchen stays open for one TTL and one round trip, no order is misdirected, whenever the phones start.',
    variant: variants.randomStart,
    knobs: { 'grace-period': [12] },
    seeds: 40,
    checks: numbers({ misdirected: 0 }),
  }),
];

export const prediction = ask.predict('bet', 'When phones find the new kitchen', variants.moved, {
  question:
    'The three phones looked up the address at different times, and each keeps it for 10 s. They order every 2 s. Now the kitchen moves, and the address book changes at once. When do the phones find the new kitchen?',
  section: 'A cached address outlives the move',
  hints: [
    'When do a phone’s 10 s begin?',
    'They begin with its lookup. A phone doesn’t know about the move.',
    'Using an address doesn’t make a phone keep it for longer.',
  ],
  reason: 'Each copy expires 10 s after its own lookup, so the old place gets fewer and fewer orders.',
  options: [
    option('together', 'All after 10 s', run.counts('misdirected', 15))
      .because('A copy’s 10 s begin with that phone’s lookup, not with the move.')
      .neverRight('That would need all three phones to look up the address just before the move.'),
    option(
      'one-by-one',
      'One by one',
      numbers({ misdirected: { atLeast: 1, atMost: 14 }, lastMisdirectedSeconds: { atMost: 11 } }),
    ).because('Each phone goes to the old place until its own 10 s are over. Then it asks the book again.'),
    option('not-while-used', 'Never', run.counts('lastMisdirectedSeconds', { atLeast: 12 }))
      .because('An address expires 10 s after the lookup, however often the phone uses it.')
      .rightIf('phones never forget an address', variants.cachedForever),
  ],
});

export const quiz = [
  ask.predict('looks-again', 'A new lookup after an error', variants.lookupAfterError, {
    question:
      'Three phones order every 2 s. Each keeps Sam’s address for 10 s, or until it hears “not here”. Sam moves, and a hairdresser at the old address answers “not here”. How many orders go there?',
    section: 'A cached address outlives the move',
    hints: ['When does a phone stop using the old address? Who answers there until then?'],
    reason:
      'A new lookup after an error still costs you the failed call. Only keeping the old address working avoids that.',
    pauseBefore: { type: 'invoked', node: 'old' },
    isScale: true,
    options: [
      option('none', '0 orders', run.counts('misdirected', 0))
        .because(
          'The copies hadn’t expired when the old kitchen closed. Each phone learned of the move only from a failed order.',
        )
        .rightIf('the old kitchen stays open for 12 s', variants.lookupAfterErrorWithDrain),
      option('few', '3 or 4 orders', run.counts('misdirected', { atLeast: 3, atMost: 4 })).because(
        'Each phone had to hear “not here” before it asked the address book. Ivy’s phone had sent a second order by then.',
      ),
      option('eleven', '11 orders', run.counts('misdirected', 11))
        .because(
          'A phone drops its copy when it expires or an order is refused, whichever comes first. Here, the refusal came first.',
        )
        .rightIf('phones ignore the refusal', variants.moved),
    ],
    twin: {
      difference: 'the TTL is twice as long',
      variant: variants.lookupAfterErrorWithLongTtl,
      question:
        'Three phones order every 2 s. Each keeps Sam’s address for 20 s, or until it hears “not here”. Sam moves at 8 s, and a hairdresser at the old address answers “not here”. How many orders go there?',
      isScale: true,
      options: [
        option('none', '0 orders', run.counts('misdirected', 0)),
        option('few', '3 or 4 orders', run.counts('misdirected', { atLeast: 3, atMost: 4 })),
        option('double', '7 or 8 orders', run.counts('misdirected', { atLeast: 7, atMost: 8 })),
        option('until-expiry', 'About 20 orders', run.counts('misdirected', { atLeast: 18 })),
      ],
      key: 'few',
      because:
        'Each phone needed a failed order to learn of the move. Then it dropped its copy, however much of the TTL was left.',
    },
  }),
  ask.transfer('resolve-once', 'A worker that misses a move', {
    question:
      'The database moved to a new address an hour ago. Its DNS record was updated, and has a TTL of 30 s. This worker still can’t connect. Which change lets it follow the next move?',
    exhibit: exhibit.code('worker.ts', [
      'const ip = await lookUp("db.internal");',
      '',
      'while (true) {',
      '  try {',
      '    await work(await connect(ip));',
      '  } catch {',
      '    await sleep(1000);',
      '  }',
      '}',
    ]),
    section: 'A cached address outlives the move',
    hints: ['How often does line 1 run?'],
    reason:
      'An address in a variable is a cache that never expires. Look the name up again when you reconnect.',
    options: [
      answer('in-loop', 'Look up the name before each `connect`.').right(
        'After a failure, the worker asks again, and gets the new address once the TTL is over.',
      ),
      answer('ttl', 'Lower the record’s TTL from 30 s to 5 s.').wrong(
        'The TTL of 30 s ran out long ago, and the worker still can’t connect.',
      ),
      answer('flush', 'Clear the machine’s DNS cache after a move.').wrong(
        'The old address is in the worker’s own variable, not in that cache.',
      ),
      answer('drain', 'Keep the old address open for 30 s.').wrong(
        'Draining for 30 s is enough for clients that follow the TTL. This worker keeps the address until it restarts.',
      ),
    ],
  }),
  ask.transfer('ttl-plan', 'Lowering a TTL before a move', {
    question:
      'Every client keeps an address for the TTL (time to live) that came with it. Until when can a client still use the old address?',
    exhibit: exhibit.proposal('Plan: move the API to a new server', [
      'The DNS record has a TTL of 60 minutes.',
      'At 11:50, we lower the TTL to 1 minute. At 12:00, we change the record to the new address.',
    ]),
    section: 'Keep the old place open for a while',
    hints: ['A client looks up the address just before 11:50. Which TTL does it get?'],
    reason: 'A shorter TTL applies only to later lookups. Lower it at least one old TTL before you move.',
    isScale: true,
    options: [
      answer('noon', '12:00').wrong(
        'Changing the record doesn’t change the copies that clients already have.',
      ),
      answer('new-ttl', '12:01').wrong(
        '12:01 holds for clients that looked up the address after 11:50. Not every client did.',
      ),
      answer('old-ttl', '12:50').right(
        'A client that asked just before 11:50 may keep its copy for 60 minutes.',
      ),
      answer('hour', '13:00').wrong('A client that asks just before 12:00 gets a TTL of only 1 minute.'),
    ],
  }),
];
