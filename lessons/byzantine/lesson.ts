import { answer, ask, claim, exhibit, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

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

export const quiz = [
  ask.predict('two-liars', 'Four servers and two liars', variants.twoLiars, {
    replaces: ['shared-key'],
    situation:
      'Two of four servers lie. Server A says “pay” to B and C, but “don’t” to D. C passes on “pay” to D, but “don’t” to B.',
    question: 'Which of the honest servers, B and D, will pay?',
    pauseBefore: { type: 'delivered', kind: 'order' },
    section: 'Change the system',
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
          'Server A’s own word is only one version of three. B hears “don’t” via C and D, and D hears “pay” via B and C.',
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
      situation:
        'Two of four servers lie. Server A says “don’t” to B and C, but “pay” to D. B passes on “pay” to C, but “don’t” to D.',
      question: 'Which of the honest servers, C and D, will pay?',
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
    section: 'Change the system',
    hints: ['Suppose one server is the liar, and the others are honest. What did A tell each server then?'],
    reason: 'With four servers, the honest servers agree even if they can’t tell who the liar is.',
    items: [
      possibility('a-lied', 'Could A be the liar?').yes(
        'Server A may have told D “don’t”, and D passed that on honestly. So an honest server can pass on a lie.',
      ),
      possibility('c-lied', 'Could C be the liar?').no(
        'Then A and D would both be honest, and the version via D would match the version from A.',
      ),
      possibility('c-pays', 'Can you be sure that C pays too?').yes(
        'C is honest, so it really has “pay” from A. It also has “pay” via you, which makes 2 of 3, whatever D says.',
      ),
    ],
  }),
  ask.breakingPoint('late-witness', 'One liar and one slow link', variants.withDelayBetweenBAndD, {
    situation:
      'Of four servers, A tells B and D “pay”, but tells C “don’t”. B and D get their orders at 15 ms, and pass them on immediately. A report that is missing at 60 ms counts as “don’t”.',
    question: 'What is the smallest delay between B and D at which the honest servers disagree?',
    section: 'A late server counts as a second liar',
    hints: ['Server B has “pay” from A, and “don’t” via C. Which message decides, and when is it sent?'],
    reason:
      'The reports between B and D have 60 − 15 = 45 ms. If they are later, B and D each count two “don’t”, while C counts two “pay”.',
    label: 'Delay between B and D',
    unit: 'ms',
    from: 4,
    to: 68,
    step: 4,
    key: 48,
    mistakes: { 'forgets that the reports start late': 60, 'takes the delay both ways': 22.5 },
    formerlyRight: [44, 52],
    safe: {
      text: 'All three pay',
      checks: [expectPaying(3)],
      because:
        'With that delay, the reports arrive before the deadline, so each server has two versions that say “pay”.',
    },
    broken: {
      text: 'Only C pays',
      checks: [...expectOnlyPayer('C')],
      because:
        'Less is enough, because the reports start only at 15 ms. The lie has already used up the one fault that four servers survive.',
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
      possibility('disk', 'One bit in `body` flips on the queue’s disk. Is that caught?').yes(
        'The checksum travels with the body from sender to receiver, so it also covers the time in the queue.',
      ),
      possibility('memory', 'One bit in `balance` flips before line 2. Is that caught?').no(
        'If `balance` flips first, the sender computes a valid checksum of the wrong balance.',
      ),
      possibility('attacker', 'The queue’s operator forges a message. Is that caught?').no(
        'The operator can compute a matching checksum too. Detecting that takes a secret key.',
      ),
    ],
  }),
  ask.transfer('nine-companies', 'A ledger for nine companies', {
    situation: 'A cheating server may tell different servers different things, and messages aren’t signed.',
    question: 'With the best possible protocol, how many cheating companies can this ledger survive?',
    exhibit: exhibit.proposal('Proposal: a shared ledger', [
      'Nine companies each run one server. The servers compare what they have heard, and vote on every payment.',
    ]),
    section: 'Change the system',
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
