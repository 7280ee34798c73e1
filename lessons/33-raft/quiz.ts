import { ask, option, run } from '#/author';
import * as world from './worlds';

export const bet = ask.predict('bet', 'The leader answers and crashes', world.threeHaveIt, {
  question:
    'S1 leads. Three servers store Alice’s “red”: S1, S2 and S3. S1 answers her and crashes. S4, which missed “red”, is the first to ask for votes. Later Bob reads the value, which was 0 before. What does he get?',
  hints: [
    'S4 needs votes from three of the five servers. Who could give them?',
    'Each server compares the candidate’s log with its own before it votes.',
    'S4 can count on itself and on S5. S2 and S3 have “red”, and S4 doesn’t.',
  ],
  reason:
    'Any two majorities share a server. That server has the committed entry, and refuses a candidate that lacks it.',
  options: [
    option('nothing', 'He reads 0. S4 asks first, so it becomes the leader.', [run.answers('bob-reads', 0)])
      .because('Asking first isn’t enough. S2 and S3 have “red” in their logs and refuse to vote for S4.')
      .rightIf('servers vote without comparing logs', world.anyLogWins),
    option('red', '“red”. A server that has it becomes the leader.', [
      run.answers('bob-reads', 'red'),
      run.has({ type: 'persisted', node: 'S4', key: 'led' }, 0),
    ]).because('S4 gets only two votes. S3 asks next, has “red”, and is elected.'),
    option('silence', 'No answer. Only S1 knew that “red” was committed.', [run.ends('bob-reads', 'unknown')])
      .because(
        'The others don’t need S1. “red” is in the logs of S2 and S3, and four servers are still up.',
        'M17',
      )
      .rightIf('S2 and S3 crash as well', world.threeDown),
  ],
});

export default [
  ask.order('one-write', 'The steps of one write', world.calm, {
    question:
      'Nothing fails, and S1 leads. Alice writes “red”. Put these events in an order that can happen.',
    hints: [
      'When may S1 answer Alice?',
      'S1 answers once a majority has stored “red”. How do the others learn that it is committed?',
      'S1 stores “red”, S2 stores it, S1 hears of that and answers. S2 learns the rest from the next message.',
    ],
    events: [
      {
        id: 'stores',
        text: 'S1 writes “red” to its log.',
        when: { type: 'persisted', node: 'S1', key: 'log', nth: 2 },
      },
      {
        id: 'follows',
        text: 'S2 writes “red” to its log.',
        when: { type: 'persisted', node: 'S2', key: 'log', nth: 2 },
      },
      {
        id: 'acknowledged',
        text: 'S1 hears that S2 has stored it.',
        when: { type: 'delivered', from: 'S2', to: 'S1', kind: 'Appended', message: 6 },
      },
      { id: 'answered', text: 'Alice gets her answer.', when: { type: 'completed', op: 'alice-writes-red' } },
      {
        id: 'heard',
        text: 'S2 hears that “red” is committed.',
        when: { type: 'delivered', from: 'S1', to: 'S2', kind: 'AppendEntries', message: 7 },
      },
    ],
    reason:
      'An entry is committed when its leader has stored it on a majority. Alice may know that before most of the servers do.',
  }),
  ask.predict('three-down', 'Three of five servers crash', world.threeDown, {
    question:
      'Three servers have “red”: S1, S2 and S3. Alice has her answer. Then all three crash. S4 and S5 are still up. What does Bob get when he reads?',
    hints: [
      'Which server could answer him?',
      'Only a leader answers, and a leader needs a majority of all five servers.',
      'S4 and S5 can vote for each other. That makes two votes of five.',
    ],
    reason: 'Without a majority, Raft gives no answer. It never gives a wrong one instead.',
    options: [
      option('old', 'He reads 0. S4 and S5 agree with each other.', [run.answers('bob-reads', 0)])
        .because('Crashed servers still count. S4 can get two votes of five, so it never leads.')
        .rightIf('only S1 crashes, and S2 never got “red”', world.twoHaveIt),
      option('none', 'No answer.', [run.ends('bob-reads', 'unknown')]).because(
        'S4 and S5 can’t elect a leader, so nobody answers Bob.',
      ),
      option('red', '“red”. It was committed.', [run.answers('bob-reads', 'red')])
        .because('“red” is safe on three disks, but no running server has it.', 'M20')
        .rightIf('S2 and S3 stay up', world.threeHaveIt),
    ],
  }),
  ask.fillLog(
    'figure-7',
    'Logs after an election',
    {},
    {
      stage: 'raft-figure-7',
      question:
        'Seven servers with different logs. The one called leader has just been elected in term 8 and sends its first entry. What is in the logs of d and f when d has stored that entry?',
      hints: [
        'The message names the entry before the new one: entry 10, of term 6. Who has that entry?',
        'A follower that has it stores the new entry after it, and deletes whatever stood there.',
        'd has entry 10 of term 6, so its two entries of term 7 go. f has an entry of term 3 there, and refuses.',
      ],
      shown: { type: 'persisted', node: 'leader', key: 'led' },
      at: { type: 'persisted', node: 'd', key: 'log', nth: 2 },
      when: 'd has the first entry of term 8',
      nodes: ['d', 'f'],
      entries: 12,
      worked: {
        d: { terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8] },
        f: { terms: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3] },
      },
      decoys: [
        {
          rows: { d: { terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7] } },
          because:
            'd has more entries than the leader, but it must follow the leader’s log. Its entries of term 7 go.',
          elsewhere: { none: 'a follower always takes over the leader’s log.' },
        },
        {
          rows: { f: { terms: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 8] } },
          because: 'f would have the new entry after a different one. That is why f refuses.',
          elsewhere: { none: 'a follower stores an entry only after the same one as the leader.' },
        },
        {
          rows: { f: { terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8] } },
          because:
            'f will have that log soon. First the leader has to find the place where the two logs differ.',
          elsewhere: { none: 'the leader learns what f lacks only from f’s refusals.' },
        },
      ],
      reason: 'A follower stores an entry only if the entry before it is the same as the leader’s.',
    },
  ),
];
