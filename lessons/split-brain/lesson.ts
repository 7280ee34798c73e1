import { answer, ask, claim, defineStory, exhibit, ms, option, run, step } from '#/course/author';
import frozenLease from '#/protocols/lease/scenarios/frozen-lease';
import * as variants from './scenario';

/** A is cut off, B takes over, and both give the table away. */
export const story = defineStory(variants.splitBrain, [
  step(
    'A is the leader',
    { type: 'sent', to: 'B', kind: 'heartbeat', nth: 2 },
    { afterUs: 170 * ms },
  ).caption(
    'Only the leader, A, may book the last table. Each of its heartbeats refills the rings of B and C.',
  ),
  step('The network splits', { type: 'dropped', from: 'A', to: 'B', nth: 2 }, { afterUs: 60 * ms }).caption(
    'A partition cuts A off. A is still running, but its heartbeats are lost, and B’s ring is running out.',
  ),
  step(
    'B takes over',
    { type: 'persisted', node: 'B', key: 'leads' },
    { afterUs: 120 * ms, asks: 'Nora asks A, then Bob asks B. Who gets the table?' },
  ).caption('To B, silence looks like a crash, so it takes over. A can’t hear of that.'),
  step('A books for Nora', { type: 'completed', op: 'nora-books' }, { pointsAt: ['A', 'nora'] }).caption(
    'As far as A knows, it is the leader, and the table was free. Nora gets it.',
  ),
  step('B books for Bob', { type: 'completed', op: 'bob-books' }, { answers: true }).caption(
    'B is a leader too, and its copy still said “free”. Bob gets the same table, and no server has seen an error.',
  ),
  step('One leader again, too late', { type: 'persisted', node: 'A', key: 'leads', nth: 2 }).caption(
    'The network is back, and A steps down. But two guests have been promised one table, and no merge can fix that.',
  ),
]);

export const tasks = [
  {},
  { knobs: { majority: true } },
  { knobs: { majority: true }, commands: [{ verb: 'crash', nodes: ['C'] }] },
];

/** Two servers share one storage, and the holder of the lease freezes. */
export const extraScenarios = [frozenLease];

export const claims = [
  claim.run('slow-takeover', variants.slowTakeover, {
    text: 'If B waits longer than the partition lasts, the table is booked once, but Bob gets no answer.',
    checks: [run.counts('bookings', 1), run.endsWith('bob-books', 'unknown')],
  }),
];

const onlyNora = [run.counts('bookings', 1), run.endsWith('nora-books', 'ok')];
const onlyBob = [run.counts('bookings', 1), run.endsWith('bob-books', 'ok')];
const both = run.counts('bookings', 2);

export const prediction = ask.predict('two-sides', 'A guest on each side', variants.splitBrain, {
  question:
    'A partition has cut off the leader, A, and B has taken over. Nora asks A for the last table, and then Bob asks B. Who gets it?',
  section: 'A partition can give you two leaders',
  hints: ['What does A know about B’s takeover?', 'What does B know about Nora’s booking?'],
  reason: 'A takeover doesn’t stop the old leader. Unless a rule prevents it, each side goes on alone.',
  options: [
    option('nora', 'Only Nora', onlyNora)
      .because('Nora’s booking can’t cross the partition, so B’s copy still shows a free table.')
      .rightIf('there is no partition', variants.noPartition),
    option('bob', 'Only Bob', onlyBob)
      .because('Nothing has told A that it was replaced, so it books as usual.', 'never-two-leaders')
      .rightIf('a booking needs a majority of the servers', variants.majority),
    option('both', 'Both of them', both).because(
      'Each side has a leader, and a copy in which the table is free.',
    ),
  ],
});

export const quiz = [
  ask.predict('follower-cut-off', 'A follower is cut off', variants.followerCutOffWithMajority, {
    question:
      'Takeovers and bookings need a majority. This time the partition cuts off B, together with Bob. A and C stay connected. Nora asks A, and Bob asks B. Who gets the table?',
    section: 'Only one side can have a majority',
    hints: ['Count the servers on each side.'],
    reason: 'The side with the majority goes on, whether or not it has the old leader.',
    options: [
      option('nora', 'Only Nora', onlyNora).because(
        'A and C are two of three. B gets no vote, so it never leads.',
      ),
      option('bob', 'Only Bob', onlyBob)
        .because('B tries to take over, but it is alone.')
        .rightIf('A is cut off instead of B', variants.majority),
      option('both', 'Both of them', both)
        .because('Two bookings would take two majorities, and three servers have only one.')
        .rightIf('no majority is required', variants.followerCutOff),
    ],
  }),
  ask.predict('crash-and-partition', 'A crash and a partition', variants.majorityAndCrash, {
    question:
      'Takeovers and bookings need a majority. C has crashed, and then a partition separates A from B. Nora asks A, and Bob asks B. How many of them get a confirmation?',
    section: 'Only one side can have a majority',
    hints: ['Does a crashed server still count as one of the three?'],
    reason: 'At most one side has a majority. It may be that none has, and then the service stops.',
    isScale: true,
    options: [
      option('none', 'None', run.counts('bookings', 0)).because(
        'A and B are each one of three, so neither may book.',
      ),
      option('one', 'One', run.counts('bookings', 1))
        .because(
          'Neither side confirms a booking. A leader that is alone may not book, and a follower that is alone may not lead.',
        )
        .rightIf('C stays up', variants.majority),
      option('two', 'Two', both)
        .because('A majority is counted among all servers, not among those that answer.')
        .rightIf('no majority is required', variants.splitBrain),
    ],
  }),
  ask.transfer('lease-check', 'Reviewing a job with a lease', {
    question:
      'Several servers run this job. The file store accepts every write. Now and then, an old report overwrites a newer one. Which change rules that out?',
    exhibit: exhibit.code('report-job.ts', [
      "const lease = await locks.acquire('report', {",
      '  seconds: 30,',
      '});',
      'const report = await buildReport();',
      'if (await lease.isStillHeld()) {',
      "  await files.put('report.csv', report);",
      '}',
      'await lease.release();',
    ]),
    section: 'A leader can freeze after its last check',
    hints: ['Suppose the server freezes between lines 5 and 6.'],
    reason:
      'There is always a gap between a check at the client and the write. Only the storage can check at the moment of the write.',
    options: [
      answer('renew', 'Renew the lease from a background thread.').wrong(
        'A pause of the whole process stops the renewing thread too. The lease ends, and the write still follows.',
      ),
      answer('margin', 'Write only if 10 s of the lease are left.').wrong(
        'A margin isn’t enough: the server can freeze for more than 10 s after the check, or the network can delay the write.',
      ),
      answer('recheck', 'Check the lease again after the write.').wrong(
        'A check after the write may notice the problem, but the newer report is already overwritten.',
      ),
      answer('fence', 'Make the store reject older fencing tokens.').right(
        'Each write carries its lease’s fencing token. Once the store has accepted a newer report, it refuses the old one.',
      ),
    ],
  }),
  ask.transfer('token-source', 'Where fencing tokens come from', {
    question:
      'The storage remembers the highest token that it has seen, and refuses lower ones. Which of these sources guarantee that a replaced leader is refused once the new leader has written?',
    exhibit: exhibit.proposal('Design note: fencing tokens', [
      'Each new leader gets a token when it acquires the lease, and sends that token with every request.',
      'Open question: where should the token come from? Leaders run on different machines, and any machine can restart.',
    ]),
    section: 'Let the storage refuse old leaders',
    hints: ['Each new token must be higher than every earlier token, also after a restart.'],
    reason: 'A fencing token must grow with every new lease. Being unique isn’t enough.',
    isMultiple: true,
    options: [
      answer('counter', 'A durable counter in the lock service').right(
        'The lock service raises the counter with every lease, so a later leader has a higher token.',
      ),
      answer('clock', 'The time on the new leader’s clock').wrong(
        'If the old leader’s clock is fast, its token can be the higher one. Then the storage refuses the new leader instead.',
      ),
      answer('uuid', 'A random UUID from the lock service').wrong(
        'A random UUID is unique, but the storage can’t tell which of two UUIDs is newer.',
      ),
      answer('memory', 'A counter in the lock service’s memory').wrong(
        'After a restart, a counter in memory begins again. A frozen leader then holds a higher token than its successor.',
      ),
    ],
  }),
];
