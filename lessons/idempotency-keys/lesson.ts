import {
  answer,
  ask,
  crash,
  defineStory,
  exhibit,
  ms,
  numbers,
  option,
  possibility,
  restart,
  step,
} from '#/course/author';
import * as variants from './scenario';

/** A crash between charging and saving the key causes two charges with one receipt. */
export const story = defineStory(variants.crashBetween, [
  step('The phone sends a key', { type: 'sent', kind: 'order' }, { afterUs: 26 * ms }).caption(
    'Nora’s purchase has key 1. Payments will charge her card, and then save the key to recognise a retry.',
  ),
  step(
    'Charged, then crashed',
    { type: 'crashed', node: 'till' },
    { afterUs: 20 * ms, asks: 'Nora will retry with key 1. How many times does she pay?' },
  ).caption('Payments charges $10, and crashes before it saves the key.'),
  step('The retry looks new', { type: 'delivered', kind: 'order', nth: 2 }, { afterUs: 20 * ms }).caption(
    'No receipt came, so Nora’s phone has sent key 1 again. Payments looks for the key, and finds nothing.',
  ),
  step(
    'One pizza, two charges',
    { type: 'persisted', key: 'ledger', nth: 2 },
    { afterUs: 25 * ms, answers: true },
  ).caption('Nora pays $20 for one pizza, because the charge and its key were two separate writes.'),
]);

export const tasks = [
  { text: 'Watch the story. Does the key protect Nora?' },
  {
    text: 'Choose **Key is saved**: *with charge*. What does the same crash cost her now?',
    answer: 'Nothing extra: the key was saved with the charge, so her retry isn’t charged again.',
    knobs: { 'saves-key': 'with the work' },
    numbers: { paid: [10, 10], receipts: [1, 1] },
    falseFix: {
      knobs: { 'saves-key': 'before the work' },
      text: 'This crash came after both writes. What if Payments crashes between the key and the charge?',
      faults: [
        { at: 100 * ms, command: crash('till') },
        { at: 200 * ms, command: restart('till') },
      ],
    },
  },
  {
    text: 'The key is saved with the charge. Drag the link to slow it down, until Nora’s phone sends three tries. How many are charged?',
    answer: 'Only one: all tries carry the same key, so Nora pays $10.',
    setup: { 'saves-key': 'with the work' },
    drags: 'link',
    commands: [{ verb: 'rule' }],
    numbers: { tries: [3, 4], paid: [10, 10] },
  },
];

export const claims = [];

const expectPaid = (expected: number) => numbers({ paid: expected });

export const prediction = ask.predict('bet', 'A crash between charge and key', variants.crashBetween, {
  question:
    'Payments charges the card, and then saves the key. This time it crashes between the two, and restarts. The phone tries again with the same key. How many times is the card charged?',
  section: 'A crash can separate the charge from its key',
  isScale: true,
  hints: [
    'What is on the disk after the crash?',
    'The charge is there, but the key isn’t.',
    'Payments looks for the key of the second request. It doesn’t find it.',
  ],
  reason: 'The charge was saved, but the key wasn’t. So the retry looks like a new purchase.',
  options: [
    option('none', 'Not at all', expectPaid(0))
      .because('The first charge was saved before the crash. A crash doesn’t undo it.')
      .rightIf(
        'Payments saves the key first, and crashes before it charges the card',
        variants.keyFirstCrash,
        ['saves-key', 'crashes', 'script'],
      ),
    option('once', 'Once', expectPaid(10))
      .because(
        'One charge would need a saved key. The phone sends the same key, but Payments crashed before saving it.',
      )
      .rightIf('Payments saves the key and the charge in one write', variants.atomicWrite),
    option('twice', 'Twice', expectPaid(20)).because(
      'Payments doesn’t know the key, so it charges the card again.',
    ),
    option('thrice', 'Three times', expectPaid(30))
      .because('The first retry gets a receipt, so the phone sends no third try.')
      .rightIf('Payments saves no keys, and all receipts get lost', variants.noKeysNoReceipts, [
        'saves-key',
        'no-receipts',
      ]),
  ],
});

export const quiz = [
  ask.predict('pay-again', 'Nora presses Pay again', variants.paysTwice, {
    question:
      'Payments saves key and charge together, but all receipts get lost. Each press of Pay makes a new key, and sends it twice. Nora presses Pay twice for one pizza. How many charges are there?',
    section: 'One key per purchase, not one per try',
    hints: ['How many different keys reach Payments?'],
    reason:
      'Payments charges once per key. So keep a key for all tries of one purchase, and never use it for another.',
    pauseBefore: { type: 'delivered', kind: 'order' },
    isScale: true,
    options: [
      option('one', '1', expectPaid(10))
        .because(
          'Payments recognises keys, not pizzas. The second press made a new key, which looks like a new purchase.',
        )
        .rightIf('Nora presses Pay only once', variants.paysOnce),
      option('two', '2', expectPaid(20)).because(
        'Four requests carried two different keys, and each key was charged once.',
      ),
      option('three', '3', expectPaid(30))
        .because('Payments recognised the repeat of each key. Only a request with a new key is charged.')
        .rightIf('Nora presses Pay three times', variants.paysThreeTimes),
      option('more', '4 or more', numbers({ paid: { atLeast: 40 } }))
        .because(
          'A lost receipt doesn’t erase the saved key. Four requests arrived, but only those with a new key were charged.',
        )
        .rightIf('Payments saves no keys, and each press orders a pizza', variants.paysTwiceWithoutKeys),
    ],
    twin: {
      difference: 'Nora wants two pizzas, and her phone reuses a key',
      variant: variants.reusesKey,
      question:
        'Payments saves key and charge together, but all receipts get lost. Nora’s phone sends key 1 twice for a ham pizza. It is reset, and sends key 1 twice for a tuna pizza. How many charges are there?',
      isScale: true,
      options: [
        option('one', '1', expectPaid(10)),
        option('two', '2', expectPaid(20)),
        option('three', '3', expectPaid(30)),
        option('four', '4', expectPaid(40)),
      ],
      key: 'one',
      because:
        'All four requests carried key 1, so Payments took the second purchase for a retry. A random key would have been new.',
    },
  }),
  ask.transfer('key-in-loop', 'Reviewing a retry loop', {
    question:
      'The provider makes one transfer per key. A job queue runs `payOut` again if the worker crashes. An invoice must be paid once, and a seller can have many invoices. Which key is right?',
    exhibit: exhibit.code('payout.ts', [
      'async function payOut(invoice) {',
      '  const key = /* ? */;',
      '  await withRetries(() =>',
      '    provider.transfer({',
      '      to: invoice.sellerId,',
      '      cents: invoice.cents,',
      '      idempotencyKey: key,',
      '    }),',
      '  );',
      '}',
    ]),
    section: 'One key per purchase, not one per try',
    hints: ['The key must be the same when the job runs again, and different for another invoice.'],
    reason:
      'A key names the operation. It must survive every kind of retry, including a restart of the caller.',
    options: [
      answer('random', '`randomUUID()`').wrong(
        'A random key covers the retries inside one run. After a crash, the job makes a new key and pays again.',
      ),
      answer('invoice', '`invoice.id`').right(
        'It is the same for every try and every run, and differs between invoices.',
      ),
      answer('content', '`hash(invoice.sellerId, invoice.cents)`').wrong(
        'Two invoices of one seller can have the same amount. The second would never be paid.',
      ),
      answer('time', '`invoice.id + Date.now()`').wrong(
        'The time differs when the job runs again, so the provider sees a new transfer.',
      ),
    ],
  }),
  ask.possibilities('stuck-purchases', 'Purchases with no result', {
    question:
      'Your payment provider charges once per key, and remembers each key for 24 hours. These purchases still have no result. No customer may pay twice.',
    section: 'One key per purchase, not one per try',
    hints: ['Suppose the first try charges the card. Will the provider recognise the next try?'],
    reason: 'A retry is safe only with the same key, and only while the provider remembers that key.',
    exhibit: exhibit.log('Unfinished purchases', [
      'id  first sent  last reply',
      '71  2 min ago   none (timeout)',
      '72  1 min ago   409 key is in use',
      '73  3 days ago  none (timeout)',
    ]),
    items: [
      possibility('recent', 'Is it safe to resend 71 with the same key?').yes(
        'If the first try was charged, the provider recognises the key. If not, it charges now.',
      ),
      possibility('conflict', 'Is it safe to resend 72 with a new key?').no(
        'The 409 says that an earlier try was still running. A new key would be a second purchase.',
      ),
      possibility('expired', 'Is it safe to resend 73 with the same key?').no(
        'The provider has forgotten the key, and may already have charged. Look the purchase up there instead.',
      ),
    ],
  }),
];

export const reserve = [
  ask.transfer('keys-in-cache', 'Keeping keys in a cache', {
    question:
      'Assume that the cache never loses a key, and that clients retry until they get a success. What can still go wrong?',
    exhibit: exhibit.proposal('Proposal: deduplicate deposits', [
      'First, the handler adds the request’s key to a cache, with an atomic “set if absent”. If the key was already there, it replies with success at once.',
      'Otherwise, it adds the money to the wallet in the SQL database, once, and then replies with success.',
    ]),
    section: 'Save the key and the charge in one write',
    hints: ['Suppose the handler crashes between its two writes. What does the retry find?'],
    reason:
      'Save the key and its effect in one transaction. With two writes, a crash can come between them in either order.',
    options: [
      answer('lost', 'A deposit is confirmed, but never added.').right(
        'After a crash between the writes, the key exists without the money. The retry finds the key and reports success.',
      ),
      answer('race', 'Two simultaneous tries both add the money.').wrong(
        '“Set if absent” is atomic, so only one try gets past it.',
      ),
      answer('crash-twice', 'A retry after a crash adds the money again.').wrong(
        'A retry adds the money again only if the key is saved last. Here it is saved first.',
      ),
      answer('nothing', 'Nothing, as the cache write is atomic.').wrong(
        'Each write is atomic by itself. The two together aren’t.',
      ),
    ],
  }),
];
