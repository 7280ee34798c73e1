import { answer, ask, claim, defineStory, exhibit, ms, numbers, option, run, step } from '#/course/author';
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
  { text: 'Watch the story. Does Sam take the pizza out in time?' },
  {
    text: 'Drag **Picture size** down. What is the largest size that saves the pizza?',
    answer: 'The largest is 135 kB: pictures still queue up, but Sam sees the finished pizza just in time.',
    knobs: { picture: 135 },
    numbers: { burnt: [0, 0] },
  },
  {
    text: 'Press **Shrink the buffer to 2**, so that older pictures can’t pile up. Does Sam need every picture?',
    answer: 'No: he needs a recent picture, and dropping some keeps the others from waiting long.',
    knobs: { buffer: [1, 5] },
    numbers: { burnt: [0, 0] },
  },
  {
    text: 'The buffer holds 2 pictures. Drag the link to add a delay. How little is enough to burn the pizza again?',
    answer: 'A few seconds are enough, because the delay holds up both the picture and Sam’s “take it out”.',
    setup: { buffer: 2 },
    drags: 'link',
    commands: [{ verb: 'rule' }],
    numbers: { burnt: [1, 1] },
  },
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
  question:
    'The camera sends a 150 kB picture each second, and the link carries 125 kB/s. None is dropped. The pizza is done after 80 s. How old is the picture on Sam’s tablet at that moment?',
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
      )
      .rightIf('a picture has 120 kB', variants.smallPictures),
    option('past', '15 s', numbers({ late: { atLeast: 15, atMost: 20 } })).because(
      'At 80 s, Sam sees second 65. The picture of the finished pizza arrives 17 s late.',
    ),
    option('older', '25 s', numbers({ late: { atLeast: 30 } }))
      .because('Each picture takes 1.2 s, so the link sends about 65 of them in 80 s.')
      .rightIf('a picture has 180 kB', variants.withPictures(180)),
  ],
});

export const quiz = [
  ask.predict('zoom', 'A burst of large pictures', variants.earlyZoom, {
    question:
      'The link carries 200 kB/s. The camera sends a 100 kB picture each second, but 300 kB from 20 s to 30 s. None is dropped. How late does the picture taken at 80 s arrive?',
    section: 'A buffer is for bursts',
    hints: ['How much data is waiting when the burst ends? How much spare bandwidth is there to clear it?'],
    reason: 'A queue shrinks only while the link can carry more than it gets.',
    pauseBefore: { type: 'command', verb: 'set' },
    isScale: true,
    options: [
      option('caught-up', 'About 1 s', numbers({ late: { atMost: 2 } })).because(
        'At 30 s, 1,000 kB were waiting. The spare 100 kB per second cleared them by 40 s.',
      ),
      option('stays', 'About 6 s', numbers({ late: { atLeast: 5, atMost: 8 } }))
        .because(
          'That was the delay at 30 s. Then the link had 100 kB per second to spare, and used them to clear the queue.',
        )
        .rightIf('the large pictures come just before 80 s', variants.lateZoom),
      option('long', 'About 20 s', numbers({ late: { atLeast: 18, atMost: 23 } }))
        .because(
          'Only what exceeds the bandwidth waits: 1,000 kB. After 30 s, the spare 100 kB per second cleared that queue.',
        )
        .rightIf('the link carries 100 kB per second', variants.zoomWithoutHeadroom),
    ],
    twin: {
      difference: 'the burst lasts from 10 s to 40 s',
      variant: variants.longZoom,
      question:
        'The link carries 200 kB/s. The camera sends a 100 kB picture each second, but 300 kB from 10 s to 40 s. None is dropped. How late does the picture taken at 80 s arrive?',
      isScale: true,
      options: [
        option('caught-up', 'About 1 s', numbers({ late: { atMost: 2 } })),
        option('triple', 'About 3 s', numbers({ late: { atLeast: 3, atMost: 4 } })),
        option('peak', 'About 15 s', numbers({ late: { atLeast: 13, atMost: 18 } })),
        option('grows', '30 s or more', numbers({ late: { atLeast: 30 } })),
      ],
      key: 'caught-up',
      because:
        'At 40 s, 3,000 kB were waiting, which is 15 s of sending. The spare 100 kB per second cleared them by 70 s.',
    },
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
        'The delay doesn’t settle at 20 % more. The excess adds up every second.',
      ),
      answer('no-loss', 'Drops stop forever, but records arrive hours late.').wrong(
        'Drops stop only while there is room. What would ever make room again?',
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
];
