import { answer, ask, claim, exhibit, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  claim.always('three-ballots', 'all majorities accept the same value', {
    text: 'In every possible order of events in three ballots, at most one value is chosen.',
    params: { mutant: 'none' },
  }),
  claim.sweep('for-ever', {
    text: 'If Bob’s server starts 110 to 140 ms after Ann’s, nobody gets the seat in 10 s.',
    variant: variants.faultFree,
    knobs: { 'bob-starts': [110, 120, 130, 140] },
    checks: [run.hasFacts({ owner: null })],
  }),
  claim.sweep('random-waits', {
    text: 'With random waits of up to 200 ms, the seat was sold in each of 100 runs.',
    variant: variants.faultFree,
    knobs: { 'bob-starts': [110, 120, 130, 140], backoff: [200] },
    seeds: 25,
    checks: [run.has({ type: 'completed', outcome: 'ok' }, 2)],
  }),
];

const s1AcceptsBob = { type: 'persisted', node: 'S1', key: 'accepted', contains: 'Bob' } as const;

export const quiz = [
  ask.predict('second-booking', 'A second booking', variants.withoutPrepare, {
    situation:
      'The acceptors have accepted “Ann” in ballot #1. Without a prepare phase, Bob’s server sends “Bob” in ballot #2.',
    question: 'What will Bob be told?',
    pauseBefore: { type: 'invoked', node: 'bob' },
    section: 'An answer can go out of date',
    hints: ['Which ballots does an acceptor reject?'],
    reason:
      'Acceptors let a higher ballot replace their value. A value survives only if the next proposer finds it.',
    options: [
      option('taken', 'The seat is taken.', run.returns('bob-books', 'Ann'))
        .because(
          'The seat should be taken, but Bob’s server never asks what the acceptors have, and they accept the higher ballot.',
        )
        .rightIf('his server prepares first', variants.faultFree),
      option('his', 'The seat is his.', run.returns('bob-books', 'Bob')).because(
        'The acceptors accept the higher ballot, so Bob gets a majority too.',
      ),
      option('nothing', 'Nothing. He has to wait.', [run.endsWith('bob-books', 'open')])
        .because('Bob doesn’t have to wait: Ann’s server holds no lock, so the acceptors answer at once.')
        .rightIf('two acceptors crash', variants.withoutMajority),
    ],
    twin: {
      difference: 'Bob prepares, but misses the only acceptor that has “Ann”',
      variant: variants.unseenValue,
      changes: ['prepare', 'crashes', 'script'],
      situation:
        'Only S1 has accepted “Ann” in ballot #1, and her server has crashed. Bob’s prepare #2 reaches only S2 and S3. No other message is lost.',
      question: 'What happens next?',
      options: [
        option(
          'keeps',
          'S1 rejects Bob’s accept',
          run.has({ type: 'sent', from: 'S1', to: 'bob', kind: 'rejection' }),
        ),
        option('blocked', 'Bob has to wait for Ann’s server', run.endsWith('bob-books', 'open')),
        option('adopted', 'Bob proposes “Ann”', run.returns('bob-books', 'Ann')),
        option('replaced', 'S1 replaces “Ann” with “Bob”', run.has(s1AcceptsBob)),
      ],
      key: 'replaced',
      because:
        'Bob finds no value and proposes his own. S1 accepts the higher ballot, which is safe because “Ann” was never chosen.',
    },
  }),
  ask.breakingPoint('early-prepare', 'A name on its way', variants.withBobsPrepare, {
    situation:
      'In Paxos, Ann sends accept #1 at 100 ms, and crashes. It takes 150 ms to S1, 350 ms to S2 and 550 ms to S3. Bob can reach only S1 and S3, and his prepare #2 reaches both at the same time.',
    question: 'What is the latest arrival that gets Bob the seat?',
    section: 'Accepted isn’t chosen',
    hints: ['What do S1 and S3 report? Can Bob tell whether a reported name is chosen?'],
    reason:
      'From 100 + 150 = 250 ms on, S1 reports “Ann”. Bob can’t tell whether that name is chosen, so he must adopt it.',
    label: 'Bob’s prepare arrives at',
    unit: 'ms',
    from: 540,
    to: 120,
    step: 30,
    key: 240,
    mistakes: { 'waits until the name is chosen': 450 },
    formerlyRight: [210, 270],
    safe: {
      text: 'Ann gets the seat',
      checks: [run.returns('bob-books', 'Ann')],
      because:
        'By then S1 has accepted “Ann”. One report is enough to make Bob propose her name, chosen or not.',
    },
    broken: {
      text: 'Bob gets the seat',
      checks: [run.returns('bob-books', 'Bob')],
      because:
        'He can be later. Until Ann’s accept reaches S1, both S1 and S3 report no value, and promise to reject her accept.',
    },
  }),
  ask.transfer('choose-value', 'Choosing the value to propose', {
    situation:
      'There are five acceptors. Carol’s server wants the seat for her, and has these three promises for ballot #9.',
    question: 'Which value should it send in its accept now?',
    exhibit: exhibit.log('Replies to prepare #9', [
      'S1  promise, accepted “Ann” in #7',
      'S2  promise, accepted “Bob” in #8',
      'S3  promise, accepted “Ann” in #7',
      'S4  no reply',
      'S5  no reply',
    ]),
    section: 'Which value should a proposer adopt?',
    hints: ['What might S4 and S5 have accepted in ballot #8?'],
    reason:
      'With promises from a majority, propose the value that was accepted with the highest ballot. Use your own value only if there is none.',
    options: [
      answer('most', '“Ann”, the most frequent value').wrong(
        'Two of five are no majority. If “Ann” had been chosen in #7, no later ballot could have another value.',
      ),
      answer('highest', '“Bob”, the value from S2').right(
        'It has the highest ballot, and a majority may already have accepted it.',
      ),
      answer('own', '“Carol”, its own value').wrong(
        'Having the highest ballot doesn’t let a proposer use its own value in place of one that may have been chosen.',
      ),
      answer('wait', 'None, until S4 or S5 replies').wrong(
        'There is no need to wait for S4 or S5: three of five are a majority.',
      ),
    ],
  }),
  ask.possibilities('what-bob-knows', 'What Bob’s server can know', {
    variant: variants.twoStored,
    pauseBefore: { type: 'delivered', to: 'ann', kind: 'promise' },
    question:
      'Ann’s accept comes next. Later you, Bob’s server, send a prepare. S1 will report no value, and S2 will report “Ann”. You can’t reach S3 or Ann’s server.',
    section: 'Accepted isn’t chosen',
    hints: ['You don’t know what S3 has accepted, or which replies Ann’s server got.'],
    reason:
      'Perhaps the seat is Ann’s, and perhaps it isn’t yet. You can’t know, so you propose “Ann”. That is right in every case.',
    node: 'bob',
    items: [
      possibility('only-one', 'Could S2 be the only acceptor that has “Ann”?', variants.oneStored).yes(
        'In this run, only S2 had “Ann” when you asked. Then your own accept copied it to S1, and only that made it chosen.',
      ),
      possibility(
        'told',
        'Could Ann already have been told that the seat is hers?',
        variants.annAcknowledged,
      ).yes('S2 and S3 are a majority. If you proposed “Bob” now, two people would have the same seat.'),
    ],
  }),
  ask.possibilities('three-designs', 'Three ways to book a seat', {
    question:
      'Three servers each keep a copy of one free seat. One of them has crashed, and stays down. Ann and Bob both try to book the seat.',
    exhibit: exhibit.log('Three designs', [
      'A: two-phase commit on all three servers',
      'B: read two copies; if both say “free”,',
      '   write your name to two copies',
      'C: Paxos, with the servers as acceptors',
    ]),
    section: 'An answer can go out of date',
    hints: ['How many servers must answer? What can change between a read and the write that follows it?'],
    reason:
      'For copies of one value, Paxos needs only a majority. It can’t replace two-phase commit between different databases, where a single no must stop the commit.',
    items: [
      possibility('commit', 'With design A, can a booking succeed?').no(
        'A commit needs a yes vote from every participant, and the crashed server doesn’t vote.',
      ),
      possibility('quorum', 'With design B, can Ann and Bob both be told “booked”?').yes(
        'Both can read “free” before either writes. The majorities overlap, but a read promises nothing.',
      ),
      possibility('paxos', 'With design C, can a booking succeed?').yes(
        'Two copies of the same seat are a majority. Between a hotel and an airline that wouldn’t do: a majority could overrule a no.',
      ),
    ],
  }),
  ask.possibilities('duel', 'Two proposers at once', {
    question:
      'Paxos books a seat. Ann’s server has sent accept #1, but Bob’s prepare #2 has reached every acceptor first. Rejected proposers retry at once.',
    section: 'A promise keeps the answer true',
    hints: ['What do the acceptors do with Ann’s accept? What does her next prepare do to Bob’s accept?'],
    reason:
      'Duelling proposers never choose two values, but can block each other for ever. Random waits or a single leader end the duel.',
    variant: variants.duel,
    pauseBefore: { type: 'delivered', kind: 'accept' },
    items: [
      possibility(
        'adopts',
        'Ann’s server crashes. Must Bob’s server now propose “Ann”?',
        variants.duelWithCrash('ann'),
        [run.returns('bob-books', 'Ann')],
      ).no('No acceptor has accepted “Ann”, so no promise reports it. Bob’s server proposes its own value.'),
      possibility(
        'livelock',
        'Instead, nothing crashes or is lost. Can the seat stay free for ever?',
        variants.duel,
        [run.has({ type: 'persisted', key: 'accepted' }, 0)],
      ).yes('Each new prepare can arrive just before the other proposer’s accept, again and again.'),
      possibility(
        'blocked',
        'Instead, Bob’s server crashes. Do the promises for #2 block Ann for ever?',
        variants.duelWithCrash('bob'),
        [run.endsWith('ann-books', 'open')],
      ).no(
        'Unlike a lock, a promise doesn’t stop a higher ballot. Ann’s server prepares #3, and gets the seat.',
      ),
    ],
  }),
];
