import { ask, maybe, numbers, option } from '#/author';
import * as world from './worlds';

const baked = (is: number) => numbers({ pizzas: is });

export const bet = ask.predict('bet', 'A flipped bit in an encrypted order', world.flipped, {
  question:
    'Nora’s order is encrypted: “order 1: 1 pizza, card …”. You can’t read it, but you know in which place the number of pizzas stands. You flip one bit there. What does Sam bake?',
  hints: [
    'Does flipping one bit change the rest of the message?',
    'This cipher hides each letter on its own. The kitchen decrypts each letter on its own, too.',
    'In binary, “1” is 00110001 and “9” is 00111001.',
  ],
  reason: 'Encryption hides a message. It doesn’t stop anybody from changing it.',
  options: [
    option('nothing', 'Nothing. The order can’t be decrypted any more.', baked(0))
      .because(
        'It can. Only one letter of the order has changed, and the result still reads like an order.',
        'M30',
      )
      .rightIf('the order is also sealed', world.flippedAndSealed),
    option('one', 'One pizza. You can’t change what you can’t read.', baked(1))
      .because('You don’t have to read the order. It is enough to know where the number stands.', 'M31')
      .rightIf('you only look at the order, and flip nothing', world.readEncrypted),
    option('nine', 'Nine pizzas.', baked(9)).because(
      'The letters “1” and “9” differ in one bit. You flipped that bit, without reading it.',
    ),
  ],
});

export default [
  ask.predict('copy', 'An exact copy of an order', world.copied, {
    question:
      'All three switches are on, and the kitchen remembers order numbers, as in lesson 2. You can’t change Nora’s order, so you send it to the kitchen twice, exactly as it is. How many pizzas does Sam bake?',
    hints: [
      'Does the seal of an exact copy look wrong?',
      'Both seals are right. What else does the kitchen compare?',
      'Both copies have the same order number.',
    ],
    reason: 'A seal doesn’t stop exact copies. The kitchen has to remember which orders it has already had.',
    options: [
      option('none', 'None. The seal shows that somebody interfered.', baked(0))
        .because('You changed nothing, so the seal is right on both copies.')
        .rightIf('you flip a bit instead of sending a copy', world.flippedAllOn),
      option('one', 'One.', baked(1)).because(
        'Both copies have the same order number, and the kitchen remembers it.',
      ),
      option('two', 'Two. The seal is right on both copies.', baked(2))
        .because('The seals are right, but the kitchen has already had an order with this number.')
        .rightIf('the order isn’t sealed, and you give the copy another number', world.renumbered),
    ],
  }),
  ask.diagnose('what-the-phone-sees', 'What a confirmation can hide', world.untouched, {
    question:
      'You are Nora’s phone. Your orders are encrypted, but neither sealed nor is the certificate checked. The shop has just confirmed your order. What may have happened on the way?',
    hints: [
      'Compare what reaches the phone: a certificate and a confirmation.',
      'Who sees the order after it has left the phone?',
      'Only one of these attacks needs a certificate of its own.',
    ],
    reason:
      'A confirmation says that the shop got an order. It doesn’t say that it was your order, or that nobody else saw it.',
    node: 'phone',
    worlds: [
      maybe('untouched', 'The router passed everything on.', world.untouched).because(
        'This is how it should be.',
      ),
      maybe('looked', 'The router kept a copy of the encrypted order.', world.readEncrypted).because(
        'Reading leaves no trace.',
      ),
      maybe('flipped', 'The router flipped a bit, and Sam baked nine pizzas.', world.flipped).because(
        'The confirmation names only the order, not the number of pizzas.',
        'M30',
      ),
      maybe('posed', 'The router posed as the shop.', { knobs: { attack: 'pose', encrypt: true } }).because(
        'Then a different certificate arrived. The phone could have noticed, if it had checked.',
      ),
    ],
  }),
  ask.adversary('harm-anyway', 'Harm despite every protection', world.allOn, {
    question: 'All three switches are on, and they stay on. Make Nora wait for a pizza that never comes.',
    hints: [
      'You can’t read the order or change what Sam bakes. What else can a router do?',
      'What does the kitchen do with an order whose seal is wrong?',
      'Press “Flip one bit”, or drag the order off its link.',
    ],
    reason:
      'Nothing on the phone or in the kitchen can force a router to deliver a message. TLS shows you that something is wrong. It can’t get your order through.',
    goal: numbers({ protections: 3, missing: 1 }),
    solution: world.flippedAllOn,
    decoys: [world.allOn, world.copied, world.flippedAndSealed],
  }),
];
