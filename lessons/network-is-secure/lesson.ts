import { answer, ask, claim, exhibit, numbers, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  claim.run('replay', variants.replayed, {
    text: 'An exact copy passes the MAC check and is confirmed. Only its message ID prevents a second pizza.',
    checks: [run.has({ type: 'sent', kind: 'confirmation', from: 'kitchen' }, 2), run.counts('pizzas', 1)],
  }),
];

export const quiz = [
  ask.predict('mac-only', 'Hiding an order or protecting it', variants.withAttack('read', 'mac'), {
    replaces: ['readable-order'],
    situation:
      'Nora’s order has a MAC (a checksum made with a secret key), but isn’t encrypted. Your router has no key. It looks for her card number, and passes the order on unchanged.',
    question: 'What happens?',
    section: 'You need both a MAC and a certificate',
    hints: ['Does a MAC change the text of a message? Does reading a message change it?'],
    reason: 'Encryption hides a message, and a MAC reveals changes. Neither does the other’s job.',
    pauseBefore: { type: 'delivered', kind: 'order', to: 'router' },
    options: [
      option('hidden', 'You get no number, and Sam bakes.', numbers({ cards: 0, pizzas: 1 }))
        .because('A MAC is only added to the order. The text beside it stays readable.')
        .rightIf('the order is encrypted too', variants.withAttack('read', 'encrypt', 'mac')),
      option('unnoticed', 'You get the number, and Sam bakes.', numbers({ cards: 1, pizzas: 1 })).because(
        'The MAC hides nothing. You changed no bit, so it still matched, and Sam noticed nothing.',
      ),
      option('noticed', 'You get the number, but Sam refuses.', numbers({ cards: 1, pizzas: 0 }))
        .because('Reading leaves no trace in a message. Sam rejects an order only if it was changed.')
        .rightIf('your router also flips a bit', variants.bitFlippedWithOnlyMac),
    ],
  }),
  ask.predict('exact-copy', 'A router that copies', variants.withoutIds('copy'), {
    situation:
      'Nora orders one pizza, with encryption, a MAC and a checked certificate. Sam keeps no IDs or counters. Your router has no key, and sends him the order and an exact copy.',
    question: 'How many pizzas does he bake?',
    section: 'What if the router sends a copy?',
    hints: ['Which of Sam’s checks could give a different result for the copy?'],
    reason:
      'A MAC shows who made a message and that it is unchanged, but not that it is new. That is why TLS also counts its messages.',
    pauseBefore: { type: 'delivered', kind: 'order', to: 'router' },
    isScale: true,
    options: [
      option('none', 'None', run.counts('pizzas', 0))
        .because('Copying changes no bit, so Sam noticed no attack, and accepted both messages.')
        .rightIf('your router flips a bit instead', variants.withoutIds('flip')),
      option('one', 'One', run.counts('pizzas', 1))
        .because(
          'You need no key to copy a message with its MAC. The copy passed the same check as the order.',
        )
        .rightIf('Sam remembers IDs', variants.replayed),
      option('two', 'Two', run.counts('pizzas', 2)).because(
        'The copy has a correct MAC too, and Sam doesn’t know that he has seen it before.',
      ),
    ],
  }),
  ask.possibilities('unchecked-token', 'TLS without the certificate check', {
    replaces: ['no-certificate-check', 'unchecked-certificate'],
    question:
      'A service calls its billing server with these settings. An attacker controls a router between the two, and has stolen no keys.',
    section: 'Use TLS, and leave its checks on',
    hints: ['With whom does the client agree on a key in each case?'],
    reason:
      'Encryption and MACs protect you only if you know who has the other key. That is what the certificate check is for.',
    exhibit: exhibit.config('billing-client.yaml', [
      'url: https://billing.internal',
      'tls:',
      '  min_version: 1.3',
      '  check_certificate: false',
      'headers:',
      '  authorization: Bearer <secret token>',
    ]),
    items: [
      possibility('private-key', 'Can the attacker get the server’s private key from its certificate?').no(
        'A certificate contains only the public key. The private key never leaves the server.',
      ),
      possibility('passive', 'Can the attacker learn the token by only recording the traffic?').no(
        'The connection is still encrypted, and a recording doesn’t reveal its key.',
      ),
      possibility(
        'later',
        'After losing the router, could the attacker still call billing as this service?',
      ).yes(
        'The client accepts any key, so a man in the middle can read the token. A stolen token works from anywhere, until it is revoked.',
      ),
    ],
  }),
  ask.transfer('who-is-calling', 'A refund service without a login', {
    situation: 'An attacker controls another machine on this network, and has stolen no keys.',
    question: 'Which change stops the attacker from requesting refunds?',
    section: 'Use TLS, and leave its checks on',
    hints: ['The attacker opens a new TLS connection. Who has to prove anything?'],
    reason:
      'Ordinary TLS proves only who the server is. The client needs a login, a token or a certificate of its own.',
    exhibit: exhibit.proposal('Proposal: the refund service needs no login', [
      'Only our shop is meant to call the refund service.',
      'The service accepts only TLS connections, and the shop checks its certificate. So the service can trust every request.',
    ]),
    options: [
      answer('mutual', 'Make the service check the caller’s certificate.').right(
        'With mutual TLS, a caller must prove that it has the shop’s private key.',
      ),
      answer('pin', 'Make the shop accept only one exact certificate.').wrong(
        'That protects the shop from a false service. The attacker’s requests don’t go through the shop.',
      ),
      answer('ids', 'Make the service reject repeated request IDs.').wrong(
        'The attacker needs no copy, and writes a new request with a new ID.',
      ),
      answer('cipher', 'Make the service require a stronger cipher.').wrong(
        'The attacker doesn’t have to break a cipher, and can use the stronger one too.',
      ),
    ],
  }),
  ask.transfer('signed-webhook', 'A webhook with a MAC', {
    situation:
      'A partner sends payout requests with a message authentication code (MAC). An attacker finds a complete old request in a log, and can reach this endpoint, but has no key.',
    question: 'Which change stops the attacker from causing a payout?',
    exhibit: exhibit.code('webhook.ts', [
      'function onPayout(request) {',
      '  const code = mac(KEY, request.body);',
      '  if (!safeEqual(code, request.mac)) {',
      '    return reject();',
      '  }',
      '  payOut(parse(request.body));',
      '}',
    ]),
    section: 'What if the router sends a copy?',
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
        'The attacker sends the old request with a new ID in the header, and line 3 still accepts it.',
      ),
      answer('https', 'Require HTTPS, and reject plain connections.').wrong(
        'The attacker opens a new HTTPS connection. To TLS, the copy is new data.',
      ),
      answer('stronger', 'Also require a checksum of the body.').wrong(
        'A checksum needs no key, so the attacker can compute it. The copy passes both checks.',
      ),
    ],
  }),
];
