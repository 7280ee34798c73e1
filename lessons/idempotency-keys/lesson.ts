import { answer, ask, candidate, defineStory, exhibit, ms, numbers, option, step } from '#/course/author';
import * as variants from './scenario';

/** A crash between charging and saving the key causes two charges with one receipt. */
export const story = defineStory(variants.crashBetween, [
  step('The phone sends a key', { type: 'sent', kind: 'order' }, { afterUs: 26 * ms }).caption(
    'Nora’s purchase has key 1. Payments will charge her card, and then save the key to recognise a retry.',
  ),
  step(
    'Charged, then crashed',
    { type: 'crashed', node: 'till' },
    { afterUs: 20 * ms, asks: 'Nora will retry with key 1. How many charges in all?' },
  ).caption('Payments charges $10, and crashes before it saves the key.'),
  step('The retry looks new', { type: 'delivered', kind: 'order', nth: 2 }, { afterUs: 20 * ms }).caption(
    'No receipt came, so the phone has sent key 1 again. Payments looks for the key, and finds nothing.',
  ),
  step(
    'One pizza, two charges',
    { type: 'persisted', key: 'ledger', nth: 2 },
    { afterUs: 25 * ms, answers: true },
  ).caption('Nora pays $20 for one pizza, because the charge and its key were two separate writes.'),
]);

export const tasks = [
  {},
  { knobs: { 'saves-key': 'with the work' }, numbers: { paid: [10, 10], receipts: [1, 1] } },
  { knobs: { 'saves-key': 'with the work' }, commands: [{ verb: 'rule' }], numbers: { tries: [3, 4] } },
];

export const claims = [];

const expectPaid = (expected: number) => numbers({ paid: expected });

export const prediction = ask.predict('bet', 'A crash between charge and key', variants.crashBetween, {
  question:
    'The service charges the card, and then saves the key. This time it crashes between the two, and restarts. The phone tries again with the same key. How often is the card charged?',
  section: 'A crash can separate the charge from its key',
  isScale: true,
  hints: [
    'What is on the service’s disk after the crash?',
    'The charge is there, but the key isn’t.',
    'The service looks for the key of the second request. It doesn’t find it.',
  ],
  reason: 'The charge was saved, but the key wasn’t. So the retry looks like a new purchase.',
  options: [
    option('none', 'Not at all', expectPaid(0))
      .because('The first charge was saved before the crash. A crash doesn’t undo it.', 'crash-undoes-writes')
      .rightIf(
        'the service saves the key first, and crashes before it charges the card',
        variants.keyFirstCrash,
      ),
    option('once', 'Once', expectPaid(10))
      .because(
        'One charge would need a saved key. The phone sends the same key, but the service crashed before saving it.',
        'retry-is-safe',
      )
      .rightIf('the service saves the key and the charge in one write', variants.atomicWrite),
    option('twice', 'Twice', expectPaid(20)).because(
      'The service doesn’t know the key, so it charges the card again.',
    ),
  ],
});

export const quiz = [
  ask.diagnose('quick-answer', 'What a quick receipt can mean', variants.atomicWrite, {
    question:
      'You are Nora’s phone. Every message takes 50 ms, and a charge takes 80 ms. Your first request got no receipt. Your second request gets one after 100 ms. What may have happened to the first?',
    section: 'Save the key and the charge in one write',
    hints: [
      'A charge takes 80 ms. Did the service charge the card for the second request?',
      'A quick receipt means that the service knew the key already.',
      'A service that saves the key first can know a key without a charge.',
    ],
    reason:
      'A quick receipt only says that the service knew the key. If it saves the key first, that doesn’t prove a charge.',
    node: 'phone',
    candidates: [
      candidate('request-lost', 'The first request got lost.', variants.requestLost).impossible(
        'Then the service would charge the card for the second request, and that takes 180 ms.',
        'no-reply-means-not-run',
      ),
      candidate(
        'receipt-lost',
        'The card was charged, and the receipt got lost.',
        variants.receiptLost,
      ).possible('The service knows the key, so it only sends the receipt again.'),
      candidate(
        'crash-after',
        'The card was charged, and the service crashed before it sent the receipt.',
        variants.atomicWrite,
      ).possible('The charge and the key survive the crash.'),
      candidate(
        'crash-before',
        'The service saved the key first, and crashed before it charged the card.',
        variants.keyFirstCrash,
      ).possible('The phone sees the same quick receipt, but nothing was charged.'),
    ],
  }),
  ask.adversary('free-pizza', 'A receipt without a charge', variants.keyFirst, {
    question:
      'This service saves the key before it charges the card, and restarts if you crash it between two steps. Get Nora a free pizza: her phone receives a receipt, and nothing is charged.',
    section: 'Save the key and the charge in one write',
    hints: [
      'When does the service know the key, but hasn’t charged the card yet?',
      'It works on the charge for 80 ms. Something must stop it then.',
      'Press Crash, pick Payments, and crash it right after it saves key 1.',
    ],
    reason:
      'The key was saved, and the charge wasn’t. The service takes the key as proof that the card was charged.',
    goal: numbers({ receipts: 1, paid: 0 }),
    solution: variants.keyFirstCrash,
    nearMisses: [variants.keyFirstLaterCrash, variants.keyFirstRequestLost],
  }),
  ask.transfer('key-in-loop', 'Reviewing a retry loop', {
    question:
      'The provider saves each key atomically with its transfer. A job queue runs `payOut` again if the worker crashes. An invoice must be paid once, and a seller can have many invoices. Which key is right?',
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
        'retry-is-safe',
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
  ask.transfer('keys-in-cache', 'Keeping keys in a cache', {
    question:
      'Assume that the cache never loses a key, and that clients retry until they get a success. What can still go wrong?',
    exhibit: exhibit.proposal('Proposal: deduplicate wallet top-ups', [
      'First, the handler adds the request’s key to a cache, with an atomic “set if absent”. If the key was already there, it replies with success at once.',
      'Otherwise, it adds the money to the wallet in the SQL database, once, and then replies with success.',
    ]),
    section: 'Save the key and the charge in one write',
    hints: ['Suppose the handler crashes between its two writes. What does the retry find?'],
    reason:
      'Save the key and its effect in one transaction. With two writes, a crash can come between them in either order.',
    options: [
      answer('lost', 'A top-up is confirmed, but never added.').right(
        'After a crash between the writes, the key exists without the money. The retry finds the key and reports success.',
      ),
      answer('race', 'Two simultaneous tries both add the money.').wrong(
        '“Set if absent” is atomic, so only one try gets past it.',
      ),
      answer('crash-twice', 'A retry after a crash adds the money again.').wrong(
        'A retry adds the money again only if the key is saved last. Here it is saved first, so the retry adds nothing.',
      ),
      answer('nothing', 'Nothing, as the cache write is atomic.').wrong(
        'Each write is atomic by itself. The two together aren’t.',
      ),
    ],
  }),
];
