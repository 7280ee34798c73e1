import { claim } from '#/author';
import * as world from './worlds';

const isSafe = [
  { property: 'election safety', holds: true },
  { property: 'log matching', holds: true },
  { property: 'leader completeness', holds: true },
  { property: 'state-machine safety', holds: true },
  { property: 'linearizable', holds: true },
] as const;

export default [
  claim.run('kept-by-voters', world.threeHaveIt, {
    text: 'S4 lacks “red” and isn’t elected. S3 has “red” and is.',
    checks: [
      { operation: 'alice-writes-red', ended: 'ok' },
      {
        earlier: { type: 'sent', from: 'S4', kind: 'RequestVote' },
        later: { type: 'sent', from: 'S3', kind: 'RequestVote' },
      },
      { count: { type: 'persisted', node: 'S4', key: 'led' }, is: 0 },
      { operation: 'bob-reads', saw: 'red' },
      ...isSafe,
    ],
  }),
  claim.run('any-log', world.anyLogWins, {
    text: 'If servers vote without comparing logs, S4 is elected and “red” is lost, although Alice had her answer.',
    checks: [
      { operation: 'alice-writes-red', ended: 'ok' },
      { count: { type: 'persisted', node: 'S4', key: 'led' }, is: 1 },
      { operation: 'bob-reads', saw: 0 },
      { property: 'leader completeness', holds: false },
    ],
  }),
  claim.run('two-are-too-few', world.twoHaveIt, {
    text: 'With “red” on two servers only, S4 is elected and “red” is lost. Alice never had an answer.',
    checks: [
      { operation: 'alice-writes-red', ended: 'unknown' },
      { count: { type: 'persisted', node: 'S4', key: 'led' }, is: 1 },
      { operation: 'bob-reads', saw: 0 },
      ...isSafe,
    ],
  }),
  claim.run(
    'same-timeouts',
    { knobs: { 'election-min': 300 } },
    {
      text: 'If all five servers have the same election timeout, none of them is ever elected.',
      checks: [{ count: { type: 'persisted', key: 'led' }, is: 0 }],
    },
  ),
  claim.run(
    'seven-votes',
    {},
    {
      stage: 'raft-figure-7',
      text: 'The new leader makes all six followers’ logs equal to its own.',
      checks: [
        { count: { type: 'persisted', key: 'led' }, is: 1 },
        ...['leader', 'a', 'b', 'c', 'd', 'e', 'f'].map((node) => ({ node, list: 'log', length: 11 })),
        ...isSafe.slice(0, 4),
      ],
    },
  ),
];
