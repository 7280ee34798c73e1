import { ask, maybe, option } from '#/author';
import { afterwards, answered, before } from './measures';
import * as world from './worlds';

export const bet = ask.predict('bet', 'Users leave after one second', world.slow, {
  question:
    'The slow database can handle 28 requests per second, and 50 arrive. Users leave after 1 s. How many users per second get an answer, from 6 s on?',
  hints: [
    'Requests that can’t be handled yet wait in a queue. How long does that queue get?',
    'The database always takes the request that has waited longest.',
    'After 3 s, over 60 requests are waiting. The last of them has to wait for 2 s.',
  ],
  reason: 'A timeout ends your waiting, not the work. The database works for users who have left.',
  options: [
    option('all', 'All 50, only a little later', [answered(afterwards, { atLeast: 45 })])
      .because(
        'More requests arrive than the database can handle, so each one waits longer than the last.',
        'M28',
      )
      .rightIf('the database is only 1.5 times slower', world.aLittleSlow),
    option('capacity', 'About 28, as many as the database can handle', [
      answered(afterwards, { atLeast: 20, atMost: 35 }),
    ])
      .because('The database does handle 28 requests per second. But their users have already left.', 'M53')
      .rightIf('each request says how long its caller will still wait', world.timeLeft),
    option('none', 'None', [answered(afterwards, { atMost: 0 })]).because(
      'Every request waits in the queue for more than 1 s, and by then its user has left.',
    ),
  ],
});

export default [
  ask.predictChart('a-little-too-slow', 'A database that is slightly too slow', world.twiceAsSlow, {
    question:
      'This time the database is only twice as slow, from 3 s on. It can handle 42 of the 50 requests per second. Which chart shows the users who get an answer, per second?',
    hints: [
      'Every second, 8 more requests arrive than the database can handle. Where do they go?',
      'Users wait 1 s. In that time, the database can handle 42 requests.',
      'Once more than 42 requests are waiting, the next user waits for more than 1 s.',
    ],
    measure: 'goodput',
    reason: 'A small overload does the same harm as a large one. It only takes longer.',
    options: [
      {
        id: 'later',
        world: world.twiceAsSlow,
        because: 'All goes well while the queue is short. Then most requests are too late.',
      },
      {
        id: 'never',
        world: world.aLittleSlow,
        differs: 'the database is 1.5 times slower, and can handle 55 requests per second',
        because: 'The database gets more requests than it can handle, so the queue grows every second.',
        misconception: 'M28',
      },
      {
        id: 'at-once',
        world: world.slow,
        differs: 'the database is three times slower',
        because:
          'The queue grows by only 8 requests per second, so it takes longer until users have to leave.',
      },
    ],
  }),
  ask.tune('how-long-a-queue', 'How long a queue may be', world.slow, {
    question:
      'The database gets three times slower, and no request says how much time is left. How many requests may wait in the queue, so that at least 24 users per second still get an answer? Before that, everybody should get one.',
    hints: [
      'A request that finds no room is rejected at once.',
      'The slow database needs 36 ms for a request. How many can it handle within 1 s?',
      'With room for 10, the last request waits about 0.4 s.',
    ],
    knobs: ['room'],
    must: {
      'at least 50 users per second get an answer before 3 s': answered(before, { atLeast: 50 }),
      'at least 24 users per second get an answer from 6 s on': answered(afterwards, { atLeast: 24 }),
    },
    solution: { room: 10 },
    decoys: [
      {
        knobs: { room: 0 },
        because: 'Nobody waits. But even a fast database must let a request wait for a moment.',
      },
      {
        knobs: { room: 200 },
        because: 'A longer queue only makes every request wait longer.',
        misconception: 'M22',
      },
    ],
    reason: 'A queue should be so short that callers are still there when their turn comes.',
  }),
  ask.diagnose('what-is-it-doing', 'Your request after you give up', world.stillAtWork, {
    question:
      'You have waited 1 s for an answer, and given up. You hear nothing more. What may the database be doing with your request?',
    hints: [
      'Look only at what you see: no answer came.',
      'If the database rejects a request, it says so.',
      'Three of these look the same to you.',
    ],
    reason: 'Your timeout tells you nothing about the work. It may still be going on.',
    node: 'users',
    worlds: [
      maybe('at-work', 'It is still working on it.', world.stillAtWork).because(
        'Your timeout doesn’t stop the work.',
      ),
      maybe('never-came', 'It never got the request.', world.requestLost).because(
        'If the request was lost, there was nothing to answer.',
      ),
      maybe('done', 'It has done the work, and the answer got lost.', world.answerLost).because(
        'The work was done, but you can’t know it.',
      ),
      maybe('rejected', 'It rejected the request.', world.rejected).because('Then you would have been told.'),
    ],
  }),
];
