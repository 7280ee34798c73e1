import { answer, ask, exhibit, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [];

const expectWinner = (name: 'Ann' | 'Ben') =>
  ['Oslo', 'Lisbon'].map((city) => variants.expectShownFirst(city, name));

export const quiz = [
  ask.predict('no-sequencer-in-reach', 'A city without the sequencer', variants.lisbonSequencerCutOff, {
    situation:
      'Lisbon, the sequencer, numbers the buzzes. The link is down, and stays down. Ann presses in Oslo, and then Ben in Lisbon. Lost messages are sent again.',
    question: 'What does Oslo’s screen show in the end?',
    pauseBefore: { type: 'invoked', op: 'ann-buzzes' },
    section: 'One counter gives one order',
    hints: ['What does a buzz need before a screen may show it?'],
    reason: 'A replica that can’t reach the sequencer stays late. It doesn’t guess an order.',
    options: [
      option('ann', 'Ann first', [
        run.has({ type: 'persisted', node: 'Oslo', key: 'screen', contains: 'Ann' }),
        run.has({ type: 'persisted', node: 'Oslo', key: 'screen' }, 1),
      ])
        .because(
          'Even Ann’s own buzz needs a number before Oslo may show it, and it can’t reach the sequencer.',
        )
        .rightIf('Oslo is the sequencer', variants.osloSequencerCutOff),
      option('ben', 'Ben first', variants.expectShownFirst('Oslo', 'Ben'))
        .because('Ben gets number 1 in Lisbon, but that message can’t reach Oslo.')
        .rightIf('the link works', variants.lisbonSequencer),
      option('nothing', 'Nothing', run.has({ type: 'persisted', node: 'Oslo', key: 'screen' }, 0)).because(
        'No numbered buzz reaches Oslo, so its screen stays empty.',
      ),
    ],
    twin: {
      difference: 'Oslo is the sequencer, and the link fails later',
      variant: variants.secondNumberLost,
      changes: ['order', 'script'],
      situation:
        'Ben presses in Lisbon while its screen is empty. Oslo, the sequencer, gives Ann number 1 and Ben number 2. After number 1, no message reaches Lisbon.',
      question: 'What does Lisbon’s screen show in the end?',
      options: [
        option('ben-ann', 'Ben, then Ann', variants.expectShownFirst('Lisbon', 'Ben')),
        option('ann-ben', 'Ann, then Ben', variants.expectShownFirst('Lisbon', 'Ann')),
        option('only-ann', 'Only Ann', [
          run.has({ type: 'persisted', node: 'Lisbon', key: 'screen', contains: 'Ann' }),
          run.has({ type: 'persisted', node: 'Lisbon', key: 'screen' }, 1),
        ]),
        option('nothing', 'Nothing', run.has({ type: 'persisted', node: 'Lisbon', key: 'screen' }, 0)),
      ],
      key: 'only-ann',
      because:
        'Lisbon shows the order as far as it knows it. Ben pressed there, but his number never arrives.',
    },
  }),
  ask.transfer('sequence-gap', 'A gap in the sequence numbers', {
    situation:
      'A sequencer gives all changes sequence numbers. This replica has applied changes 1 to 40, and 41 is delayed.',
    question: 'What should it do with 42, so that all replicas go through the same states?',
    exhibit: exhibit.log('replica.log', [
      'applied  39: set limit = 100',
      'applied  40: set owner = "kim"',
      'received 42: set limit = 500',
      'waiting reads: 3',
    ]),
    section: 'A replica may be late, but it must keep the order',
    hints: ['You don’t know what 41 changes. Which states will the other replicas show?'],
    reason: 'With sequential consistency, a replica may be late, but it must keep the order.',
    options: [
      answer('hold', 'Keep it, and apply it only after 41.').right(
        'The replica shows an older state for a while, which is allowed. It then goes through the same states as the others.',
      ),
      answer('arrival', 'Apply it now, and 41 when it arrives.').wrong(
        'Applying 41 after 42 is unsafe: if 41 also sets the limit, this replica ends with a different limit than the others.',
      ),
      answer('skip', 'Apply it now, and ignore 41 as outdated.').wrong(
        'Ignoring 41 is unsafe: it may set another field, and this replica would miss that change forever.',
      ),
      answer('redo', 'Apply it now, and again after 41.').wrong(
        'Applying 42 twice gives the right final state. But until then, readers can see 42 without 41, a state that the sequencer never had.',
      ),
    ],
  }),
  ask.breakingPoint('head-start', 'A head start far from the sequencer', variants.withLisbonDelay, {
    situation:
      'Lisbon is the sequencer. Ann presses in Oslo at 10 ms, and Ben in Lisbon at 108 ms. Oslo shows Ann’s buzz only when its number has come back.',
    question: 'What is the smallest one-way delay at which Ann loses?',
    section: 'One counter gives one order',
    hints: ['Where is the order decided, and at which moment?'],
    reason:
      'The order is fixed when a buzz reaches the sequencer. Ann’s buzz has 108 − 10 = 98 ms to get there. The way back only delays her screen.',
    label: 'One-way delay',
    unit: 'ms',
    from: 10,
    to: 200,
    step: 10,
    key: 100,
    mistakes: { 'waits for the number to come back': 49, 'forgets that Ann presses late': 108 },
    formerlyRight: [90, 110],
    safe: {
      text: 'Ann wins on both screens',
      checks: expectWinner('Ann'),
      because:
        'With that delay, Ann has number 1 before Ben presses. The number needn’t be back in Oslo by then.',
    },
    broken: {
      text: 'Ben wins on both screens',
      checks: expectWinner('Ben'),
      because:
        'A shorter delay is enough: Ben is at the sequencer, so his buzz gets its number without any delay.',
    },
  }),
  ask.possibilities('late-reads', 'Which reads are allowed', {
    question:
      'This store is sequentially consistent: all operations fit one order, which keeps each client’s own order. The limit was 100 at first, and these are all the operations so far. Each case is a separate next read.',
    exhibit: exhibit.log('Completed operations', [
      '10:00:01 Ann writes limit = 500',
      '10:00:02 Ben reads  limit: 500',
    ]),
    section: 'A replica may be late, but it must keep the order',
    hints: [
      'Can you move the read before Ann’s write, without changing the order of that client’s own steps?',
    ],
    reason: 'The order may differ from real time, but it must keep each client’s own steps in order.',
    items: [
      possibility('ben', 'May Ben read 100?').no(
        'Ben has already read 500, so his next read also comes after Ann’s write.',
      ),
      possibility('ann', 'Ann hasn’t read anything yet. May she read 100?').no(
        'Her write is one of her own steps, so her read must come after it.',
      ),
      possibility('cem', 'Ben phones Cem to say that the limit is 500. May Cem then read 100?').yes(
        'The store knows nothing of the call, and one order fits: Cem reads, Ann writes, Ben reads. Linearizability would forbid this.',
      ),
    ],
  }),
  ask.possibilities('one-replica-each', 'One replica for each user', {
    replaces: ['random-replica'],
    question:
      'Each replica applies the primary’s changes in the primary’s order, with its own lag. Comments are only added, and each page load is one read.',
    exhibit: exhibit.config('database.yaml', [
      'writes: primary',
      'reads:',
      '  from: [replica1, replica2]',
      '  choose: always the same per user',
      'replication: asynchronous',
    ]),
    section: 'Each user must move forward in the order',
    hints: ['Each replica holds an earlier state of the primary. Can that state be too old? Can it go back?'],
    reason: 'Staying on one replica gives you monotonic reads, but it doesn’t let you read your writes.',
    items: [
      possibility('own-missing', 'Can a user’s own saved comment be missing?').yes(
        'The comment went to the primary, and the user’s replica may not have it yet.',
      ),
      possibility('vanishes', 'Can a page show a comment, and lack it after a reload?').no(
        'Both reads go to the same replica, which never returns to an older state.',
      ),
      possibility('gap', 'Can a page show a comment, but lack one that was saved before it?').no(
        'A gap can’t occur, because a replica applies changes in order. If it has the later comment, it has the earlier one.',
      ),
    ],
  }),
  ask.possibilities('two-variables', 'Two variables, one order', {
    question:
      'x and y start as 0. `W(x)1` writes 1 to x, and `R(y)0` reads 0 from y. Each line shows one client’s operations in order.',
    section: 'A replica may be late, but it must keep the order',
    hints: [
      'A read of 0 must come before the write of that variable. Follow these rules and each client’s order: do they form a circle?',
    ],
    reason:
      'One order must explain all variables together. It isn’t enough that each variable has an order of its own.',
    exhibit: exhibit.log('Three separate runs', [
      '# Run A',
      'Ann: W(x)1 R(y)0',
      'Ben: W(y)1 R(x)0',
      '# Run B',
      'Ann: W(x)1 W(y)1',
      'Ben: R(y)1 R(x)0',
      '# Run C',
      'Ann: W(x)1 R(y)0',
      'Ben: R(x)0 W(y)1 R(x)1',
    ]),
    items: [
      possibility('a', 'Is run A sequentially consistent?').no(
        'In any order, one of the two reads comes last, after both writes. That read must return 1.',
      ),
      possibility('b', 'Is run B sequentially consistent?').no(
        'Ben has seen y = 1, and Ann wrote x before y. So his later read of x must return 1.',
      ),
      possibility('c', 'Is run C sequentially consistent?').yes(
        'This order works: Ben’s first read, both of Ann’s operations, and then the rest of Ben’s.',
      ),
    ],
  }),
];
