import { answer, ask, claim, exhibit, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

/** Checks that exactly these servers are declared dead. */
const expectDeclaredDead = (...servers: readonly string[]) => [
  run.counts('servers', servers.length),
  ...servers.map((server) => run.has({ type: 'persisted', key: 'verdicts', contains: server })),
];

export const claims = [
  claim.run(
    'longer-pause',
    { knobs: { limit: 10, frozen: 6 } },
    {
      text: 'A pause of 6 s outlasts even a limit of 10 missed answers.',
      checks: [run.counts('falseAlarms', 1)],
    },
  ),
];

export const quiz = [
  ask.predict('bet', 'A crash that doesn’t last', variants.quickRestart, {
    situation:
      'The monitor asks every 0.5 s, and declares a server dead after 4 missed answers in a row. Server A crashes, and is back in 1 s. B pauses for 4 s. C is cut off for 1 s.',
    question: 'Which are ever declared dead?',
    pauseBefore: { type: 'crashed' },
    section: 'Tune the monitor',
    hints: [
      'What does the monitor get from each of them?',
      'It asks every half second, and declares a server dead at the 4th missed answer in a row.',
      'How many answers does a server miss in 1 s?',
    ],
    reason:
      'The monitor measures only how long a silence lasts. It can miss a real crash, and report a false one.',
    options: [
      option('only-a', 'Only A', expectDeclaredDead('A'))
        .because('Only A crashed, but the monitor can’t see that. Server A is back after 2 missed answers.')
        .rightIf('A stays down, and B pauses for only 1 s', { knobs: { unplugged: 1, frozen: 1 } }, [
          'down',
          'frozen',
        ]),
      option('only-b', 'Only B', expectDeclaredDead('B')).because(
        'Only B is silent for 4 answers in a row. The monitor never reports the real crash.',
      ),
      option('a-and-b', 'Servers A and B', expectDeclaredDead('A', 'B'))
        .because('Server A misses only 2 answers. To the monitor, that crash looks like C’s short silence.')
        .rightIf('A needs 4 s to restart', variants.slowRestart),
      option('all', 'All three', expectDeclaredDead('A', 'B', 'C'))
        .because('All three go silent, but A and C answer again before the 4th missed answer.')
        .rightIf('each fault lasts at least 4 s', variants.threeFaults, ['down', 'unplugged']),
    ],
    twin: {
      difference: 'A needs 3 s to restart, and the limit is 10 missed answers',
      variant: { knobs: { down: 3, unplugged: 1, limit: 10 } },
      changes: ['down', 'limit'],
      situation:
        'The monitor asks every 0.5 s, and declares a server dead after 10 missed answers in a row. Server A crashes, and is back in 3 s. B pauses for 4 s. C is cut off for 1 s.',
      question: 'Which are ever declared dead?',
      options: [
        option('none', 'None of them', expectDeclaredDead()),
        option('only-a', 'Only A', expectDeclaredDead('A')),
        option('a-and-b', 'Servers A and B', expectDeclaredDead('A', 'B')),
        option('all', 'All three', expectDeclaredDead('A', 'B', 'C')),
      ],
      key: 'none',
      because:
        'Ten missed answers take about 5 s, and every server is back before that, even the one that crashed.',
    },
  }),
  ask.transfer('shared-health-check', 'Reviewing a health check', {
    situation:
      'Twenty servers share one database. A monitor calls this handler every 5 s, and restarts a server after three errors in a row. Queries fail for 30 s during a database failover.',
    question: 'What happens?',
    exhibit: exhibit.code('health.ts', [
      "app.get('/health', async (req, res) => {",
      '  try {',
      "    await db.query('SELECT 1');",
      '    res.sendStatus(200);',
      '  } catch {',
      '    res.sendStatus(500);',
      '  }',
      '});',
    ]),
    section: 'Act on a verdict that may be wrong',
    hints: ['How many of the twenty checks fail, and can a restart repair the cause?'],
    reason:
      'If a health check depends on something shared, one fault makes every server look dead. Don’t restart servers because of such a check.',
    options: [
      answer('all', 'It restarts all twenty servers.').right(
        'Every server fails about six checks in a row. The restarts don’t repair the database, and they also stop requests that didn’t need it.',
      ),
      answer('none', 'It restarts none, as they still reply.').wrong(
        'The servers do reply, but with an error, and the monitor counts errors. It can’t see that the fault is elsewhere.',
      ),
      answer('busy', 'It restarts the servers with open queries.').wrong(
        'The monitor doesn’t see the customers’ queries. It sees only what this handler returns.',
      ),
      answer('one', 'It restarts one server, then waits.').wrong(
        'That would be a useful protection, but this monitor judges each server separately.',
      ),
    ],
  }),
  ask.breakingPoint('slow-answers', 'A slow link to a healthy server', variants.withDelayToB, {
    situation:
      'The monitor asks every 0.7 s, and an answer counts only if it arrives before the next question is sent. After 4 misses in a row, a server is declared dead. Nothing crashes or gets lost.',
    question: 'What is the smallest one-way delay at which server B is declared dead?',
    replaces: ['failure-class'],
    section: 'Silence doesn’t say why',
    hints: ['If one answer is too late on this link, what happens to the next one?'],
    reason:
      'Above 350 ms each way, every answer comes too late. Allowing more misses helps against a short pause, but not against a lasting delay.',
    label: 'One-way delay to B',
    unit: 'ms',
    from: 100,
    to: 2000,
    step: 100,
    key: 400,
    mistakes: { 'forgets the way back': 700, 'adds up the misses': 1400 },
    formerlyRight: [300, 500],
    safe: {
      text: 'No false alarm',
      checks: [...expectDeclaredDead()],
      because: 'With that delay, each answer is back before the next question is sent.',
    },
    broken: {
      text: 'Server B is declared dead',
      checks: [...expectDeclaredDead('B')],
      because:
        'Less is enough. An answer that is only a little late is a miss too, and every answer has the same delay.',
    },
  }),
  ask.transfer('silent-worker', 'Reading a monitor’s log', {
    situation:
      'You are on call, and this log is all you know. The export must never run twice at the same time.',
    question: 'What should you do before you start it on another machine?',
    exhibit: exhibit.log('monitor.log', [
      '02:10:00 worker-3 started export',
      '02:10:05 worker-3 heartbeat ok',
      '02:10:10 worker-3 heartbeat timeout',
      '02:10:15 worker-3 heartbeat timeout',
      '02:10:20 worker-3 heartbeat timeout',
      '02:10:20 worker-3 marked DEAD',
      '02:11:00 worker-3 ssh: timed out',
    ]),
    section: 'A “dead” server can come back',
    hints: ['Which of these lines would look different if worker-3 were paused or cut off?'],
    reason:
      '“Dead” is a decision, not a fact. Before you replace a server, make sure that it can do no harm if it returns.',
    options: [
      answer('nothing', 'Nothing: two separate checks have failed.').wrong(
        'The heartbeat and SSH both go silent if the machine is paused or cut off. The export may still be running.',
      ),
      answer('wait', 'Wait for ten more missed heartbeats.').wrong(
        'Waiting longer makes a false alarm less likely. But a pause or a partition can outlast any limit.',
      ),
      answer('power-off', 'Have worker-3 powered off, and confirm it.').right(
        'Silence can’t prove that the export has stopped. A confirmed power-off does.',
      ),
      answer('deregister', 'Remove worker-3 from the list of active workers.').wrong(
        'Removing worker-3 from the list keeps new work from it. That doesn’t stop the export that worker-3 has already started.',
      ),
    ],
  }),
  ask.predict('worst-case', 'The slowest detection', variants.crashedAt(701), {
    situation:
      'The monitor asks every 0.5 s, and waits 0.4 s for each answer. Messages take 0.1 s each way. B crashes just after sending an answer.',
    question: 'How long after the crash has the monitor missed 4 answers?',
    pauseBefore: { type: 'crashed' },
    section: 'Tune the monitor',
    hints: [
      'When was the last answered question sent? When is the fourth one after it sent, and when does it time out?',
    ],
    reason:
      'The worst case is a crash just after an answer. Add 4 intervals and the timeout, and subtract one delay: 2 + 0.4 − 0.1 = 2.3 s.',
    isScale: true,
    options: [
      option('best', '1.8 s', run.counts('secondsSinceCrash', 1.8))
        .because(
          'That is the best case. Here B has just answered, so its first miss comes one interval later.',
        )
        .rightIf('B crashes just before it answers', variants.crashedAt(699)),
      option('intervals', '2.0 s', run.counts('secondsSinceCrash', 2))
        .because('By then the fourth question has been sent, but the monitor still waits for its answer.')
        .rightIf('B crashes 0.3 s after its answer', variants.crashedAt(1000)),
      option('worst', '2.3 s', run.counts('secondsSinceCrash', 2.3)).because(
        'The four questions leave 0.4, 0.9, 1.4 and 1.9 s after the crash. The last one times out 0.4 s later.',
      ),
      option('sum', '3.6 s', run.counts('secondsSinceCrash', 3.6))
        .because('The monitor waits for an answer during the interval, and not after it.')
        .neverRight('A timeout doesn’t delay the next question.'),
    ],
  }),
  ask.possibilities('timing-models', 'Synchronous or asynchronous', {
    question:
      'In a synchronous system, delays and pauses have known limits. In an asynchronous one, they have no limits. The monitor asks every 0.5 s. Only a crash can lose a message.',
    section: 'Tune the monitor',
    hints: ['How long can a running server be silent? How long is a crashed one silent?'],
    reason:
      'A timeout finds every permanent crash in both models. It avoids all false alarms only if delays and pauses have known limits.',
    variant: variants.pausedFor(1, 4),
    pauseBefore: { type: 'paused' },
    items: [
      possibility(
        'complete',
        'Asynchronous: does a timeout find every permanent crash in the end?',
        variants.crashed,
        [run.has({ type: 'persisted', key: 'verdicts', contains: 'B' })],
      ).yes(
        'A crashed server stays silent for longer than any timeout. This property is called completeness.',
      ),
      possibility(
        'bounded',
        'Synchronous: can a long enough timeout prevent all false alarms?',
        variants.pausedFor(1, 4),
        [run.counts('falseAlarms', 0)],
      ).yes(
        'Wait longer than the longest round trip and pause. Here a pause lasts at most 1 s, so 4 missed answers prove a crash.',
      ),
      possibility(
        'unbounded',
        'Asynchronous: can a long enough timeout prevent all false alarms?',
        variants.pausedFor(8, 10),
        [run.counts('falseAlarms', 0)],
      ).no('Whatever you choose, a pause can be longer. Here B misses 10 answers, and is still alive.'),
    ],
  }),
];

export const finalQuestion = ask.transfer('shared-disk', 'Moving a disk to a standby', {
  situation: 'Two servers that write to this disk at the same time would corrupt it.',
  question: 'Which step, added before step 2, makes the plan safe?',
  exhibit: exhibit.proposal('Runbook: the file server is silent', [
    '1. Wait until the file server has missed its heartbeats for 60 s.',
    '2. Let the standby server write to the same network disk.',
  ]),
  section: 'A “dead” server can come back',
  hints: [
    'Suppose that the old server is only paused, and continues after step 2. What stops its next write?',
  ],
  reason:
    'Silence can’t prove that a server has stopped. Before you replace it, make sure that it can do no harm if it returns.',
  options: [
    answer('ask', 'Send the old server a command to shut down.').wrong(
      'A paused or cut-off server may get that command late or never, and can write until then.',
    ),
    answer('confirm', 'Have a second monitor confirm that the old server is silent.').wrong(
      'A paused server is silent for every monitor, and then continues.',
    ),
    answer('revoke', 'Have the disk confirm that it refuses the old server.').right(
      'The old server may still be running, but it can no longer write. You don’t need to know whether it is dead.',
    ),
    answer('dns', 'Point the file server’s DNS name at the standby.').wrong(
      'That sends new clients to the standby. The old server can still finish the writes that it has begun.',
    ),
  ],
});
