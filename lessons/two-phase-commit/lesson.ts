import { answer, ask, exhibit, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [];

const expectStatuses = (hotel: string, airline: string) => [run.hasFacts({ statuses: { hotel, airline } })];

const seatUnlocked = { type: 'persisted', node: 'airline', key: 'status', nth: 2 } as const;
const siteRestarted = { type: 'restarted', node: 'site' } as const;

export const quiz = [
  ask.predict('lost-vote', 'A lost vote', variants.voteLost, {
    situation:
      'Participants never give up, and nothing crashes. Both vote yes, but the hotel’s vote is lost and isn’t sent again. The site’s timeout for votes is 1 s.',
    question: 'How does the transaction end?',
    pauseBefore: { type: 'dropped' },
    section: 'A yes vote keeps its lock until the decision arrives',
    hints: ['Can any participant have committed when the site’s timeout runs out?'],
    reason: 'Until it has logged a commit, the coordinator may abort after a timeout.',
    options: [
      option('abort', 'Both participants abort', expectStatuses('aborted', 'aborted')).because(
        'The site hasn’t decided, so no participant can have committed. When its timeout ends, the site can safely abort.',
      ),
      option('commit', 'Both participants commit', expectStatuses('committed', 'committed'))
        .because(
          'The site can’t know that the missing vote was a yes. After 1 s it times out, and tells both to abort.',
        )
        .rightIf('the vote arrives', variants.faultFree),
      option('blocked', 'Both keep waiting (“in doubt”)', expectStatuses('prepared', 'prepared'))
        .because(
          'The participants wait for the site. But after 1 s without the hotel’s vote, the site times out, and tells both to abort.',
        )
        .rightIf('the site crashes before its timeout', variants.voteLostAndCrash),
    ],
    twin: {
      difference: 'the airline’s vote is late, and Ben wants the seat',
      variant: variants.voteLate,
      pauseBefore: { type: 'delivered', kind: 'purchase' },
      situation:
        'Both participants vote yes for Nora’s trip, and never give up. The airline’s vote is 2 s late, and the site’s timeout for votes is 1 s. Ben is waiting for the same seat.',
      question: 'Who gets it?',
      options: [
        option('nora', 'Nora, when the vote arrives', expectStatuses('committed', 'committed')),
        option('ben', 'Ben, after the site’s timeout', [
          ...expectStatuses('aborted', 'aborted'),
          run.endsWith('ben-buys', 'ok'),
        ]),
        option('blocked', 'Nobody, because it stays locked', expectStatuses('prepared', 'prepared')),
      ],
      key: 'ben',
      because:
        'After 1 s, the site has only one vote, so it aborts. That frees the seat for Ben, and the late yes can’t change the decision.',
    },
  }),
  ask.transfer('coordinator-review', 'Reviewing a coordinator', {
    situation:
      'After a crash, this coordinator commits every prepared transaction that has `commit` in its log, and rolls back the rest. `prepareAll` throws unless every database votes yes.',
    question: 'Which change makes the transfer atomic?',
    exhibit: exhibit.code('transfer.ts', [
      'async function finish(id, databases) {',
      '  await prepareAll(id, databases);',
      '  for (const db of databases) {',
      '    await db.commitPrepared(id);',
      '  }',
      "  await log.write(id, 'commit');",
      '}',
    ]),
    section: 'One write decides for both databases',
    hints: ['Suppose that the process crashes after the first pass through line 4.'],
    reason: 'The coordinator must store its decision before any participant acts on it.',
    options: [
      answer('log-before-commit', 'Write the log between lines 2 and 3.').right(
        'Then a commit on any database implies a commit in the log, and recovery finishes the other databases.',
      ),
      answer('log-first', 'Write the log before line 2.').wrong(
        'If one database then votes no, recovery finds `commit` in the log, and commits the databases that voted yes.',
      ),
      answer('parallel', 'Send all the commits in parallel.').wrong(
        'One commit can still arrive while another is lost in the crash. Recovery then rolls that database back.',
      ),
      answer('catch', 'Roll back everywhere if line 4 throws.').wrong(
        'A database that has committed can’t roll back, and a crash runs no error handler.',
      ),
    ],
  }),
  ask.breakingPoint('slow-voter', 'A slow hotel', variants.withSlowHotel, {
    situation:
      'Nothing crashes. The airline has voted yes, but gives up at 3.2 s if it has no decision. The site waits 5 s for votes. Its decision reaches the airline 0.4 s after the last vote arrives.',
    question: 'How late must the hotel’s yes arrive for Nora to get half a trip?',
    section: 'A yes vote can’t be taken back',
    hints: ['What must reach the airline before it gives up? When must the site send that?'],
    reason:
      'The airline gives up at 3.2 s, so the last vote must arrive by 2.8 s. One slow participant keeps the others in doubt.',
    label: 'The hotel’s vote arrives',
    unit: 's',
    from: 1.25,
    to: 4.75,
    step: 0.25,
    key: 3,
    mistakes: { 'forgets the decision’s trip': 3.2, 'waits for the site’s timeout': 5 },
    formerlyRight: [2.75, 3.25],
    safe: {
      text: 'Nora gets room and seat',
      checks: expectStatuses('committed', 'committed'),
      because: 'Then “commit” still reaches the airline before it gives up at 3.2 s.',
    },
    broken: {
      text: 'Nora gets only the room',
      checks: expectStatuses('committed', 'gave up'),
      because:
        'A shorter delay is enough. The site still counts the airline’s yes, and its “commit” needs 0.4 s more.',
    },
  }),
  ask.predict('participant-restarts', 'Restarting a blocked participant', variants.airlineRestarts, {
    situation:
      'The site decided to commit, crashed before it told the airline, and stays down. The airline voted yes, and never gives up. An operator restarts its database.',
    question: 'What is the seat’s state then?',
    pauseBefore: { type: 'crashed', node: 'airline' },
    section: 'A participant in doubt can only wait',
    hints: ['Where did the airline store its vote?'],
    reason: 'A yes vote is on disk, so the vote and its locks survive a restart.',
    options: [
      option('locked', 'It is still locked', expectStatuses('committed', 'prepared')).because(
        'The airline finds the prepared transaction on its disk, and is in doubt again.',
      ),
      option('free', 'It is free', expectStatuses('committed', 'gave up'))
        .because('A restart rolls back ordinary open transactions, but not prepared ones.')
        .rightIf('the airline gives up after 2 s', variants.airlineRestartsAndGivesUp),
      option('booked', 'It is booked for Nora', expectStatuses('committed', 'committed'))
        .because('The airline’s disk holds only its own vote. The decision is in the site’s log.')
        .rightIf('the site restarts too', variants.bothRestart, ['downtime', 'script']),
    ],
    twin: {
      difference: 'the decision was to abort, and the site comes back later',
      variant: variants.bothRestartAfterAbort,
      changes: ['downtime', 'hotel-full', 'script'],
      situation:
        'The site decided to abort, and crashed before it told the airline. The airline voted yes, and never gives up. Its database restarts, and later the site does.',
      question: 'When is the seat free again?',
      options: [
        option('at-restart', 'As soon as the airline is back', run.inOrder(seatUnlocked, siteRestarted)),
        option('at-decision', 'Only when the site is back', [
          ...expectStatuses('voted no', 'aborted'),
          run.inOrder(siteRestarted, seatUnlocked),
        ]),
        option('booked', 'Never: it is booked for Nora', expectStatuses('voted no', 'committed')),
      ],
      key: 'at-decision',
      because:
        'The restarted airline finds its yes vote on disk, but no decision. It keeps the lock until the site tells it to abort.',
    },
  }),
  ask.possibilities('resolve-by-hand', 'Resolving transactions by hand', {
    replaces: ['finish-by-hand'],
    question:
      'The coordinator is unreachable, but will come back. It may have aborted after a timeout. A “prepared” database has voted yes, and never gives up alone.',
    exhibit: exhibit.log('What each database tells you', [
      'tx  orders    stock      billing',
      '51  prepared  committed  prepared',
      '52  prepared  voted no   prepared',
      '53  prepared  prepared   prepared',
    ]),
    section: 'A participant in doubt can only wait',
    hints: ['For each row, ask whether both “commit” and “abort” could be in the coordinator’s log.'],
    reason: 'You may finish a prepared transaction only if you can prove what the decision is, or must be.',
    items: [
      possibility('committed', 'Can you tell whether to commit or abort transaction 51?').yes(
        'One database has committed, so the decision was to commit. Commit the other two.',
      ),
      possibility('voted-no', 'Can you tell whether to commit or abort transaction 52?').yes(
        'After a no vote, the coordinator can never commit. Roll back the other two.',
      ),
      possibility('all-prepared', 'Can you tell whether to commit or abort transaction 53?').no(
        'The coordinator may have logged a commit and told its client. Or it missed a vote, and logged an abort.',
      ),
    ],
  }),
];
