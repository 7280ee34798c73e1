import { answer, ask, claim, exhibit, numbers, option, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  claim.run(
    'no-cache',
    { knobs: { 'address-ttl': 0 } },
    {
      text: 'Without a cache, the phones make 43 lookups, and 3 orders still go to the hairdresser.',
      checks: numbers({ misdirected: 3, lookups: 43 }),
    },
  ),
  claim.sweep('overlap-is-enough', {
    text: 'If the old kitchen stays open for one TTL and one round trip, no order is misdirected, whenever the phones start.',
    variant: variants.randomStart,
    knobs: { 'grace-period': [12] },
    seeds: 40,
    checks: numbers({ misdirected: 0 }),
  }),
];

export const quiz = [
  ask.predict('looks-again', 'A new lookup after an error', variants.lookupAfterError, {
    situation:
      'Three phones order every 2 s. Each keeps Sam’s address for 10 s, or until it hears “not here”. Sam moves, and a hairdresser at the old address answers “not here”.',
    question: 'How many orders go there?',
    section: 'A cache keeps the old address after a move',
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
      situation:
        'Three phones order every 2 s. Each keeps Sam’s address for 20 s, or until it hears “not here”. Sam moves, and a hairdresser at the old address answers “not here”.',
      question: 'How many orders go there?',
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
    situation:
      'The database moved to a new address an hour ago. Its DNS record was updated, and has a TTL of 30 s. This worker still can’t connect.',
    question: 'Which change lets it follow the next move?',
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
    section: 'A cache keeps the old address after a move',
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
        'A short drain helps only clients that follow the TTL. This worker keeps the address until it restarts.',
      ),
    ],
  }),
  ask.breakingPoint('longest-ttl', 'A move on a slow network', variants.moveOnSlowLinks, {
    situation:
      'Every message takes 1.8 s. Sam moves just after the address book has sent Nora “Elm St”. He keeps Elm St open for 7 s. Then a hairdresser gets it. Once Nora’s phone has the address, it orders twice per second.',
    question: 'What is the shortest TTL at which an order reaches the hairdresser?',
    section: 'A TTL starts when the answer arrives',
    hints: ['When does the phone’s TTL begin? When does its last order for Elm St arrive?'],
    reason:
      'The address travels for 1.8 s, and so does the last order. That leaves 7 − 3.6 = 3.4 s for the TTL.',
    label: 'TTL (time to live)',
    unit: 's',
    from: 1,
    to: 20,
    step: 1,
    key: 4,
    mistakes: { 'forgets both trips': 7, 'forgets one trip': 5.2 },
    formerlyRight: [3, 5],
    safe: {
      text: 'Every order finds a kitchen',
      checks: numbers({ misdirected: 0 }),
      because: 'With that TTL, the last order for Elm St arrives while the old kitchen is still open.',
    },
    broken: {
      text: 'An order reaches the hairdresser',
      checks: numbers({ misdirected: { atLeast: 1 } }),
      because:
        'A shorter TTL is enough: it begins only when the address arrives, and the last order must travel too.',
    },
  }),
  ask.transfer('ttl-plan', 'Lowering a TTL before a move', {
    situation: 'Every client keeps an address for the TTL (time to live) that came with it.',
    question: 'Until when can a client still use the old address?',
    exhibit: exhibit.proposal('Plan: move the API to a new server', [
      'The DNS record has a TTL of 60 minutes.',
      'At 11:50, we lower the TTL to 1 minute. At 12:00, we change the record to the new address.',
    ]),
    section: 'An old address is harmless while it still works',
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
