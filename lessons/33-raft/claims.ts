import { claim, run } from '#/author';
import * as world from './worlds';

const isSafe = [
  run.keeps('election safety'),
  run.keeps('log matching'),
  run.keeps('leader completeness'),
  run.keeps('state-machine safety'),
  run.keeps('linearizable'),
] as const;

export default [
  claim.run('kept-by-voters', world.threeHaveIt, {
    text: 'S4 lacks “red” and isn’t elected. S3 has “red” and is.',
    checks: [
      run.ends('alice-writes-red', 'ok'),
      {
        earlier: { type: 'sent', from: 'S4', kind: 'RequestVote' },
        later: { type: 'sent', from: 'S3', kind: 'RequestVote' },
      },
      run.has({ type: 'persisted', node: 'S4', key: 'led' }, 0),
      run.answers('bob-reads', 'red'),
      ...isSafe,
    ],
  }),
  claim.run('any-log', world.anyLogWins, {
    text: 'If servers vote without comparing logs, S4 is elected and “red” is lost, although Alice had her answer.',
    checks: [
      run.ends('alice-writes-red', 'ok'),
      run.has({ type: 'persisted', node: 'S4', key: 'led' }, 1),
      run.answers('bob-reads', 0),
      run.breaks('leader completeness'),
    ],
  }),
  claim.run('two-are-too-few', world.twoHaveIt, {
    text: 'With “red” on two servers only, S4 is elected and “red” is lost. Alice never had an answer.',
    checks: [
      run.ends('alice-writes-red', 'unknown'),
      run.has({ type: 'persisted', node: 'S4', key: 'led' }, 1),
      run.answers('bob-reads', 0),
      ...isSafe,
    ],
  }),
  claim.run(
    'same-timeouts',
    { knobs: { 'election-min': 300 } },
    {
      text: 'If all five servers have the same election timeout, none of them is ever elected.',
      checks: [run.has({ type: 'persisted', key: 'led' }, 0)],
    },
  ),
  claim.run(
    'seven-votes',
    {},
    {
      stage: 'raft-figure-7',
      text: 'The new leader makes all six followers’ logs equal to its own.',
      checks: [
        run.has({ type: 'persisted', key: 'led' }, 1),
        ...['leader', 'a', 'b', 'c', 'd', 'e', 'f'].map((node) => ({ node, list: 'log', length: 11 })),
        ...isSafe.slice(0, 4),
      ],
    },
  ),
];
