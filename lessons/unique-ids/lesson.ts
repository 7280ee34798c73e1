import {
  answer,
  ask,
  claim,
  defineStory,
  exhibit,
  ms,
  numbers,
  option,
  possibility,
  run,
  step,
} from '#/course/author';
import * as variants from './scenario';

/** Two orders in the same millisecond get the same ID. */
export const story = defineStory(variants.timestamps, [
  step(
    'Two orders get the ID 408',
    { type: 'sent', kind: 'order', contains: 'Ben' },
    { afterUs: 35 * ms },
  ).caption(
    'Each order’s ID is the millisecond on its checkout’s clock. Nora and Ben have both just ordered at 408 ms.',
  ),
  step(
    'Nora gets row 408',
    { type: 'persisted', node: 'database', contains: 'Nora' },
    { afterUs: 5 * ms, asks: 'What happens when it arrives?' },
  ).caption('The database stores Nora’s order in row 408. Ben’s order, also 408, is still on its way.'),
  step(
    'Ben’s order replaces Nora’s',
    { type: 'persisted', node: 'database', contains: 'Ben' },
    { afterUs: 3 * ms, answers: true },
  ).caption(
    'To the database, Ben’s order is an update of row 408. Nora’s order is gone, and neither checkout gets an error.',
  ),
  step('40 confirmations, 39 rows', { type: 'delivered', kind: 'saved', nth: 40 }).caption(
    '40 confirmations, and 39 rows. No message was lost and no clock was wrong: two customers came in the same millisecond.',
  ),
]);

export const tasks = [
  { text: 'Watch the story. Is every confirmed order in the database?' },
  {
    text: 'Drag the **A’s clock jumps back** slider to 300 ms. Why are more orders lost?',
    answer:
      'A’s clock passes through the same milliseconds again, so A hands out IDs that are already in use.',
    knobs: { 'clock-step': 300 },
    numbers: { overwritten: [2, 100] },
  },
  {
    text: 'A’s clock jumps back 300 ms. Set **Order ID** to *Snowflake*. What does checkout A do when its clock goes back?',
    answer: 'A refuses orders until its clock has caught up, rather than use a millisecond again.',
    setup: { 'clock-step': 300 },
    knobs: { scheme: 'snowflake' },
  },
  {
    text: 'The IDs are random now. Drag the hand of A’s clock wherever you like. Does the clock still matter?',
    answer: 'No: a random ID doesn’t depend on the time, so no order is overwritten.',
    setup: { scheme: 'random' },
    drags: 'hand',
    commands: [{ verb: 'clock', nodes: ['A'] }],
    numbers: { overwritten: [0, 0] },
  },
];

const expectCollision = run.violates('no order is overwritten');

export const claims = [
  claim.run('five-of-a-hundred', variants.rush, {
    text: 'All 100 orders are confirmed, and the database has 95 rows.',
    checks: numbers({ confirmed: 100, overwritten: 5 }),
  }),
  claim.run('snowflake-refuses', variants.clockSetBack, {
    text: 'After its clock is set back, checkout A refuses orders instead of using a millisecond again.',
    checks: numbers({ refused: { atLeast: 1 }, overwritten: 0 }),
  }),
];

const expectVanished = (customer: string) =>
  run.hasFacts({ confirmed: 40, overwritten: 1, lastOverwritten: customer });

export const prediction = ask.predict('same-id', 'Two orders with the same ID', variants.timestamps, {
  replaces: ['bet'],
  question:
    'Nora’s order and Ben’s order both get the ID 408, and Nora’s arrives first. The database stores whatever it is sent under its ID. What happens to the two orders?',
  section: 'Let the database reject duplicates',
  hints: [
    'The database finds an order by its ID alone.',
    'How would a change to Nora’s order look to the database?',
    'It would be a second write with the ID 408, just like Ben’s order.',
  ],
  reason: 'Unless you tell a store that a row must be new, a second write with the same key is an update.',
  options: [
    option('both', 'Both are kept', [run.hasStatus('ok')])
      .because('The table has only one row for each ID.')
      .rightIf('each ID also names its checkout', variants.snowflake),
    option('rejected', 'Ben gets an error', numbers({ rejected: 1 }))
      .because('Nothing tells the database that Ben’s order is meant to be a new row.')
      .rightIf('the database has a unique constraint', variants.constrained),
    option('overwritten', 'Nora’s vanishes', expectVanished('Nora')).because(
      'Ben’s order replaces Nora’s, and both hear “saved”.',
    ),
    option('ignored', 'Ben’s vanishes', expectVanished('Ben'))
      .because('The database doesn’t ignore Ben’s order as a repeat. The last write to a row wins.')
      .rightIf('Nora’s order is delayed, and arrives after Ben’s', variants.noraDelayed),
  ],
});

export const quiz = [
  ask.predict('skewed', 'Two clocks that never agree', variants.rushWithBFast, {
    question:
      'B’s clock is 200 ms fast, so the two checkouts never show the same time at once. They take 100 orders in one second, with milliseconds as IDs and no unique constraint. What most likely happens?',
    pauseBefore: { type: 'delivered' },
    section: 'Collisions grow with pairs, not with orders',
    hints: ['B’s clock shows 600 now. Will A’s clock ever show 600?'],
    reason:
      'Two orders collide if their clocks show the same number. They don’t have to come at the same time.',
    options: [
      option('none', 'All orders are stored.', [run.hasStatus('ok')])
        .because('A’s clock shows each of B’s readings 200 ms later, so both checkouts use the same IDs.')
        .rightIf('the checkouts use Snowflake IDs', variants.snowflakeWithBFast),
      option('overwritten', 'Some orders vanish silently.', [expectCollision]).because(
        'An order at A can get the ID that an order at B got 200 ms earlier, and then overwrites it.',
      ),
      option('rejected', 'Some orders get errors.', numbers({ rejected: { atLeast: 1 } }))
        .because(
          'Without a unique constraint, the database takes a known ID for an update, and says “saved”.',
        )
        .rightIf('the database has a unique constraint', variants.constrainedRushWithBFast),
    ],
    twin: {
      difference: 'fewer orders, and B’s clock is 300 ms fast',
      variant: variants.emilWithBFast,
      changes: ['orders', 'b-clock'],
      question:
        'IDs are milliseconds, without a unique constraint. B’s clock is 300 ms fast. Nora orders at A just as Ben does at B. Emil orders at B exactly 300 ms before a customer at A. Whose order is overwritten?',
      options: [
        option('nora', 'Only Nora’s', [
          run.counts('overwritten', 1),
          run.hasFacts({ lastOverwritten: 'Nora' }),
        ]),
        option('emil', 'Only Emil’s', [
          run.counts('overwritten', 1),
          run.hasFacts({ lastOverwritten: 'Emil' }),
        ]),
        option('two', 'Nora’s and Emil’s', numbers({ overwritten: 2 })),
        option('rejected', 'None: a duplicate gets an error', numbers({ rejected: { atLeast: 1 } })),
      ],
      key: 'emil',
      because:
        'Nora and Ben get different clock readings. But A’s clock reaches Emil’s ID 300 ms after B’s did, and that write replaces his order.',
    },
  }),
  ask.transfer('machine-ids', 'Machine IDs for sixty instances', {
    question:
      'This service generates Snowflake IDs from the time, a machine ID and a counter. Its database reports duplicate keys every day. No clock is ever set back. Which change ends the duplicates?',
    exhibit: exhibit.config('ticket-service.yaml', [
      'instances: 60',
      'env:',
      '  ID_GENERATOR: snowflake',
      '  # from 0 to 1023',
      '  MACHINE_ID: 7',
    ]),
    section: 'Give each machine its own range',
    hints: ['Sixty instances form 1,770 pairs. For each change, can any pair still share a machine ID?'],
    reason:
      'Separate ranges work only if something makes sure that they are separate. Ten bits are too few to leave that to chance.',
    options: [
      answer('assigned', 'Assign each instance a machine ID that is free.').right(
        'If no two running instances have the same machine ID, no two can generate the same ID.',
      ),
      answer('random', 'Pick a random machine ID at each start.').wrong(
        'Random machine IDs run into the birthday problem. With 60 instances and 1,024 values, the chance that two pick the same value is over 80 %.',
      ),
      answer('hash', 'Use a hash of the host name, modulo 1,024.').wrong(
        'The host names differ, but their hashes act like random numbers. Most likely, two of the 60 get the same value.',
      ),
      answer('sync', 'Keep the clocks of all instances within 1 ms.').wrong(
        'Two instances with the same machine ID still generate the same ID when their clocks show the same millisecond.',
      ),
    ],
  }),
  ask.possibilities('short-ids', 'Shorter IDs for photos', {
    replaces: ['export-by-id'],
    question:
      'To get short links, a photo service keeps only the start of a random UUID. It expects a million photos, and `id` is the primary key.',
    exhibit: exhibit.code('upload.ts', [
      '// 32 bits: 4.3 billion values',
      'const id = randomUUID().slice(0, 8);',
      'await photos.upsert({ id, image });',
    ]),
    section: 'Or use enough random bits',
    hints: [
      'What does the ID depend on? How many pairs do the photos form? What does an upsert do with a known key?',
    ],
    reason:
      'Expect random IDs to collide near the square root of the number of values. Only a plain insert reports it.',
    items: [
      possibility('clock', 'Does a clock that is set back make a collision more likely?').no(
        'A random UUID doesn’t contain the time.',
      ),
      possibility('collision', 'Is it likely that two of the photos get the same ID?').yes(
        'With 32 bits, a collision is likely after 77,000 IDs. Among a million, it is almost certain.',
      ),
      possibility('overwrite', 'Can one photo replace another, despite the primary key?').yes(
        'An upsert turns the conflict into an update. A plain insert would fail instead.',
      ),
    ],
  }),
];
