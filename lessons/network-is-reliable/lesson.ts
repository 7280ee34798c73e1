import { answer, ask, defineStory, exhibit, ms, option, possibility, run, step } from '#/course/author';
import * as variants from './scenario';

const baked = (nth: number) => ({ type: 'persisted', key: 'ledger', nth }) as const;

/** Repeating repairs a lost order, and doubles an order whose confirmation was lost. */
export const story = defineStory(variants.noDeduplication, [
  step('A confirmation gets lost', { type: 'dropped', kind: 'confirmation' }, { afterUs: 30 * ms }).caption(
    'Sam has baked order #1, but its confirmation gets lost. The app is still waiting for it.',
  ),
  step(
    'An order gets lost',
    { type: 'dropped', kind: 'order' },
    { afterUs: 4 * ms, asks: 'How many pizzas will six orders make?' },
  ).caption('Order #3 is lost too, like 3 messages in 10. The app repeats each order until confirmed.'),
  step('Repeating doubles order #1', baked(3), { afterUs: 8 * ms }).caption(
    'Order #1 arrives again. Sam takes it for a new order, and bakes a second pizza.',
  ),
  step('Repeating saves order #3', baked(6), { afterUs: 12 * ms }).caption(
    'Order #3 needed its repeat. But to the app, a lost order and a lost confirmation are the same silence.',
  ),
  step('6 orders, 8 pizzas', { type: 'delivered', kind: 'confirmation', nth: 6 }, { answers: true }).caption(
    'The app has six confirmations and no error. Sam has baked eight pizzas: one extra for each lost confirmation.',
  ),
]);

export const tasks = [
  { text: 'Watch the story. How many pizzas does Sam bake?' },
  {
    text: 'The network loses nothing now. Drop a message yourself. Which kind costs Sam a pizza?',
    answer: 'A lost confirmation: the app repeats an order that Sam has already received.',
    setup: { lost: 0 },
    atUs: 90 * ms,
    commands: [{ verb: 'drop' }],
    numbers: { extra: [1, 100] },
  },
  {
    text: 'Nothing is lost. Drag the link to slow it down. Does it take a loss to get duplicates?',
    answer: 'No: a late confirmation also makes the app repeat an order that did arrive.',
    setup: { lost: 0 },
    drags: 'link',
    commands: [{ verb: 'rule' }],
    numbers: { extra: [4, 100] },
  },
  {
    text: 'Messages get lost again. Choose **Sam remembers**: *IDs*. Does a loss still cause an extra pizza?',
    answer: 'No: the app still repeats orders, but Sam bakes each ID only once.',
    knobs: { deduplication: 'with the work' },
  },
];

export const claims = [];

export const prediction = ask.predict('six-orders', 'Six orders on a bad link', variants.noDeduplication, {
  replaces: ['bet'],
  question:
    'Six customers order one pizza each. The link loses 3 messages in 10, so the app repeats each order until it gets a confirmation. How many pizzas will Sam most likely bake?',
  section: 'The sender chooses between too few and too many',
  isScale: true,
  hints: [
    'Both orders and confirmations can get lost.',
    'What does the app do if only the confirmation got lost?',
    'It sends the order again, although Sam has already baked the pizza.',
  ],
  reason: 'The app can’t know whether the order or the confirmation got lost. So it repeats both kinds.',
  options: [
    option('fewer', 'Fewer than 6', run.counts('pizzas', { atMost: 5 }))
      .because('The app repeats every lost order until it arrives. No customer stays hungry.')
      .rightIf('the app sends each order only once', variants.sentOnce),
    option('six', 'Exactly 6', run.counts('pizzas', 6))
      .because(
        'Some orders arrive, and only their confirmation gets lost. The app repeats those too, and Sam bakes them again.',
      )
      .rightIf('Sam remembers message IDs', variants.deduplicated),
    option('more', '7 to 11', run.counts('pizzas', { atLeast: 7, atMost: 11 })).because(
      'If only the confirmation got lost, Sam has already baked the pizza. Then he bakes it again.',
    ),
    option('double', '12 or more', run.counts('pizzas', { atLeast: 12 }))
      .because('Only a lost confirmation costs an extra pizza, and most confirmations arrive.')
      .rightIf(
        'the link loses the first six confirmations, and nothing else',
        variants.sixConfirmationsLost,
        ['lost', 'script'],
      ),
  ],
});

export const quiz = [
  ask.predict('three-losses', 'Three lost messages', variants.mostlyOrdersLost, {
    replaces: ['only-orders'],
    question:
      'The app repeats each of 6 orders until it is confirmed, and Sam remembers no IDs. The link loses 2 orders and 1 confirmation, and nothing is late. How many pizzas does Sam bake?',
    pauseBefore: { type: 'delivered' },
    section: 'The sender chooses between too few and too many',
    isScale: true,
    hints: ['Each loss causes one repeat. Has Sam already baked that order when the repeat arrives?'],
    reason: 'Repeating a lost order is harmless. Repeating an order that did arrive makes an extra pizza.',
    options: [
      option('six', '6', run.counts('pizzas', 6))
        .because(
          'One order had arrived, and only its confirmation was lost. The app repeated that order too, and Sam baked it again.',
        )
        .rightIf('all three lost messages are orders', variants.onlyOrdersLost),
      option('seven', '7', run.counts('pizzas', 7)).because(
        'Two repeats replaced the lost orders. Only the order whose confirmation was lost reached Sam twice.',
      ),
      option('eight', '8', run.counts('pizzas', 8))
        .because(
          'Sam never saw the 2 lost orders, so he baked each of them once. Only the lost confirmation cost an extra pizza.',
        )
        .rightIf('the link loses 1 order and 2 confirmations', variants.mostlyConfirmationsLost),
      option('nine', '9', run.counts('pizzas', 9))
        .because('The app sent 9 order messages, but 2 of them never reached Sam.')
        .rightIf('all three lost messages are confirmations', variants.onlyConfirmationsLost),
    ],
    twin: {
      difference: 'all three losses hit a single order',
      variant: variants.sentFourTimes,
      changes: ['orders', 'script'],
      question:
        'The app repeats one order until it is confirmed, and Sam remembers no IDs. The link loses the order once, and then 2 confirmations. Nothing is late. How many pizzas does Sam bake?',
      pauseBefore: { type: 'dropped' },
      isScale: true,
      options: [
        option('one', '1', run.counts('pizzas', 1)),
        option('two', '2', run.counts('pizzas', 2)),
        option('three', '3', run.counts('pizzas', 3)),
        option('four', '4', run.counts('pizzas', 4)),
      ],
      key: 'three',
      because: 'The app sent the order 4 times. Sam never saw the first copy, and baked the other 3.',
    },
  }),
  ask.possibilities('handled-twice', 'Messages that are safe to repeat', {
    replaces: ['repeated-handlers'],
    question:
      'A queue delivers a message twice in a row. The consumer keeps no message IDs, and runs the matching handler both times.',
    exhibit: exhibit.config('handlers.yaml', [
      'points_earned:',
      '  add msg.points to user.points',
      'comment_posted:',
      '  append msg.text to the list post.comments',
      'tag_added:',
      '  add msg.tag to the set user.tags',
    ]),
    section: 'The receiver has to remember',
    hints: ['Run each handler twice with the same message. Is the result the same as after one run?'],
    reason:
      'With at-least-once delivery, each handler must be safe to repeat (idempotent), either by its nature or through deduplication.',
    items: [
      possibility('points', 'Does `points_earned` leave wrong data?').yes(
        'The user gets the points twice. This handler needs to remember message IDs.',
      ),
      possibility('comment', 'Does `comment_posted` leave wrong data?').yes(
        'A list can hold the same text twice, so the comment appears twice.',
      ),
      possibility('tag', 'Does `tag_added` leave wrong data?').no(
        '`tag_added` is safe: a set holds each tag once, so adding it again changes nothing.',
      ),
    ],
  }),
];

export const reserve = [
  ask.transfer('retry-key', 'Reviewing a retry loop', {
    question:
      'The server remembers each `id` that it has handled, and ignores a repeat. Customers are still charged twice now and then. Two purchases of the same amount must both count. Which change fixes it?',
    exhibit: exhibit.code('pay.ts', [
      'async function pay(card, amount) {',
      '  for (let i = 0; i < 3; i++) {',
      '    const id = randomId();',
      '    const reply =',
      '      await charge(card, amount, id);',
      '    if (reply !== TIMED_OUT) return reply;',
      '  }',
      '  return UNKNOWN;',
      '}',
    ]),
    section: 'The receiver has to remember',
    hints: ['The first charge succeeds, and its reply gets lost. What does the server see next?'],
    reason:
      'The receiver can recognise a repeat only if every attempt carries the same ID, and every new request carries a new ID.',
    options: [
      answer('once', 'Create the ID once, before the loop.').right(
        'All attempts of a purchase then share an ID, and the next purchase gets its own.',
      ),
      answer('content', 'Compute the ID from card and amount.').wrong(
        'With an ID made of card and amount, retries would be recognised. But a real second purchase of the same amount would be ignored too.',
      ),
      answer('server', 'Let the server create the ID.').wrong(
        'The server would create a new ID for each attempt that arrives, so it couldn’t recognise a repeat.',
      ),
      answer('longer', 'Wait longer before each new attempt.').wrong(
        'Waiting longer doesn’t bring a lost reply back. The next attempt still has a new ID.',
      ),
    ],
  }),
];
