import { ask, option, run } from '#/author';
import * as world from './worlds';

const [old, orders, alone] = world.PROMISES;

export const bet = ask.predict('bet', 'From one order to causes first', world.causesFirst, {
  question:
    'You go one step down, from “One order” to “Causes first”. Which surprise can happen now that couldn’t happen before?',
  hints: [
    'Who decides now which message comes first?',
    'Nobody gives out numbers any more. But an answer still waits for its question.',
    '“Pizza?” and “Sushi?” are no answers to each other.',
  ],
  reason: '“Causes first” orders only messages that depend on each other.',
  options: [
    option('alone', 'Somebody sees “OK.” without the message that it answers.', [run.breaks(alone)])
      .because('That is the one surprise that this promise rules out.', 'M44')
      .rightIf('the servers promise nothing', world.none),
    option('old', 'None. Somebody may see an old chat, but that was possible before.', [
      run.breaks(old),
      run.keeps(orders),
    ])
      .because('Ann’s and Bob’s servers don’t agree on which idea came first.', 'M41')
      .rightIf('one server still gives out the order', world.oneOrder),
    option('orders', 'Two people see the messages in different orders.', [
      run.breaks(orders),
      run.keeps(alone),
    ]).because('Ann sees “Pizza?” first, and Bob sees “Sushi?” first.'),
  ],
});

export default [
  ask.strongestModel('old-note', 'A note that is still empty', {
    question:
      'Ann, Bob and Cem also share a note with one line of text. Ann writes “Pizza?”, and Bob reads it. Then Cem reads the note, and it is still empty. What is the strongest promise that this run keeps?',
    hints: [
      'Had Ann’s write ended when Cem looked?',
      'It had, so he should see it if there were one copy.',
      'Is there one order that explains all answers, if times don’t matter?',
    ],
    subject: world.oldNote,
    expects: 'sequential',
    reason: 'An old answer breaks linearizability, and nothing else.',
    options: [
      { model: 'linearizable', because: 'Ann’s write had ended before Cem looked.', misconception: 'M24' },
      { model: 'sequential', because: 'One order fits: Cem reads, Ann writes, Bob reads.' },
      { model: 'causal', because: 'That is true, but the run keeps a stronger promise, too.' },
    ],
  }),
  ask.strongestModel('answer-first', 'An answer before its question', {
    question:
      'The next day, Ann writes “Pizza?” on the note. Bob reads it, and replaces it with “OK.” Cem reads “OK.”, and a little later he reads “Pizza?”. What is the strongest promise that this run keeps?',
    hints: [
      'What had Bob read before he wrote?',
      'So “Pizza?” comes before “OK.”, for everybody.',
      'Cem sees them the other way round.',
    ],
    subject: world.answerFirst,
    expects: 'none',
    reason: 'If an effect comes before its cause, not even causal consistency holds.',
    options: [
      { model: 'linearizable', because: 'With one copy, nobody reads an old note after a new one.' },
      {
        model: 'sequential',
        because: 'Bob needs “Pizza?” before “OK.”, and Cem needs “OK.” before “Pizza?”.',
      },
      {
        model: 'causal',
        because: 'Bob had read “Pizza?” before he wrote “OK.” So everybody must see them in this order.',
        misconception: 'M41',
      },
    ],
  }),
  ask.tune('weakest', 'A promise for your chat', world.none, {
    question:
      'You build a chat. Nobody may see an answer without its question. And nobody may wait, neither to write nor to look at the chat. Which promise do you choose?',
    hints: [
      'With which promises does nobody need an answer from another server?',
      'With “Causes first” and with “None”. Which of them keeps answers after their questions?',
      'Choose “Causes first”.',
    ],
    knobs: ['promise'],
    must: {
      'no answer comes alone': run.keeps(alone),
      'nobody waits to look': run.counts('waited', 0),
      'nobody waits to write': run.counts('wrote', 0),
    },
    solution: { promise: 'causes first' },
    decoys: [
      { knobs: { promise: 'one copy' }, because: 'Cem waits for 180 ms to see the chat.' },
      {
        knobs: { promise: 'by the first' },
        because: 'Everybody can look at once, but Ann waits for 60 ms when she writes.',
      },
    ],
    reason: '“Causes first” is about the strongest promise for which nobody has to wait.',
  }),
];
