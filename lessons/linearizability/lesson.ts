import { answer, ask, claim, exhibit, option, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  claim.always('leader-reads-are-linearizable', 'linearizable', {
    text: 'If B asks A before it answers, every possible run is linearizable.',
    params: { policy: 'leader' },
  }),
  claim.notAlways('own-copy-is-not', 'linearizable', {
    text: 'If B answers from its own copy, some orders of events are not linearizable.',
    params: { policy: 'available' },
  }),
];

const bothWritesSucceed = [run.endsWith('alice-writes', 'ok'), run.endsWith('bob-writes', 'ok')];

export const quiz = [
  ask.predict('early-read', 'An operation that starts first', variants.earlyRead, {
    situation:
      'Bob starts a read at 0 ms, and B passes it on to A. Alice starts to write 1 at 10 ms. A message takes 80 ms between A and B, and 20 ms elsewhere.',
    question: 'What does Bob get?',
    section: 'One server can give every operation its moment',
    pauseBefore: { type: 'delivered', kind: 'read' },
    hints: [
      'When does each operation reach A?',
      'Bob’s read crosses two links on its way to A. Alice’s write crosses one.',
    ],
    reason:
      'Operations that overlap can take effect in either order, whichever of them starts or ends first.',
    options: [
      option('old', '0', run.returns('bob-reads', 0))
        .because(
          'An operation takes effect when it reaches A, not when it starts: the write at 30 ms, and the read at 100 ms.',
        )
        .rightIf('B answers from its own copy', variants.earlyLocalRead),
      option('new', '1', run.returns('bob-reads', 1)).because(
        'Each operation takes effect when it reaches A: the write at 30 ms, and the read at 100 ms.',
      ),
      option('error', 'An error', run.endsWith('bob-reads', 'failed'))
        .because(
          'Overlapping is no conflict. Server A handles operations as they arrive: the write at 30 ms, and the read at 100 ms.',
        )
        .rightIf('the link between A and B is cut', { ...variants.partitioned, ...variants.earlyRead }),
    ],
    twin: {
      difference: 'Bob writes too',
      variant: variants.earlyWrite,
      situation:
        'Bob starts to write 2 at 0 ms, and B passes it on to A. Alice starts to write 1 at 10 ms. A message takes 80 ms between A and B, and 20 ms elsewhere. Later, Alice reads.',
      question: 'What happens?',
      pauseBefore: { type: 'delivered', kind: 'write' },
      options: [
        option('alice-last', 'Both writes succeed, and she reads 1', [
          ...bothWritesSucceed,
          run.returns('alice-reads', 1),
        ]),
        option('bob-last', 'Both writes succeed, and she reads 2', [
          ...bothWritesSucceed,
          run.returns('alice-reads', 2),
        ]),
        option(
          'conflict',
          'One of the two writes gets an error',
          run.has({ type: 'completed', observation: 'error' }),
        ),
      ],
      key: 'bob-last',
      because:
        'Alice’s write reaches A at 30 ms, and Bob’s at 100 ms. His started first, but takes effect last.',
    },
  }),
  ask.linearizationPoints('place-points', 'A moment for each operation', {
    question:
      'The value starts at 0. Could a single copy give these answers? Put the operations in order, or say that no order works.',
    section: 'One moment inside each operation must explain every answer',
    hints: [
      'Start with bars that don’t overlap. Their order is fixed.',
      'A read comes after the write whose value it returns, and before the next write.',
      'Put Carol’s read before the second write, and Bob’s read after it.',
    ],
    subject: variants.linearizableHistory,
    expects: 'points',
    reason:
      'A bar shows when an operation can take effect. An operation that starts first can still come last.',
  }),
  ask.breakingPoint('old-value-from', 'An old value, read later and later', variants.withReadAt, {
    situation:
      'Alice starts to write 1 at 85 ms. A message between her and server A takes 20 ms each way, and A answers at once. The update to B is so slow that Bob always reads 0 from B’s copy.',
    question: 'What is the earliest start at which his read breaks linearizability?',
    section: 'One moment inside each operation must explain every answer',
    hints: ['Draw Alice’s write as a bar. Until when could a single lamp still be off?'],
    reason:
      'Alice hears “done” at 85 + 20 + 20 = 125 ms. Bob’s read must see her write only if it starts after that.',
    label: 'Bob’s read starts at',
    unit: 'ms',
    from: 0,
    to: 150,
    step: 10,
    key: 130,
    mistakes: { 'ends the write when A saves it': 105 },
    formerlyRight: [120, 140],
    safe: {
      text: 'Bob’s 0 is allowed',
      checks: [run.returns('bob-reads', 0), run.satisfies('linearizable')],
      because:
        'That read starts before Alice hears “done”, so it may come first. It doesn’t matter when A saves the 1.',
    },
    broken: {
      text: 'Bob’s 0 is a stale read',
      checks: [run.returns('bob-reads', 0), run.violates('linearizable')],
      because:
        'An earlier read is stale too: the write ends when Alice hears “done”, not when B gets the update.',
    },
  }),
  ask.linearizationPoints('two-writers', 'Two writers, two readers', {
    question:
      'The value starts at 0, and two writes overlap. Could a single copy give these answers? Put the operations in order, or say that no order works.',
    section: 'One moment inside each operation must explain every answer',
    hints: [
      'Which operations must take effect before either read?',
      'Both writes end before the reads start. Can the value change between the two reads?',
    ],
    subject: variants.nonLinearizableHistory,
    expects: 'none',
    reason:
      'Either of two overlapping writes may win. But once both have ended, all reads must agree on the winner.',
  }),
  ask.transfer('test-log', 'Reading a consistency test', {
    situation:
      'A test ran against one key, which was `off` at first. All times come from one clock, and there were no other writes.',
    question: 'Which is the first read that proves that the store isn’t linearizable?',
    exhibit: exhibit.log('history.log', [
      'start  end  operation',
      '   10   90  write on',
      '   20   30  read 1: off',
      '   35   50  read 2: on',
      '   40   60  read 3: off',
      '   65   75  read 4: off',
      '   95   99  read 5: off',
    ]),
    section: 'Once a read sees a write, no later read sees an older value',
    hints: ['By when must the write have taken effect? Which reads start after that?'],
    reason:
      'Once a read has returned the new value, every read that starts later must return it or a newer one, even while the write is still running.',
    isScale: true,
    options: [
      answer('two', 'Read 2').wrong(
        'Read 2 is allowed: the write has started, so it may already have taken effect.',
      ),
      answer('three', 'Read 3').wrong(
        'Read 3 overlaps read 2. Its moment can be at 41, the write’s at 43, and that of read 2 at 45.',
      ),
      answer('four', 'Read 4').right(
        'Read 2 shows that the write took effect by 50. Read 4 starts at 65, and returns the old value.',
      ),
      answer('five', 'Read 5').wrong(
        'Read 5 is stale, but an earlier read is already impossible on a single copy.',
      ),
    ],
  }),
  ask.transfer('cache-delete', 'A cache in front of a database', {
    situation:
      'The database is linearizable, and so is the cache. No call fails. A `write` of 2 replaces 1, and returns.',
    question: 'Can a `read` that starts afterwards return 1?',
    exhibit: exhibit.code('store.ts', [
      'async function write(value) {',
      '  await db.set(value);',
      '  await cache.clear();',
      '}',
      'async function read() {',
      '  const hit = await cache.get();',
      '  if (hit !== null) return hit;',
      '  const value = await db.get();',
      '  await cache.set(value);',
      '  return value;',
      '}',
    ]),
    section: 'One moment inside each operation must explain every answer',
    hints: [
      'An earlier read finds the cache empty, and pauses between lines 8 and 9. What can happen in that pause?',
    ],
    reason:
      'A cache is another copy. Linearizable parts don’t make an operation of several steps linearizable.',
    options: [
      answer('refill', 'Yes, if an earlier read refills the cache late.').right(
        'That read gets 1 from the database, and stores it after the write has cleared the cache. Later reads are stale.',
      ),
      answer('parts', 'No, because both stores are linearizable.').wrong(
        'In a linearizable store, each single call takes effect at one moment. But `read` and `write` make several calls, which can interleave.',
      ),
      answer('cleared', 'No, because the write clears the cache before it returns.').wrong(
        'The cache is empty just after line 3. That doesn’t prove that it is still empty when the read starts.',
      ),
      answer('db-late', 'Yes, if the database applies the write late.').wrong(
        'A linearizable database has applied the write by the time that `db.set` returns.',
      ),
    ],
  }),
];

export const finalQuestion = ask.transfer('price-after-timeout', 'A price after a timeout', {
  situation:
    'A shop’s database promises linearizability. These are all the operations on one price, timed with one clock.',
  question: 'Which is the first read that breaks the promise?',
  exhibit: exhibit.log('price.log', [
    'start  end  operation',
    '    0   10  set $5: ok',
    '   20   70  set $7: timeout',
    '   80   90  read 1: $5',
    '  100  110  read 2: $7',
    '  120  130  read 3: $5',
  ]),
  section: 'Once a read sees a write, no later read sees an older value',
  hints: ['When may a write take effect if it got no answer? How many times?'],
  reason:
    'A write that timed out may take effect at any later moment, but only once. After a read has seen it, later reads must see it too.',
  isScale: true,
  options: [
    answer('none', 'None of them').wrong(
      'Each read is allowed alone. But one moment for the write of $7 must explain all three.',
    ),
    answer('one', 'Read 1').wrong(
      'The write of $7 was never confirmed, so it needn’t have taken effect by then.',
    ),
    answer('two', 'Read 2').wrong(
      'A timeout doesn’t cancel a write. It may take effect after the client has stopped waiting.',
    ),
    answer('three', 'Read 3').right('Read 2 shows that the price was $7 by 110, and nothing set it back.'),
  ],
});
