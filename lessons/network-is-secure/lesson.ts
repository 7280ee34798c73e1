import {
  answer,
  ask,
  candidate,
  claim,
  defineStory,
  exhibit,
  ms,
  numbers,
  option,
  run,
  step,
} from '#/course/author';
import * as variants from './scenario';

/** The order is encrypted, yet one flipped bit turns it into nine pizzas. */
export const story = defineStory(variants.bitFlipped, [
  step(
    'Phone and shop agree on a key',
    { type: 'sent', kind: 'certificate', from: 'router' },
    { afterUs: 25 * ms },
  ).caption(
    'Nora and Sam exchange public keys. From those, they work out a secret key, and your router can’t.',
  ),
  step(
    'The order leaves, encrypted',
    { type: 'sent', kind: 'order', from: 'phone' },
    { afterUs: 25 * ms },
  ).caption('Nora’s phone encrypts “1 pizza” and her card number. To you, the order is noise.'),
  step(
    'You flip one bit',
    { type: 'sent', kind: 'order', from: 'router' },
    { afterUs: 25 * ms, asks: 'What will Sam bake?' },
  ).caption(
    'You can’t read the order, but you know which byte holds the number of pizzas. You flip one bit there.',
  ),
  step(
    'Sam bakes nine pizzas',
    { type: 'persisted', key: 'ledger' },
    { afterUs: 20 * ms, answers: true },
  ).caption('The bit stays flipped when Sam decrypts, and it turns “1” into “9”.'),
  step('Nora’s phone says “confirmed”', { type: 'completed', op: 'nora-orders' }).caption(
    'Neither side sees an error. Encryption hides an order, but it doesn’t reveal changes.',
  ),
]);

export const tasks = [
  {},
  { knobs: { mac: true, attack: 'flip' } },
  { knobs: { mac: true, certificate: true, attack: 'impersonate' } },
  { knobs: { mac: true, certificate: true }, commands: [{ verb: 'drop' }] },
];

export const claims = [
  claim.run('replay', variants.replayed, {
    text: 'An exact copy passes the MAC check and is confirmed. Only its message ID prevents a second pizza.',
    checks: [run.has({ type: 'sent', kind: 'confirmation', from: 'kitchen' }, 2), run.counts('pizzas', 1)],
  }),
];

const expectPizzas = (expected: number) => numbers({ pizzas: expected });

export const prediction = ask.predict('bet', 'A flipped bit in an encrypted order', variants.bitFlipped, {
  question:
    'Nora’s order is encrypted: “order 1: 1 pizza, card …”. You can’t read it, but you know which byte holds the number of pizzas. You flip one bit there. What does Sam bake?',
  section: 'Encryption doesn’t reveal changes',
  hints: [
    'Does flipping one bit change the rest of the message?',
    'This cipher hides each letter on its own. The kitchen decrypts each letter on its own, too.',
    'In binary, “1” is 00110001 and “9” is 00111001.',
  ],
  reason: 'Encryption hides a message. It doesn’t stop an attacker from changing it.',
  options: [
    option('nothing', 'No pizza', expectPizzas(0))
      .because(
        'The kitchen notices nothing. Only one letter of the order has changed, and the result still reads like an order.',
        'encrypted-is-unchangeable',
      )
      .rightIf('the order also has a MAC', variants.bitFlippedWithMac),
    option('one', 'One pizza', expectPizzas(1))
      .because(
        'You don’t have to read the order. It is enough to know where the number stands.',
        'unreadable-is-harmless',
      )
      .rightIf('you only look at the order, and flip nothing', variants.readEncrypted),
    option('nine', 'Nine pizzas', expectPizzas(9)).because(
      'The letters “1” and “9” differ in one bit. You flipped that bit, without reading it.',
    ),
  ],
});

export const quiz = [
  ask.diagnose('what-the-phone-sees', 'What a confirmation can hide', variants.noAttack, {
    question:
      'You are Nora’s phone. Your orders are encrypted, but they have no MAC, and you don’t check the certificate. The shop has just confirmed your order. What may have happened on the way?',
    section: 'Encryption doesn’t reveal changes',
    hints: [
      'Compare what reaches the phone: a certificate and a confirmation.',
      'Who sees the order after it has left the phone?',
      'The phone accepts any certificate. Which of these would leave it without a confirmation?',
    ],
    reason:
      'A confirmation says that the shop got an order. It doesn’t say that it was your order, or that nobody else saw it.',
    node: 'phone',
    // Without a certificate check, the phone has nothing to compare a key with.
    opaqueFields: ['key', 'bytes'],
    candidates: [
      candidate('untouched', 'The router passed everything on.', variants.noAttack).possible(
        'This is how it should be.',
      ),
      candidate('looked', 'The router kept a copy of the encrypted order.', variants.readEncrypted).possible(
        'Reading leaves no trace.',
      ),
      candidate(
        'flipped',
        'The router flipped a bit, and Sam baked nine pizzas.',
        variants.bitFlipped,
      ).possible(
        'The confirmation names only the order, not the number of pizzas.',
        'encrypted-is-unchangeable',
      ),
      candidate(
        'posed',
        'The router posed as the shop.',
        variants.withAttack('impersonate', 'encrypt'),
      ).possible('The router sent its own key. The phone doesn’t check the certificate, so it can’t tell.'),
      candidate(
        'dropped',
        'The router dropped every message from the phone.',
        variants.allDropped,
      ).impossible('Then the shop would have no order, and no confirmation would have come from it.'),
    ],
  }),
  ask.transfer('unchecked-certificate', 'TLS without the certificate check', {
    question:
      'A service calls its billing server with these settings. An attacker controls a router between the two, and has stolen no keys. What can the attacker do?',
    exhibit: exhibit.config('billing-client.yaml', [
      'url: https://billing.internal',
      'tls:',
      '  min_version: 1.3',
      '  check_certificate: false',
      'headers:',
      '  authorization: Bearer <secret token>',
    ]),
    section: 'Use TLS, and leave its checks on',
    hints: [
      'The router answers in place of the billing server, with a key of its own. What does the client do?',
    ],
    reason:
      'Encryption and MACs protect you only if you know who has the other key. That is what the certificate check is for.',
    isMultiple: true,
    options: [
      answer('token', 'Learn the token by posing as the server').right(
        'The client accepts the attacker’s key, and encrypts the token for the attacker.',
      ),
      answer('change', 'Change an amount without causing an error').right(
        'As a man in the middle, the attacker opens the request, changes it, and encrypts it again for the server.',
      ),
      answer('passive', 'Read requests by only recording the traffic').wrong(
        'Recording isn’t enough, because the connection is still encrypted. The attacker has to take part in it to get a key.',
      ),
      answer('private-key', 'Get the server’s private key from its certificate').wrong(
        'A certificate contains only the public key. The private key never leaves the server.',
      ),
    ],
  }),
  ask.transfer('signed-webhook', 'A webhook with a MAC', {
    question:
      'A partner sends payout requests with a message authentication code (MAC). An attacker finds a complete old request in a log, and can reach this endpoint, but has no key. Which change stops the attacker from causing a payout?',
    exhibit: exhibit.code('webhook.ts', [
      'function onPayout(request) {',
      '  const code = mac(KEY, request.body);',
      '  if (!safeEqual(code, request.mac)) {',
      '    return reject();',
      '  }',
      '  payOut(parse(request.body));',
      '}',
    ]),
    section: 'A MAC exposes the change',
    hints: [
      'The attacker sends the request again, unchanged. Does the code still fit?',
      'Which parts of a request can the attacker change without breaking the code?',
    ],
    reason:
      'An exact copy has a correct MAC. To notice a replay, the receiver needs a counter or an ID in the data that the MAC covers.',
    options: [
      answer('body-id', 'Require an ID in the body, and reject known IDs.').right(
        'A copy has a known ID. If the attacker changes the ID, the MAC no longer fits.',
      ),
      answer('header-id', 'Require an ID in a header, and reject known IDs.').wrong(
        'The MAC covers only the body. The attacker sends the same body with a new ID in the header.',
      ),
      answer('https', 'Require HTTPS, and reject plain connections.').wrong(
        'The attacker opens a new HTTPS connection. To TLS, the copy is new data.',
      ),
      answer('stronger', 'Also require a checksum of the body.').wrong(
        'A checksum needs no key, so the attacker can compute it. The copy passes both checks.',
      ),
    ],
  }),
  ask.adversary('harm-anyway', 'Harm despite every protection', variants.allProtections, {
    question:
      'Encryption, MAC and certificate check are on, and they stay on. Make Nora wait for a pizza that never comes.',
    section: 'Use TLS, and leave its checks on',
    hints: [
      'You can’t read the order or change what Sam bakes. What else can a router do?',
      'What does the kitchen do with an order whose MAC is wrong?',
      'Press “Flip one bit”. Or pick Drop, then a link, and choose the order.',
    ],
    reason:
      'Nothing on the phone or in the kitchen can force a router to deliver a message. TLS shows you that something is wrong. It can’t get your order through.',
    goal: numbers({ protections: 3, missing: 1 }),
    solution: variants.bitFlippedAllProtections,
    nearMisses: [variants.allProtections, variants.replayed, variants.bitFlippedWithMac],
  }),
];
