import { ask, maybe, numbers, option } from '#/author';
import * as world from './worlds';

const paid = (is: number) => numbers({ paid: is });

export const bet = ask.predict('bet', 'A crash between charge and key', world.crashBetween, {
  question:
    'The service charges the card, and then saves the key. This time it crashes between the two, and restarts. The phone tries again with the same key. How often is the card charged?',
  hints: [
    'What is on the service’s disk after the crash?',
    'The charge is there, but the key isn’t.',
    'The service looks for the key of the second request. It doesn’t find it.',
  ],
  reason: 'The charge was saved, but the key wasn’t. So the retry looks like a new purchase.',
  options: [
    option('none', 'Not at all', paid(0))
      .because('The first charge was saved before the crash. A crash doesn’t undo it.', 'M60')
      .rightIf(
        'the service saves the key first, and crashes before it charges the card',
        world.keyFirstCrash,
      ),
    option('once', 'Once', paid(10))
      .because(
        'The phone does send the same key. But the service crashed before it could save that key.',
        'M3',
      )
      .rightIf('the service saves the key and the charge in one write', world.oneWrite),
    option('twice', 'Twice', paid(20)).because(
      'The service doesn’t know the key, so it charges the card again.',
    ),
  ],
});

export default [
  ask.predict('new-key', 'Paying again with a new key', world.newKey, {
    question:
      'The service saves the key and the charge in one write. The receipt gets lost. Nora reloads the payment page, which makes a new key, and pays again. How much does she pay in total?',
    hints: [
      'Which keys does the service know?',
      'The second request has a key that the service has never seen.',
      'To the service, a new key is a new purchase.',
    ],
    reason: 'A new key means a new purchase. Make one key per purchase, and keep it for every try.',
    options: [
      option('ten', '10 dollars: the service recognises the purchase.', paid(10))
        .because(
          'The service can recognise a purchase only by its key, and the page has made a new one.',
          'M3',
        )
        .rightIf('the second request has the same key', world.recognised),
      option('twenty', '20 dollars: each key is charged once.', paid(20)).because(
        'The service did everything right. The page told it that these are two purchases.',
      ),
    ],
  }),
  ask.diagnose('quick-answer', 'What a quick receipt can mean', world.oneWrite, {
    question:
      'You are Nora’s phone. A receipt usually takes 180 ms. Your first request got none. Your second request gets a receipt after only 100 ms. What may have happened to the first?',
    hints: [
      'A charge takes 80 ms. Did the service charge the card for the second request?',
      'A quick receipt means that the service knew the key already.',
      'A service that saves the key first can know a key without a charge.',
    ],
    reason:
      'A quick receipt only says that the service knew the key. If it saves the key first, that doesn’t prove a charge.',
    node: 'phone',
    worlds: [
      maybe('request-lost', 'The first request got lost.', world.requestLost).because(
        'Then the service would charge the card for the second request, and that takes 180 ms.',
        'M1',
      ),
      maybe('receipt-lost', 'The card was charged, and the receipt got lost.', world.recognised).because(
        'The service knows the key, so it only sends the receipt again.',
      ),
      maybe(
        'crash-after',
        'The card was charged, and the service crashed before it sent the receipt.',
        world.oneWrite,
      ).because('The charge and the key survive the crash.'),
      maybe(
        'crash-before',
        'The service saved the key first, and crashed before it charged the card.',
        world.keyFirstCrash,
      ).because('The phone sees the same quick receipt, but nothing was charged.'),
    ],
  }),
  ask.adversary('free-pizza', 'A receipt without a charge', world.keyFirst, {
    question:
      'This service saves the key before it charges the card. Get Nora a free pizza: her phone receives a receipt, and nothing is charged.',
    hints: [
      'When does the service know the key, but hasn’t charged the card yet?',
      'It works on the charge for 80 ms. Something must stop it then.',
      'Pause when the request has arrived. Press Payments and choose Crash, then Restart, and play on.',
    ],
    reason:
      'The key was saved, and the charge wasn’t. The service takes the key as proof that the card was charged.',
    goal: [{ observed: 'receipt, 0 dollars' }],
    solution: world.keyFirstCrash,
    decoys: [world.keyFirstLaterCrash, world.keyFirstRequestLost],
  }),
];
