import { answer, ask, exhibit, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [];

export const quiz = [
  ask.predict('three-losses', 'Three lost messages', variants.mostlyOrdersLost, {
    replaces: ['only-orders'],
    situation:
      'The app repeats each of 6 orders until it is confirmed, and Sam remembers no IDs. The link loses 2 orders and 1 confirmation, and nothing is late.',
    question: 'How many pizzas does Sam bake?',
    pauseBefore: { type: 'delivered' },
    section: 'Repeating turns losses into duplicates',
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
      situation:
        'The app repeats one order until it is confirmed, and Sam remembers no IDs. The link loses the order once, and then 2 confirmations. Nothing is late.',
      question: 'How many pizzas does Sam bake?',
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
  ask.possibilities('handled-twice', 'A message arrives twice', {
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
    section: 'Exactly once needs both sides',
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
  ask.transfer('retry-key', 'Reviewing a retry loop', {
    situation:
      'The server remembers each `id` that it has handled, and ignores a repeat. Customers are still charged twice now and then. Two purchases of the same amount must both count.',
    question: 'Which change fixes it?',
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
    section: 'An ID shows which orders are repeats',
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
  ask.breakingPoint('outage', 'An order during an outage', variants.withOutage, {
    situation:
      'The link goes down just as the app sends an order, and loses all that is sent until it is back. The app waits 120 ms for each “OK”, and repeats the order at most 3 times. Sam remembers IDs.',
    question: 'What is the shortest outage that leaves the customer hungry?',
    section: 'Exactly once needs both sides',
    hints: ['When does the last copy of the order leave the app?'],
    reason:
      'The last repeat leaves at 3 × 120 = 360 ms. IDs prevent duplicates, but a sender that stops repeating can still lose a message.',
    label: 'Length of the outage',
    unit: 'ms',
    from: 50,
    to: 1050,
    step: 50,
    key: 400,
    mistakes: { 'waits out the last repeat': 480, 'counts the order as a repeat': 240 },
    formerlyRight: [350, 450],
    safe: {
      text: 'Sam bakes one pizza',
      checks: [run.counts('pizzas', 1)],
      because: 'After that outage, the app still has a repeat left, and one copy is enough.',
    },
    broken: {
      text: 'Sam bakes nothing',
      checks: [run.counts('pizzas', 0)],
      because: 'A shorter outage is enough: it only has to last until the last repeat has left.',
    },
  }),
  ask.transfer('confirm-then-save', 'A sensor with gaps', {
    situation:
      'A sensor repeats each reading, with the same ID, until this server acknowledges it. The server sometimes crashes.',
    question: 'What can go wrong?',
    exhibit: exhibit.code('readings.ts', [
      'async function onReading(msg) {',
      '  await acknowledge(msg.id);',
      '  // One write. Skips a known ID.',
      '  await db.insertIfNew(msg.id, msg);',
      '}',
    ]),
    section: 'Exactly once needs both sides',
    hints: ['Suppose the server crashes right after line 2. What does the sensor do next?'],
    reason:
      'An acknowledgement tells the sender to stop repeating. Send it only after you have saved the message.',
    options: [
      answer('twice', 'A reading is saved twice.').wrong(
        'The ID and the reading are one write, so the database recognises every repeat.',
      ),
      answer('lost', 'A reading is never saved.').right(
        'After line 2, the sensor stops repeating. A crash before line 4 then loses the reading.',
      ),
      answer('endless', 'A reading is repeated for ever.').wrong(
        'Line 2 acknowledges every copy, even one with a known ID.',
      ),
      answer('nothing', 'Nothing: each counts once.').wrong(
        'That needs a sensor that is still repeating whenever the reading isn’t saved yet.',
      ),
    ],
  }),
];

export const finalQuestion = ask.transfer('stock-scanner', 'A scanner in a warehouse', {
  situation:
    'A scanner repeats each message, with the same ID, until it is acknowledged. The server sometimes crashes, and then a box can be counted twice.',
  question: 'Which change makes every box count exactly once?',
  exhibit: exhibit.code('stock.ts', [
    'const seen = new Set(); // in memory',
    '',
    'async function onScan(msg) {',
    '  if (!seen.has(msg.id)) {',
    '    seen.add(msg.id);',
    '    await db.addToStock(msg.item, 1);',
    '  }',
    '  await acknowledge(msg.id);',
    '}',
  ]),
  section: 'Exactly once needs both sides',
  hints: ['For each change, let the server crash between any two steps. What does the next repeat do?'],
  reason:
    'The receiver must check the ID and save it with its effect in one step, and acknowledge only afterwards.',
  options: [
    answer('id-first', 'Save the ID to disk, and then change the stock.').wrong(
      'After a crash between the two writes, the repeat is skipped, and the box is never counted.',
    ),
    answer('id-last', 'Change the stock, and then save the ID to disk.').wrong(
      'After a crash between the two writes, the repeat looks new, and the box counts twice.',
    ),
    answer('together', 'Save the ID and the stock in one transaction.').right(
      'After a crash, both are saved or neither is. So the repeat counts the box only if the first try didn’t.',
    ),
    answer('parallel', 'Save the ID and the stock in parallel.').wrong(
      'The server can still crash when one write has finished and the other hasn’t.',
    ),
    answer('ack-first', 'Acknowledge, and then change the stock.').wrong(
      'The scanner stops repeating, so a crash just after the acknowledgement loses the box.',
    ),
  ],
});
