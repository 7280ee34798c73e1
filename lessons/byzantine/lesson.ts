import {
  answer,
  ask,
  claim,
  defineStory,
  exhibit,
  ms,
  option,
  possibility,
  run,
  step,
} from '#/course/author';
import * as variants from './scenario';

/** A sends conflicting orders, and neither B nor C can tell who is lying. */
export const story = defineStory(variants.aLies, [
  step('A says two different things', { type: 'sent', kind: 'order', nth: 2 }, { afterUs: 6 * ms }).caption(
    'A is faulty. It tells B to pay Nora, and it tells C not to. Only you can see both orders.',
  ),
  step(
    'B and C compare',
    { type: 'delivered', kind: 'order', to: 'C' },
    { afterUs: 2 * ms, asks: 'What will B and C do?', pointsAt: ['C', 'B'] },
  ).caption('B and C are honest, and tell each other what A said. If the two versions differ, they obey A.'),
  step('C can’t tell who lies', { type: 'persisted', node: 'C', key: 'pays' }, { pointsAt: ['C'] }).caption(
    'C hears “don’t” from A, and “pay” via B. Either could be the liar. C obeys A, and doesn’t pay.',
  ),
  step('B does the opposite', { type: 'persisted', node: 'B', key: 'pays' }, { answers: true }).caption(
    'B has a tie too. It follows the same rule, and pays. One liar has divided two honest servers.',
  ),
]);

export const tasks = [
  { text: 'Watch the story. Can two honest servers catch one liar?' },
  {
    text: 'Turn on **Server D**. What do the honest servers do now?',
    answer: 'They all pay, because they all vote on the same three versions of what A said.',
    knobs: { 'fourth-server': true },
  },
  {
    text: 'Draw a line across the link between B and C. Can four servers survive a liar and a broken link?',
    answer: 'No: the cut is one fault too many, so the honest servers count different votes and disagree.',
    setup: { 'fourth-server': true },
    drags: 'line',
    commands: [{ verb: 'cut', nodes: ['B', 'C'] }],
    numbers: { paying: [1, 2] },
  },
];

export const claims = [
  claim.run('fourth-server', variants.fourALiesToD, {
    text: 'With four servers, the honest servers agree whichever of them A lies to.',
    checks: [run.hasStatus('ok')],
  }),
];

const expectPaying = (expected: number) => run.counts('paying', expected);

export const prediction = ask.predict('bet', 'A server gives two different orders', variants.aLies, {
  question:
    'Server A tells B to pay, and C not to pay. Then B and C tell each other what A said. If the order and the report differ, a server does what A told it. What happens?',
  section: 'B can’t know who lied',
  hints: [
    'What does B know after C’s report?',
    'Either A or C is lying. B can’t look into either of them.',
    'B does what A told it, and so does C.',
  ],
  reason: 'B and C know that a server is lying. But each of them has to suspect the other as well as A.',
  options: [
    option('caught', 'Neither pays', expectPaying(0))
      .because(
        'B can’t convict A and refuse, because the liar may also be C. Only a proof that A said both things would help.',
      )
      .rightIf('A signs its messages', variants.signedALies),
    option('ordered', 'Both pay', expectPaying(2))
      .because('B and C both obey A, but A told only B to pay.')
      .rightIf('A tells both of them the truth', variants.honest),
    option('split', 'Only B pays', [expectPaying(1), run.violates('honest servers agree')]).because(
      'B was told to pay, and C wasn’t. Each of them follows A, because it can’t know that A lied.',
    ),
  ],
});

export const quiz = [
  ask.possibilities('who-lied', 'What server B can know', {
    variant: variants.aLies,
    pauseBefore: { type: 'invoked' },
    question:
      'You are server B. A tells you to pay. Then C reports that A told it not to pay. Messages aren’t signed.',
    section: 'B can’t know who lied',
    hints: ['You see only two messages, one from A and one from C. Either may be a lie.'],
    reason: 'Two messages that differ prove that a server lies. They don’t say which.',
    node: 'B',
    items: [
      possibility('c-lied', 'Could A have told C to pay?', variants.cLies).yes(
        'If A is honest and C lies, you hear exactly the same.',
      ),
      possibility(
        'both-lied',
        'Could A have told C not to pay, and C have lied about it?',
        variants.bothLie,
      ).no('If A and C both lied, C would say that A told it to pay, and you would notice nothing.'),
    ],
  }),
  ask.transfer('shared-key', 'A ledger for three companies', {
    question:
      'One of the three companies may cheat. Messages always arrive on time. What is wrong with this design?',
    exhibit: exhibit.proposal('Proposal: a shared ledger', [
      'Each company runs one server. The sender of an order sends it to both other servers, which forward it to each other.',
      'Every order carries an authentication code, made with one secret key that all three companies have. Two conflicting orders with valid codes prove that the sender cheated.',
    ]),
    section: 'Signatures prove who lied',
    hints: ['Who is able to make a valid code for an order in the sender’s name?'],
    reason: 'A signature proves who said something only if no other server can make it.',
    options: [
      answer('forge', 'A forwarder can forge an order.').right(
        'Every company has the key. A conflicting order may come from the sender or from the forwarder, so it proves nothing about the sender.',
      ),
      answer('four', 'Even signed orders would need four servers.').wrong(
        'If messages are on time and each company signs with its own private key, three servers are enough for one liar.',
      ),
      answer('vote', 'A majority vote would be safer than codes.').wrong(
        'A vote doesn’t help: with three servers, a receiver hears two conflicting orders. There is no majority to follow.',
      ),
      answer('encrypt', 'The orders must be encrypted too.').wrong(
        'Encryption hides orders from outsiders. The cheating company is an insider.',
      ),
    ],
  }),
  ask.possibilities('checksum-faults', 'What a checksum catches', {
    question: 'The receiver recomputes the checksum, and drops the message if it differs.',
    exhibit: exhibit.code('send-balance.ts', [
      'const balance = computeBalance(account);',
      'const body = encode({ account, balance });',
      'const checksum = crc32(body);',
      'await queue.send({ body, checksum });',
    ]),
    section: 'Do you need this?',
    hints: ['For each fault, ask whether the body changes before or after its checksum is computed.'],
    reason:
      'A checksum catches accidental damage after it was computed. It doesn’t catch data that was already wrong, or a deliberate lie.',
    items: [
      possibility('disk', 'Does that catch a bit of `body` that flips on the queue’s disk?').yes(
        'The checksum travels with the body from sender to receiver, so it also covers the time in the queue.',
      ),
      possibility('memory', 'Does it catch a bit of `balance` that flips before line 2?').no(
        'If `balance` flips first, the sender computes a valid checksum of the wrong balance.',
      ),
      possibility('attacker', 'Does it catch a message that the queue’s operator has forged?').no(
        'The operator can compute a matching checksum too. Detecting that takes a secret key.',
      ),
    ],
  }),
];
