import { ask, numbers, option, run } from '#/author';
import * as world from './worlds';

export const bet = ask.predict('bet', 'Write one copy, read two', world.readTwo, {
  question:
    'Leo’s change waits for only one copy again, as at the start. But now, when a customer looks at the price, the nearest server asks two copies and shows the latest price. What do Bob and Ann get?',
  hints: [
    'Which copies have the new price when they look?',
    'Only Singapore has it. New York asks the nearest copy, and so does Dublin.',
    'Dublin and New York ask each other. Both have the old price.',
  ],
  reason: 'A second copy helps only if it has the change.',
  options: [
    option('fast', 'The new price, as fast as before', numbers({ old: 0, looked: { atMost: 20 } }))
      .because('The second copy is in another city, so asking it takes time.', 'M20')
      .rightIf('Leo’s change waits for all copies, and customers read one', world.saveAll),
    option('slower', 'The new price, but slower', numbers({ old: 0, looked: { atLeast: 50 } }))
      .because('Dublin and New York ask each other, and neither has the new price yet.', 'M38')
      .rightIf('Leo’s change waits for two copies as well', world.two),
    option('old', 'The old price, and slower', numbers({ old: 2, looked: { atLeast: 50 } })).because(
      'They wait for a second copy, and that copy has the old price too.',
    ),
  ],
});

export default [
  ask.tune('fast-reads', 'Fast reads of a fresh price', world.slowly(1, 1), {
    question:
      'Thousands of customers look at the price, and it changes once a month. Choose settings so that everybody sees the new price, even if messages to New York take 400 ms. Nobody may wait longer than 20 ms to see the price.',
    hints: [
      'Who should wait: the customers, or Leo?',
      'If only one copy is asked, every copy must have the new price.',
      'Save to three copies, and read one.',
    ],
    knobs: ['save', 'look'],
    must: {
      'everybody sees the new price': run.counts('old', 0),
      'a customer waits for at most 20 ms': run.counts('looked', { atMost: 20 }),
    },
    solution: { save: 3, look: 1 },
    decoys: [
      { knobs: { save: 2, look: 1 }, because: 'New York doesn’t have the new price yet.' },
      { knobs: { save: 2, look: 2 }, because: 'Everybody sees the new price, but the customers wait.' },
    ],
    reason: 'You can choose who waits. If there are many reads and few changes, let the changes wait.',
  }),
  ask.predict('slow-copy', 'A write and a slow copy', world.slowly(3, 1), {
    question:
      'Leo’s change waits for all three copies. Then messages between Singapore and New York get slow: they take 400 ms. What happens?',
    hints: [
      'Whom does Leo wait for?',
      'He hears “saved” when the last copy has answered.',
      'New York gets the update after 400 ms, and its answer takes 400 ms more.',
    ],
    reason: 'If you wait for all copies, the slowest one decides how long it takes.',
    options: [
      option('old', 'Ann sees the old price.', numbers({ old: { atLeast: 1 } }))
        .because('Leo hears “saved” only when New York has the new price, too.')
        .rightIf('Leo’s change waits for only two copies', world.slowly(2, 1)),
      option('leo', 'Leo waits for more than 800 ms.', numbers({ saved: { atLeast: 800 } })).because(
        'His change waits for the slowest copy, there and back.',
      ),
      option(
        'nothing',
        'Leo hears “saved” after 200 ms. Two copies are enough.',
        numbers({ saved: { atMost: 200 } }),
      )
        .because('He asked for three copies, and the third one is slow.')
        .rightIf('his change waits for two copies', world.slowly(2, 2)),
    ],
  }),
  ask.predict('ask-all', 'A read that asks every copy', world.readAll, {
    question:
      'Leo’s change waits for one copy. When a customer looks at the price, the nearest server asks all three copies. How long does Ann wait for the price in New York?',
    hints: [
      'Which copy is the farthest from New York?',
      'New York waits until the last copy has answered.',
      'A message to Singapore takes 110 ms, and the answer takes 110 ms more.',
    ],
    reason: 'The farthest copy that must answer decides how long it takes.',
    options: [
      option('one', '20 ms. New York has a copy of its own.', numbers({ looked: { atMost: 20 } }))
        .because('Its own copy isn’t enough. New York also waits for Dublin and Singapore.', 'M26')
        .rightIf('only one copy is asked', world.fast),
      option('near', '100 ms. Dublin is near.', numbers({ looked: 100 }))
        .because('Dublin answers first, but New York must also wait for Singapore.')
        .rightIf('only two copies are asked', world.readTwo),
      option('far', '240 ms. Singapore is far away.', numbers({ looked: 240 })).because(
        'The question travels to Singapore and back, which takes 220 ms. Ann’s own way takes 20 ms.',
      ),
    ],
  }),
];
