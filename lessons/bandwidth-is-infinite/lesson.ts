import {
  answer,
  ask,
  claim,
  defineStory,
  exhibit,
  ms,
  numbers,
  option,
  run,
  step,
  tuneNearMiss,
} from '#/course/author';
import * as variants from './scenario';

/** The pictures exceed the link's bandwidth by 20%. */
export const story = defineStory(variants.largePictures, [
  step(
    'The link falls behind',
    { type: 'sent', kind: 'picture', nth: 6 },
    { afterUs: 600 * ms, asks: 'How old is Sam’s picture when the pizza is done, at 80 s?' },
  ).caption('A picture is taken every second, but the link needs 1.2 s for each.'),
  step(
    'The pizza is done',
    { type: 'sent', kind: 'picture', nth: 80 },
    { afterUs: 50 * ms, answers: true },
  ).caption(
    'The pizza is done, but Sam’s picture is 15 s old. The new picture has to queue behind all the raw ones.',
  ),
  step('The pizza is burnt', { type: 'sent', kind: 'picture', nth: 90 }, { afterUs: 600 * ms }).caption(
    'The pizza burns, and Sam still sees it raw. No picture was lost, and no error was reported.',
  ),
  step('Sam sees a finished pizza', { type: 'persisted', key: 'seen' }, { afterUs: 100 * ms }).caption(
    'At last Sam sees a perfect pizza. The picture is very sharp, and 17 s old.',
  ),
]);

export const tasks = [
  {},
  { knobs: { picture: 135, buffer: 100 }, numbers: { burnt: [0, 0] } },
  { knobs: { picture: [150, 300], buffer: [1, 5] }, numbers: { burnt: [0, 0] } },
  { knobs: { buffer: [1, 5] }, commands: [{ verb: 'rule' }], numbers: { burnt: [1, 1] } },
];

export const claims = [
  claim.run('equally-busy', variants.shortBuffer, {
    text: 'With room for 2 pictures, the link still delivers as many pictures as with room for 100.',
    checks: [run.has({ type: 'delivered', kind: 'picture' }, 99)],
  }),
  claim.run('full-speed', variants.largePictures, {
    text: 'With room for 100 pictures, the link delivers 99 pictures in two minutes.',
    checks: [run.has({ type: 'delivered', kind: 'picture' }, 99)],
  }),
];

export const prediction = ask.predict('bet', 'What the tablet shows after 80 s', variants.largePictures, {
  question: 'The pizza is done after 80 s. How old is the picture on Sam’s tablet at that moment?',
  section: 'A little too much data means a lot of delay',
  isScale: true,
  hints: [
    'The camera sends 150 kB per second, and the link carries 125 kB. Where do the other 25 kB go?',
    'What the link can’t carry yet waits in a buffer. There is room for 100 pictures.',
    'Every second, another 25 kB have to wait. After 80 s, that is 2,000 kB.',
  ],
  reason: 'If you send more than a link carries, the rest waits, and it waits longer and longer.',
  options: [
    option('now', '1 s', numbers({ late: { atMost: 2 }, missing: 0 }))
      .because(
        'Only the first picture is about 1 s old. Each later picture waits 0.2 s longer than the one before.',
        'overload-is-gradual',
      )
      .rightIf('a picture has 120 kB', variants.smallPictures),
    option('gaps', '3 s', numbers({ late: { atMost: 5 }, missing: { atLeast: 1 } }))
      .because(
        'The age would stay near 3 s only if the link dropped pictures. This buffer has room, so they all wait.',
        'full-link-drops',
      )
      .rightIf('only 2 pictures can wait', variants.shortBuffer),
    option('past', '15 s', numbers({ late: { atLeast: 15 } })).because(
      'At 80 s, Sam sees second 65. The picture of the finished pizza arrives 17 s late.',
    ),
  ],
});

export const quiz = [
  ask.predict('burst', 'Ten seconds on a shared link', variants.bandwidthDrop, {
    question:
      'The link carries 250 kB per second, and a picture has 150 kB. From 20 s to 30 s, somebody else uses the link, and only 50 kB per second are left. How late does Sam see the finished pizza?',
    section: 'A buffer is for bursts',
    hints: [
      'What happens to the waiting pictures after 30 s?',
      'From then on, the link carries more than the camera sends.',
      'The link sends a picture in 0.6 s, so the queue gets shorter every second.',
    ],
    reason: 'A buffer is good for short bursts, if the link is fast enough the rest of the time.',
    options: [
      option('caught-up', 'About 1 s late', numbers({ late: { atMost: 2 } })).because(
        'The pictures had to wait for a while. Then the link caught up, long before 80 s.',
      ),
      option('stays', 'About 20 s late', numbers({ late: { atLeast: 15 } }))
        .because(
          'A delay stays only if the link has no time to catch up. This link can carry more than it gets.',
        )
        .rightIf(
          'the link carries 150 kB per second, exactly what the camera sends',
          variants.bandwidthDropNoHeadroom,
        ),
    ],
  }),
  ask.transfer('audit-buffer', 'A bigger buffer for audit logs', {
    question:
      'A colleague asks you to review this proposal. The rates stay the same day and night. What will happen?',
    exhibit: exhibit.proposal('Proposal: stop losing audit records', [
      'Our servers write 12 MB of audit records per second. The link to the archive carries 10 MB per second. The buffer of 1 GB is full, and we drop records.',
      'We will replace it with an empty buffer of 100 GB. Then every record will reach the archive.',
    ]),
    section: 'A buffer is for bursts',
    hints: ['By how much does the buffer grow per second? When does it shrink?'],
    reason:
      'A buffer absorbs bursts. If you always send more than the link carries, you must send less or get a faster link.',
    options: [
      answer('later', 'Drops return within a day, and records arrive hours late.').right(
        'The buffer grows by 2 MB per second, so it is full after 14 hours. Then each record waits for almost 3 hours.',
      ),
      answer('steady', 'Drops stop, and records arrive about 20 % later than today.').wrong(
        'The delay doesn’t settle at 20 % more. The excess adds up every second, until the buffer is full.',
      ),
      answer('no-loss', 'Drops stop forever, but records arrive hours late.').wrong(
        'Drops stop only while there is room. The link never catches up, so any buffer fills.',
      ),
      answer('same-delay', 'Drops return within a day, and the delay stays as it is.').wrong(
        'A record waits for all the data before it. A full buffer that is 100 times as large means 100 times the wait.',
      ),
    ],
  }),
  ask.transfer('live-map', 'A map that shows old positions', {
    question:
      'A van sends its position to a live map. Only the newest position matters. The van’s link will stay this slow. Which change keeps the map up to date?',
    exhibit: exhibit.log('uploader.log', [
      '09:00 new=10/s sent=8/s queued=0',
      '09:01 new=10/s sent=8/s queued=120',
      '09:02 new=10/s sent=8/s queued=240',
      '09:03 new=10/s sent=8/s queued=360',
      '09:03 dropped=0 errors=0 limit=50000',
    ]),
    section: 'Decide what may be dropped',
    hints: ['How long does a new position wait at 09:03? Does the map need the positions before it?'],
    reason: 'If only the newest data counts, keep the buffer short and drop what is old.',
    options: [
      answer('replace', 'Let each new position replace those in the queue.').right(
        'The link then always sends a fresh position. The map doesn’t need the dropped ones.',
      ),
      answer('halve', 'Lower the queue’s limit to 25,000 positions.').wrong(
        'A full queue of 25,000 positions still holds 52 minutes of sending.',
      ),
      answer('threads', 'Send from two threads at the same time.').wrong(
        'Two threads would share the same link, which carries 8 positions per second.',
      ),
      answer('nine', 'Create 9 positions per second.').wrong(
        'Nine positions per second are still more than the link carries. The queue grows more slowly, but it grows.',
      ),
    ],
  }),
  ask.tune('how-sharp', 'Picture size on a slow link', variants.slowLink, {
    question:
      'The link carries only 80 kB per second today. How large may the pictures be, so that Sam sees the finished pizza at most 2 s late?',
    section: 'A little too much data means a lot of delay',
    hints: [
      'The camera sends one picture per second.',
      'The camera must not send more than the link carries.',
      'One picture per second may have as many kB as the link carries per second.',
    ],
    knobs: ['picture'],
    must: {
      'Sam sees the pizza at most 2 s late': run.counts('late', { atMost: 2 }),
      'the pictures are as large as possible': run.counts('picture', { atLeast: 80 }),
    },
    solution: { picture: 80 },
    nearMisses: [
      tuneNearMiss({ picture: 90 }).because(
        'A picture of 90 kB is only 10 kB too large, but the delay adds up.',
      ),
      tuneNearMiss({ picture: 60 }).because(
        'Sam sees the pizza in time, but there is room for larger pictures.',
      ),
    ],
    reason:
      'As long as regular pictures fit, they hardly wait. If they are too large, each one waits longer than the one before.',
  }),
];
