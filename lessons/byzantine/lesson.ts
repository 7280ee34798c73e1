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
  ).caption(
    'B and C tell each other what A said. If the two versions differ, that is a tie, and they obey A.',
  ),
  step('C can’t tell who lies', { type: 'persisted', node: 'C', key: 'pays' }, { pointsAt: ['C'] }).caption(
    'C hears “don’t” from A, and “pay” via B. For all C knows, B is the liar. So C obeys A, and doesn’t pay.',
  ),
  step('B does the opposite', { type: 'persisted', node: 'B', key: 'pays' }, { answers: true }).caption(
    'B has a tie too. It follows the same rule, and pays. One liar has divided two honest servers.',
  ),
]);

export const tasks = [
  { text: 'Watch the story. Can two honest servers catch one liar?' },
  {
    text: 'Turn on **Server D**. What do the honest servers do now?',
    answer: 'They all pay: each now has three versions of the order, and two of them say “pay”.',
    knobs: { 'fourth-server': true },
  },
  {
    text: 'Draw a line across the link between B and C. Can four servers survive a liar and a broken link?',
    answer: 'No: C counts B’s silence as a second “don’t”, so the honest servers disagree.',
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

const expectOnlyPayer = (node: string) => [
  expectPaying(1),
  run.has({ type: 'persisted', node, key: 'pays', contains: true }),
];

export const prediction = ask.predict('bet', 'A server gives two different orders', variants.aLies, {
  question:
    'Server A tells B to pay, and C not to pay. Then B and C tell each other what A said. If the two versions differ, a server does what A told it. What happens?',
  section: 'B can’t know who lied',
  hints: [
    'What does B know after C’s report?',
    'Either A or C is lying. B can’t look into either of them.',
    'B does what A told it, and so does C.',
  ],
  reason: 'B and C know that a server is lying. But each of them has to suspect the other as well as A.',
  options: [
    option('caught', 'Neither pays', expectPaying(0))
      .because('You can see that A lies, but for all B knows, C is the liar. So B obeys A, and pays.')
      .rightIf('A signs its messages', variants.signedALies),
    option('ordered', 'Both pay', expectPaying(2))
      .because('B and C both obey A, but A told only B to pay.')
      .rightIf('A tells both of them the truth', variants.honest),
    option('swapped', 'Only C pays', expectOnlyPayer('C'))
      .because('The other server’s report doesn’t replace A’s order. It only makes a tie, so each obeys A.')
      .rightIf('A tells only C to pay', variants.onlyCToldToPay),
    option('split', 'Only B pays', [...expectOnlyPayer('B'), run.violates('honest servers agree')]).because(
      'B was told to pay, and C wasn’t. Each of them follows A, because it can’t know that A lied.',
    ),
  ],
});

export const quiz = [
  ask.possibilities('three-versions', 'What server B can know', {
    replaces: ['who-lied'],
    question:
      'You run server B, which is honest. Exactly one of A, C and D is a liar, and every message arrives in time. This log is all that you can see.',
    exhibit: exhibit.log('Server B’s log', [
      'from A  pay',
      'via C   pay',
      'via D   don’t',
      '2 of 3 say pay, so B pays',
    ]),
    section: 'A fourth server outvotes the liar',
    hints: ['Suppose one server is the liar, and the others are honest. What did A tell each server then?'],
    reason: 'With four servers, the honest servers agree even if they can’t tell who the liar is.',
    items: [
      possibility('a-lied', 'Could A be the liar?').yes(
        'A may have told D “don’t”, and D passed that on honestly. The odd version needn’t come via the liar.',
      ),
      possibility('c-lied', 'Could C be the liar?').no(
        'Then A and D would both be honest, and the version via D would match the version from A.',
      ),
      possibility('c-pays', 'Can you be sure that C pays too?').yes(
        'C is honest, so it really has “pay” from A. It also has “pay” via you, which makes 2 of 3, whatever D says.',
      ),
    ],
  }),
  ask.predict('two-liars', 'Four servers and two liars', variants.twoLiars, {
    replaces: ['shared-key'],
    question:
      'Two of four servers lie. A says “pay” to B and C, but “don’t” to D. C passes on “pay” to D, but “don’t” to B. Which of the honest servers, B and D, will pay?',
    pauseBefore: { type: 'delivered', kind: 'order' },
    section: 'A fourth server outvotes the liar',
    hints: ['List the three versions of each honest server. An honest server passes on what A told it.'],
    reason: 'Four servers outvote one liar. Two liars can give the honest servers different majorities.',
    options: [
      option('both', 'Both', expectPaying(2))
        .because(
          'That holds with one liar. Here B hears C’s lie, and A’s lie via D, so 2 of its 3 versions say “don’t”.',
        )
        .rightIf('only C lies', variants.fourCLies),
      option('only-b', 'B, but not D', expectOnlyPayer('B'))
        .because(
          'A’s own word is only one version of three. B hears “don’t” via C and D, and D hears “pay” via B and C.',
        )
        .rightIf('C lies to D instead', variants.bothLieToD),
      option('only-d', 'D, but not B', expectOnlyPayer('D')).because(
        'B hears “don’t” via C and D, and D hears “pay” via B and C. Each does the opposite of what A told it.',
      ),
      option('neither', 'Neither', expectPaying(0))
        .because('A conflict doesn’t stop a server. D hears “pay” via B and C, which is a majority.')
        .rightIf('A signs its orders, which proves its lie', {
          knobs: { ...variants.twoLiars.knobs, signed: true },
        }),
    ],
    twin: {
      difference: 'A and B are the liars, and A tells only D to pay',
      variant: variants.twoLiarsSayPay,
      changes: ['c-lies', 'workload', 'script'],
      question:
        'Two of four servers lie. A says “don’t” to B and C, but “pay” to D. B passes on “pay” to C, but “don’t” to D. Which of the honest servers, C and D, will pay?',
      options: [
        option('both', 'Both', expectPaying(2)),
        option('only-c', 'C, but not D', expectOnlyPayer('C')),
        option('only-d', 'D, but not C', expectOnlyPayer('D')),
        option('neither', 'Neither', expectPaying(0)),
      ],
      key: 'only-c',
      because: 'C hears “pay” via B and D, so it pays. D hears “don’t” via B and C, so it doesn’t.',
    },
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

export const reserve = [
  ask.transfer('nine-companies', 'A ledger for nine companies', {
    question:
      'A cheating server may tell different servers different things, and messages aren’t signed. With the best possible protocol, how many cheating companies can this ledger survive?',
    exhibit: exhibit.proposal('Proposal: a shared ledger', [
      'Nine companies each run one server. The servers compare what they have heard, and vote on every payment.',
    ]),
    section: 'A fourth server outvotes the liar',
    hints: ['Three servers can’t survive one liar, but four can. What share must be honest?'],
    reason: 'Surviving f liars takes 3f + 1 servers, so more than two thirds must be honest.',
    isScale: true,
    options: [
      answer('two', '2').right('Two liars take 7 servers, and three would take 10.'),
      answer('three', '3').wrong('Three of nine is the same share as one of three, where no rule works.'),
      answer('four', '4').wrong(
        'A majority is enough against crashes. But a liar can vote differently for each listener.',
      ),
    ],
  }),
];
