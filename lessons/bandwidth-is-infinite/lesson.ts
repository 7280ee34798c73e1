import { answer, ask, claim, exhibit, numbers, option, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  claim.run('equally-busy', variants.shortBuffer, {
    text: 'With room for 6 pictures, the link still delivers as many pictures as with room for 100.',
    checks: [run.has({ type: 'delivered', kind: 'picture' }, 99)],
  }),
  claim.run('full-speed', variants.largePictures, {
    text: 'With room for 100 pictures, the link delivers 99 pictures in two minutes.',
    checks: [run.has({ type: 'delivered', kind: 'picture' }, 99)],
  }),
];

export const quiz = [
  ask.predict('zoom', 'A burst of large pictures', variants.earlyZoom, {
    situation:
      'The link carries 200 kB/s. The camera sends a 100 kB picture each second, but 300 kB from 20 s to 30 s. None is dropped.',
    question: 'How late does the picture taken at 80 s arrive?',
    section: 'A buffer absorbs a burst, but not an overload',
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
      situation:
        'The link carries 200 kB/s. The camera sends a 100 kB picture each second, but 300 kB from 10 s to 40 s. None is dropped.',
      question: 'How late does the picture taken at 80 s arrive?',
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
  ask.transfer('live-map', 'A map that shows old positions', {
    situation:
      'A van sends its position to a live map. Only the newest position matters. The van’s link will stay this slow.',
    question: 'Which change keeps the map up to date?',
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
  ask.breakingPoint('slower-link', 'A cheaper link', variants.withBandwidth, {
    situation:
      'The camera sends a 200 kB picture each second, and none is dropped. The pizza is done at 80 s, and burns unless Sam sees the picture of that moment by 90 s.',
    question: 'What is the highest bandwidth at which the pizza burns?',
    section: 'An overloaded link falls further and further behind',
    hints: ['How much data must cross the link before Sam sees the picture taken at 80 s?'],
    reason:
      'About 80 pictures, or 16,000 kB, must cross within 90 s. That takes about 178 kB/s. A small shortfall adds up every second.',
    label: 'Bandwidth',
    unit: 'kB/s',
    from: 260,
    to: 160,
    step: 5,
    key: 175,
    mistakes: { 'never lets the video fall behind': 200, 'sends only the last picture': 20 },
    formerlyRight: [170, 180],
    safe: {
      text: 'Sam saves the pizza',
      checks: [run.counts('burnt', 0)],
      because:
        'That link is enough for this pizza: the video may fall behind, as long as the picture taken at 80 s arrives by 90 s.',
    },
    broken: {
      text: 'The pizza burns',
      checks: [run.counts('burnt', 1)],
      because:
        'It burns on a faster link too: each picture waits for all the older ones, so the delay keeps growing.',
    },
  }),
  ask.transfer('audit-buffer', 'A bigger buffer for audit logs', {
    situation: 'A colleague asks you to review this proposal. The rates stay the same day and night.',
    question: 'What will happen?',
    exhibit: exhibit.proposal('Proposal: stop losing audit records', [
      'Our servers write 12 MB of audit records per second. The link to the archive carries 10 MB per second. The buffer of 1 GB is full, and we drop records.',
      'We will replace it with an empty buffer of 100 GB. Then every record will reach the archive.',
    ]),
    section: 'A buffer absorbs a burst, but not an overload',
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
];
