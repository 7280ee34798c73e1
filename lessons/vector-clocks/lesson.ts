import { answer, ask, claim, exhibit, listSteps, numbers, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  ...[50, 100, 200].flatMap((latency) => [
    claim.sweep(`conflict-until-seen-${latency}`, {
      text: 'If Bob chooses before Ann’s message arrives, the phones keep both plans.',
      variant: variants.vectorClocks,
      knobs: { latency: [latency], gap: listSteps(10, latency, 10) },
      checks: [run.counts('plans', 2)],
    }),
    claim.sweep(`replaced-once-seen-${latency}`, {
      text: 'If he chooses later, they keep only his.',
      variant: variants.vectorClocks,
      knobs: { latency: [latency], gap: listSteps(latency, 301, 10) },
      checks: [run.counts('plans', 1)],
    }),
  ]),
  claim.sweep('one-number-always-one-plan', {
    text: 'With one number, the phones always keep only one plan.',
    knobs: { gap: [10, 50, 90, 110, 300], latency: [50, 100, 200] },
    checks: numbers({ plans: 1 }),
  }),
];

const expectPlans = (...agreedPlans: string[]) => run.hasFacts({ agreedPlans });

/** The first thing that Ann's phone stores is her own pizza. */
const annStores = { type: 'persisted', node: 'A' } as const;

export const quiz = [
  ask.predict('slow-update', 'A slow update', variants.withPizzaDelayedTo('B'), {
    situation:
      'The phones use version vectors. Ann chooses pizza, and Bob chooses sushi 300 ms later. Messages take 100 ms, but Ann’s update to Bob takes 600 ms.',
    question: 'What does Ann’s phone keep?',
    section: 'One counter per writer shows what the writer had seen',
    pauseBefore: { type: 'invoked', node: 'bob' },
    hints: [
      'Which plans has each person seen when they choose?',
      'Pizza is A1. Does the version of sushi include A1?',
    ],
    reason: 'A change replaces what its author had seen. How much later it was made doesn’t matter.',
    options: [
      option('sushi', 'Only sushi', [run.counts('plans', 1), run.has(annStores, { atLeast: 2 })])
        .because(
          'Sushi is later, but Bob hadn’t seen pizza. So sushi gets B1, not A1 B1, and doesn’t dominate A1.',
        )
        .rightIf('the update to Cem is the slow one', variants.withPizzaDelayedTo('C')),
      option('pizza', 'Only pizza', run.has(annStores, { atMost: 1 }))
        .because(
          'Bob hadn’t seen pizza, so sushi gets B1. A phone drops a plan only if another dominates it, and A1 doesn’t dominate B1.',
        )
        .rightIf('Bob’s phone has no connection at all', {
          ...variants.withPizzaDelayedTo('B'),
          ...variants.bobCutOff,
        }),
      option('both', 'Both plans', run.counts('plans', 2)).because(
        'Bob hadn’t seen pizza, so sushi gets B1. Neither A1 nor B1 dominates the other.',
      ),
    ],
    twin: {
      difference: 'Cem also chooses, after he has seen only pizza',
      situation:
        'The phones use version vectors. Ann chooses pizza. Later Bob, who has seen nothing, chooses sushi. Last, Cem, who has seen only pizza, chooses tacos.',
      question: 'What does Ann’s phone keep in the end?',
      variant: variants.cemSeesOnlyPizza,
      options: [
        option('tacos', 'Only tacos', expectPlans('tacos')),
        option('pizza', 'Only pizza', expectPlans('pizza')),
        option('sushi-and-tacos', 'Sushi and tacos', expectPlans('sushi', 'tacos')),
        option('all', 'Pizza, sushi and tacos', run.counts('plans', 3)),
      ],
      key: 'sushi-and-tacos',
      because:
        'Tacos get A1 C1, which dominates pizza’s A1. No other version has sushi’s B1, so sushi stays.',
    },
  }),
  ask.possibilities('versions-to-keep', 'Versions that a store must keep', {
    replaces: ['siblings-to-keep'],
    question:
      'After a partition, a store collects four versions of one document, which laptops A, B and C have changed. The store keeps conflicting versions side by side, as siblings.',
    exhibit: exhibit.log('Versions of one document', [
      'title    vector    saved at',
      'Lunch    A2 B1     10:04',
      'Menu     A3 B1     10:05',
      'Party    A1 B2     10:02',
      'Food     A1 B1 C1  10:03',
    ]),
    section: 'One counter per writer shows what the writer had seen',
    hints: [
      'A version can go only if another version is at least as large in every counter. A missing counter is 0.',
    ],
    reason:
      'Drop a version only if another one dominates it. Neither the time nor the sum of the counters decides.',
    items: [
      possibility('party', 'Must the store keep `Party` as a sibling?').yes(
        'It was saved first, but no other version has B2. The other authors hadn’t seen this change.',
      ),
      possibility('food', 'Must the store keep `Food` as a sibling?').yes(
        'No other version has C1, so no other author had seen this change.',
      ),
      possibility('lunch', 'Must the store keep `Lunch` as a sibling?').no(
        'A3 B1 dominates A2 B1, so `Menu` replaces `Lunch`.',
      ),
    ],
  }),
  ask.breakingPoint('last-word', 'Three choices in a row', variants.withThreeChoices, {
    situation:
      'The phones use version vectors, and send each change to both others. Ann chooses pizza. Bob chooses sushi 60 ms after Ann, and Cem chooses tacos 235 ms after Ann.',
    question: 'What is the smallest delay between the phones that leaves more than one plan in the end?',
    section: 'A change replaces exactly what its author had seen',
    hints: ['What must Cem have seen for tacos to replace everything?'],
    reason:
      'Tacos replace all that Cem has seen, even two siblings. Sushi has 235 − 60 = 175 ms to reach him.',
    label: 'Delay between phones',
    unit: 'ms',
    from: 10,
    to: 200,
    step: 10,
    key: 180,
    mistakes: { 'forgets that sushi starts late': 235, 'takes the first conflict for the end': 60 },
    formerlyRight: [170, 190],
    safe: {
      text: 'Only tacos are left',
      checks: [expectPlans('tacos')],
      because:
        'With that delay, Cem has heard of both plans. His tacos replace them, even if they were in conflict.',
    },
    broken: {
      text: 'Sushi and tacos are left',
      checks: [expectPlans('sushi', 'tacos')],
      because: 'A shorter delay is enough: Cem must have seen sushi too, and sushi starts 60 ms after pizza.',
    },
  }),
  ask.transfer('merged-version', 'The version of a merged cart', {
    situation: 'Phone B merges these two siblings into one cart, and saves it as a new change of its own.',
    question: 'By the rule for version vectors, which version does the merged cart get?',
    exhibit: exhibit.log('Siblings of one cart', ['A4 B1     [book, lamp]', 'A2 B2 C1  [book, mug]']),
    section: 'A change replaces exactly what its author had seen',
    hints: ['The new version must dominate both siblings, and must not claim changes that never happened.'],
    reason: 'To resolve siblings, take the larger value of each counter, then add 1 to your own.',
    options: [
      answer('max-plus', '`A4 B3 C1`').right(
        'It dominates both siblings, and B3 stands for the merge itself.',
      ),
      answer('own', '`A2 B3 C1`').wrong(
        'A2 B3 C1 doesn’t dominate A4 B1, so the cart with the lamp would stay as a sibling.',
      ),
      answer('sum', '`A6 B4 C1`').wrong(
        'Adding counters claims A5 and A6. When A really makes those changes, they could be dropped as old.',
      ),
      answer('all-plus', '`A5 B3 C2`').wrong(
        'B may raise only its own counter. A5 and C2 would claim changes that B hasn’t seen.',
      ),
    ],
  }),
  ask.fillClocks('stamp-events', 'Stamp each event', {
    question: 'Give each event its vector clock. Sends and receives count too. A missing counter is 0.',
    section: 'From changes to all events',
    hints: [
      'Follow the lines and arrows backwards. How many events of each person can you reach? Count this event too.',
      'A receiver takes the larger value of each counter. Every event adds 1 to its owner’s counter.',
    ],
    reason:
      'A vector clock counts the events that led to an event. Nothing leads from r to Bob or Cem, so their clocks still say A1.',
    clock: 'vector',
    nodes: ['Ann', 'Bob', 'Cem'],
    events: [
      { id: 'p', node: 'Ann', kind: 'send', message: 'm' },
      { id: 'q', node: 'Bob', kind: 'receive', message: 'm' },
      { id: 'r', node: 'Ann', kind: 'local' },
      { id: 's', node: 'Cem', kind: 'local' },
      { id: 't', node: 'Bob', kind: 'send', message: 'n' },
      { id: 'u', node: 'Cem', kind: 'receive', message: 'n' },
    ],
    prefilled: ['p', 's'],
  }),
];
