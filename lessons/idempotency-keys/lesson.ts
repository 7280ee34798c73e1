import { answer, ask, exhibit, numbers, option, possibility } from '#/course/author';
import * as variants from './scenario';

export const claims = [];

const expectPaid = (expected: number) => numbers({ paid: expected });

export const quiz = [
  ask.predict('reused-key', 'A reinstalled app', variants.reusesKey, {
    replaces: ['pay-again'],
    situation:
      'Nora buys a pizza with key 1. She reinstalls her app, which counts from 1 again, and buys a second pizza. Receipts get lost, so the app sends each payment twice.',
    question: 'How many charges are there?',
    section: 'A key names the purchase, not the try',
    hints: ['How many different keys reach Payments?'],
    reason:
      'Payments charges once per key. So keep a key for all tries of one purchase, and never use it for another.',
    pauseBefore: { type: 'delivered', kind: 'order' },
    isScale: true,
    options: [
      option('one', '1', expectPaid(10)).because(
        'All four requests carried key 1, so Payments treated the second purchase as a retry, and that pizza is unpaid. A random key would have been new.',
      ),
      option('two', '2', expectPaid(20))
        .because(
          'Payments recognises keys, not pizzas. It treated the second purchase as a retry of the first.',
        )
        .rightIf('the second pizza gets a new key', variants.twoPurchases),
      option('four', '4', expectPaid(40))
        .because('Four requests arrived, but Payments charges only for a key that it hasn’t saved.')
        .rightIf('Payments saves no keys', variants.reusesUnsavedKey),
    ],
    twin: {
      difference: 'Nora buys three pizzas',
      variant: variants.reusesOlderKey,
      changes: ['script', 'workload'],
      situation:
        'Nora buys two pizzas, with keys 1 and 2. She reinstalls her app, which counts from 1 again, and buys a third pizza. Receipts get lost, so the app sends each payment twice.',
      question: 'How many charges are there?',
      isScale: true,
      options: [
        option('per-customer', '1', expectPaid(10)),
        option('per-key', '2', expectPaid(20)),
        option('per-pizza', '3', expectPaid(30)),
        option('per-request', '6', expectPaid(60)),
      ],
      key: 'per-key',
      because:
        'The six requests carried only two different keys. The third purchase looked like a late retry of the first, so that pizza is unpaid.',
    },
  }),
  ask.transfer('key-in-loop', 'Reviewing a retry loop', {
    situation:
      'The provider makes one transfer per key. If the worker crashes, `payOut` is run again. An invoice must be paid once, and a seller can have many invoices.',
    question: 'Which key is right?',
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
    section: 'A key names the purchase, not the try',
    hints: ['The key must be the same when the job runs again, and different for another invoice.'],
    reason:
      'A key names the operation. It must survive every kind of retry, including a restart of the caller.',
    options: [
      answer('random', '`randomUUID()`').wrong(
        'A random key covers the retries inside one run. After a crash, the job makes a new key and pays again.',
      ),
      answer('invoice', '`invoice.id`').right(
        'It is the same for every try and every run, and differs between invoices. Only after a definite refusal would you need a new key.',
      ),
      answer('content', '`hash(invoice.sellerId, invoice.cents)`').wrong(
        'Two invoices of one seller can have the same amount. The second would never be paid.',
      ),
      answer('time', '`invoice.id + Date.now()`').wrong(
        'The time differs when the job runs again, so the provider sees a new transfer.',
      ),
    ],
  }),
  ask.breakingPoint('slow-charge', 'A charge that gets slower', variants.withChargeTime, {
    situation:
      'Payments looks up the key, charges the card if the key is new, and then saves the key. Nora’s first try arrives at 60 ms. If the receipt is late, her phone’s retry arrives at 310 ms, with the same key.',
    question: 'What is the shortest charge time at which Nora pays twice?',
    section: 'Two tries can both pass the look-up',
    hints: ['When is the key saved? How much time is there between the two look-ups?'],
    reason:
      'The retry arrives 310 − 60 = 250 ms after the first try. If the charge takes longer, its key isn’t saved yet, so both tries charge.',
    label: 'A charge takes',
    unit: 'ms',
    from: 20,
    to: 300,
    step: 20,
    key: 260,
    mistakes: { 'forgets that the charge starts late': 310 },
    formerlyRight: [240, 280],
    safe: {
      text: 'Nora pays $10',
      checks: [...expectPaid(10)],
      because: 'Then the key is saved before a retry can arrive. A retry alone does no harm.',
    },
    broken: {
      text: 'Nora pays $20',
      checks: [...expectPaid(20)],
      because: 'A shorter charge is enough. The same key doesn’t help while that key isn’t saved yet.',
    },
  }),
  ask.possibilities('stuck-purchases', 'Purchases with no result', {
    question:
      'Your payment provider charges once per key, and remembers each key for 24 hours. These purchases still have no result. No customer may pay twice.',
    section: 'What the caller must still do',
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
        'The provider has forgotten the key, and may already have charged. Ask it for the purchase’s status instead.',
      ),
    ],
  }),
  ask.predict('charge-then-crash', 'A crash between charge and key', variants.crashBetween, {
    situation:
      'Payments charges the card, and then saves the key. This time it crashes between the two, and restarts. The phone retries with the same key.',
    question: 'How many times is the card charged?',
    pauseBefore: { type: 'delivered', kind: 'order' },
    section: 'A crash can separate two writes',
    isScale: true,
    hints: ['What has Payments saved when the retry arrives?'],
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
  }),
  ask.transfer('keys-in-cache', 'Keeping keys in a cache', {
    situation: 'Assume that the cache never loses a key, and that clients retry until they get a success.',
    question: 'What can still go wrong?',
    exhibit: exhibit.proposal('Proposal: deduplicate deposits', [
      'First, the handler adds the request’s key to a cache, with an atomic “set if absent”. If the key was already there, it replies with success at once.',
      'Otherwise, it adds the money to the wallet in the SQL database, once, and then replies with success.',
    ]),
    section: 'Save the key and the charge as one step',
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

export const finalQuestion = ask.transfer('keys-per-region', 'Where a retry arrives', {
  situation: 'A payment times out, and the app retries it 5 s later with the same key.',
  question: 'Which retry can charge the card a second time?',
  exhibit: exhibit.proposal('Design note: payments in two regions', [
    'Europe and America each have several servers and one database. The two databases share nothing.',
    'A server saves the key and the charge in one transaction, in its region’s database. The key has a unique index, and is kept for a week.',
  ]),
  section: 'Save the key and the charge as one step',
  hints: ['For each retry, ask whether its database can know the key.'],
  reason: 'A key protects a payment only where it is saved. Every try must reach the same store of keys.',
  options: [
    answer('server', 'One that reaches another server in the same region').wrong(
      'The servers of a region share a database, so that server finds the key too.',
    ),
    answer('region', 'One that reaches a server in the other region').right(
      'That region’s database has never seen the key, so the retry looks like a new purchase.',
    ),
    answer('race', 'One that reaches the same server during the charge').wrong(
      'The unique index makes the retry wait for the first transaction, and rejects it if that commits.',
    ),
    answer('crash', 'One that reaches the same server after a crash').wrong(
      'The transaction saved both the key and the charge, or neither. In both cases, the card is charged once.',
    ),
  ],
});
