import { ask, numbers, option, run } from '#/author';
import * as world from './worlds';

export const bet = ask.predict('bet', 'What the tablet shows after 80 s', world.sharp, {
  question: 'The pizza is done after 80 s. What does Sam see on the tablet at that moment?',
  hints: [
    'The camera sends 150 kB per second, and the link carries 125 kB. Where do the other 25 kB go?',
    'What the link can’t carry yet waits in a buffer. There is room for 100 pictures.',
    'Every second, another 25 kB have to wait. After 80 s, that is 2,000 kB.',
  ],
  reason: 'If you send more than a link carries, the rest waits, and it waits longer and longer.',
  options: [
    option(
      'now',
      'The oven 1 s ago. The link is only a little too slow.',
      numbers({ late: { atMost: 2 }, missing: 0 }),
    )
      .because(
        'Every picture waits a little longer than the one before. After 80 s, that is a long time.',
        'M28',
      )
      .rightIf('a picture has 120 kB', world.small),
    option(
      'gaps',
      'The oven 3 s ago. Some pictures are missing.',
      numbers({ late: { atMost: 5 }, missing: { atLeast: 1 } }),
    )
      .because(
        'No picture is dropped as long as there is room in the buffer. They all arrive, but late.',
        'M29',
      )
      .rightIf('only 2 pictures can wait', world.shortBuffer),
    option('past', 'The oven 15 s ago. No picture is missing.', numbers({ late: { atLeast: 15 } })).because(
      'At 80 s, Sam sees second 65. The picture of the finished pizza arrives 17 s late.',
    ),
  ],
});

export default [
  ask.predict('both-doubled', 'A faster link and larger pictures', world.bothDoubled, {
    question:
      'Sam buys a link that carries twice as much, 250 kB per second. He also buys a camera whose pictures are twice as large, 300 kB. How late does he see the finished pizza?',
    hints: [
      'How long does the new link need for one new picture?',
      'Compare that with the time between two pictures.',
      '300 kB at 250 kB per second take 1.2 s. A picture comes every second.',
    ],
    reason: 'What counts is how much you send compared with what the link carries.',
    options: [
      option('in-time', 'About 1 s late. The link is fast enough now.', numbers({ late: { atMost: 2 } }))
        .because('The link is faster, but the camera sends 300 kB per second, and that is still too much.')
        .rightIf('he keeps the camera with 150 kB per picture', world.linkDoubled),
      option('same', '17 s late, as before.', numbers({ late: 17 })).because(
        'The link still needs 1.2 s for a picture, and the camera still sends one per second.',
      ),
      option('worse', 'Over 30 s late. There is twice as much data.', numbers({ late: { atLeast: 30 } }))
        .because('There is twice as much data, but the link also carries twice as much.')
        .rightIf('a picture has 175 kB, and the link still carries 125 kB per second', world.muchSharper),
    ],
  }),
  ask.predict('burst', 'Ten seconds on a shared link', world.burst, {
    question:
      'The link carries 250 kB per second, and a picture has 150 kB. From 20 s to 30 s, somebody else uses the link, and only 50 kB per second are left. How late does Sam see the finished pizza?',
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
      option('stays', 'About 20 s late. The delay stays.', numbers({ late: { atLeast: 15 } }))
        .because(
          'A delay stays only if the link has no time to catch up. This link can carry more than it gets.',
        )
        .rightIf('the link carries 150 kB per second, exactly what the camera sends', world.burstWithoutRoom),
    ],
  }),
  ask.tune('how-sharp', 'Picture size on a slow link', world.slowLink, {
    question:
      'The link carries only 80 kB per second today. How large may the pictures be, so that Sam sees the finished pizza at most 2 s late?',
    hints: [
      'The camera sends one picture per second.',
      'The camera must not send more than the link carries.',
      'One picture per second may have as many kB as the link carries per second.',
    ],
    knobs: ['picture'],
    must: {
      'Sam sees the pizza at most 2 s late': run.counts('late', { atLeast: 1, atMost: 2 }),
      'the pictures are as large as possible': run.counts('picture', { atLeast: 80 }),
    },
    solution: { picture: 80 },
    decoys: [
      { knobs: { picture: 90 }, because: 'That is only 10 kB too much, but the delay adds up.' },
      {
        knobs: { picture: 60 },
        because: 'Sam sees the pizza in time, but there is room for larger pictures.',
      },
    ],
    reason:
      'As long as regular pictures fit, they hardly wait. If they are too large, each one waits longer than the one before.',
  }),
];
