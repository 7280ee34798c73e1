import { answer, ask, claim, exhibit, numbers, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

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

export const quiz = [
  ask.predict('skewed', 'Two clocks that never agree', variants.rushWithBFast, {
    situation:
      'B’s clock is 200 ms fast, so the two checkouts never show the same time at once. They take 100 orders in one second, with milliseconds as IDs and no unique constraint.',
    question: 'What most likely happens?',
    pauseBefore: { type: 'delivered' },
    section: 'Was it just bad luck?',
    hints: ['B’s clock shows 600 now. Will A’s clock ever show 600?'],
    reason:
      'Two orders collide if their clocks show the same number. They don’t have to come at the same time.',
    options: [
      option('none', 'All orders are stored.', [run.hasStatus('ok')])
        .because(
          'Checkout A’s clock shows each of B’s readings 200 ms later, so both checkouts use the same IDs.',
        )
        .rightIf('the checkouts use Snowflake IDs', variants.snowflakeWithBFast),
      option('overwritten', 'Some orders vanish silently.', [expectCollision]).because(
        'An order at A can get the ID that an order at B got 200 ms earlier, and then overwrites it.',
      ),
      option('rejected', 'Some orders get errors.', numbers({ rejected: { atLeast: 1 } }))
        .because(
          'Without a unique constraint, the database treats a write to a known ID as an update, and says “saved”.',
        )
        .rightIf('the database has a unique constraint', variants.constrainedRushWithBFast),
    ],
    twin: {
      difference: 'fewer orders, and B’s clock is 300 ms fast',
      variant: variants.emilWithBFast,
      changes: ['orders', 'b-clock'],
      situation:
        'IDs are milliseconds, without a unique constraint. B’s clock is 300 ms fast. Nora orders at A just as Ben does at B. Emil orders at B exactly 300 ms before a customer at A.',
      question: 'Whose order is overwritten?',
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
  ask.possibilities('short-ids', 'Shorter IDs for photos', {
    replaces: ['export-by-id'],
    question:
      'To get short links, a photo service keeps only the start of a random UUID. It expects a million photos, and `id` is the primary key.',
    exhibit: exhibit.code('upload.ts', [
      '// 32 bits: 4.3 billion values',
      'const id = randomUUID().slice(0, 8);',
      'await photos.upsert({ id, image });',
    ]),
    section: 'A long random ID needs no coordination',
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
  ask.breakingPoint('jump-back', 'A clock that jumps back', variants.withClockSetBackBy, {
    situation:
      'Checkout A makes Snowflake IDs, and refuses an order if its clock shows an earlier time than its last ID. Its customers come at 410 ms and 670 ms. At 500 ms, its clock jumps back.',
    question: 'What is the smallest jump at which it refuses the second order?',
    section: 'Attack your new IDs',
    hints: ['Which two times does the checkout compare, and when?'],
    reason:
      'At the second order, the clock shows 670 ms minus the jump. That is before the last ID’s 410 ms if the jump is over 260 ms.',
    label: 'Clock jumps back by',
    unit: 'ms',
    from: 0,
    to: 500,
    step: 25,
    key: 275,
    mistakes: { 'compares with the moment of the jump': 90 },
    formerlyRight: [250, 300],
    safe: {
      text: 'Every order is stored',
      checks: numbers({ confirmed: 4, overwritten: 0 }),
      because:
        'After that jump, the clock is past 410 ms when the customer comes. The checkout looks at it only then.',
    },
    broken: {
      text: 'One order is refused',
      checks: numbers({ refused: 1, overwritten: 0 }),
      because:
        'A smaller jump is enough: the clock only has to show less than 410 ms when the second customer comes.',
    },
  }),
  ask.transfer('random-machine-ids', 'Machine IDs for sixty instances', {
    replaces: ['machine-ids'],
    situation:
      'This service generates Snowflake IDs from the time, a machine ID and a counter. Its database often reports duplicate keys. No clock is ever set back.',
    question: 'Which change ends the duplicates?',
    exhibit: exhibit.config('ticket-service.yaml', [
      'instances: 60',
      'env:',
      '  ID_GENERATOR: snowflake',
      '  # from 0 to 1023, at each start',
      '  MACHINE_ID: random',
    ]),
    section: 'Give each machine its own range of IDs',
    hints: ['Sixty instances form 1,770 pairs. For each change, can any pair still share a machine ID?'],
    reason:
      'Separate ranges work only if something makes sure that they are separate. Ten bits are too few to leave that to chance.',
    options: [
      answer('assigned', 'Assign machine IDs that were never used.').right(
        'Then no two instances can generate the same ID. A machine ID that is only free again isn’t enough: on a slower clock, it repeats its earlier IDs.',
      ),
      answer('secure', 'Use a better random number generator.').wrong(
        'Even perfect chance has the birthday problem. With 60 instances and 1,024 values, the chance that two pick the same value is over 80 %.',
      ),
      answer('hash', 'Use a hash of the host name, modulo 1,024.').wrong(
        'The host names differ, but their hashes act like random numbers. Most likely, two of the 60 get the same value.',
      ),
      answer('sync', 'Keep the clocks of all instances within 1 ms.').wrong(
        'Two instances with the same machine ID still generate the same ID when their clocks show the same millisecond.',
      ),
    ],
  }),
];
