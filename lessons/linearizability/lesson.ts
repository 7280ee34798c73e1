import { answer, ask, claim, exhibit, option, possibility, run } from '#/course/author';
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
  ask.predict('early-read', 'An operation that starts first', variants.earlyRead, {
    question:
      'Bob starts a read at 0 ms, and B passes it on to A. Alice starts to write 1 at 10 ms. A message takes 80 ms between A and B, and 20 ms elsewhere. What does Bob get?',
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
      question:
        'Bob starts to write 2 at 0 ms, and B passes it on to A. Alice starts to write 1 at 10 ms. A message takes 80 ms between A and B, and 20 ms elsewhere. Later, Alice reads. What happens?',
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
  ask.transfer('cache-delete', 'A cache in front of a database', {
    question:
      'The database is linearizable, and so is the cache. No call fails. A `write` of 2 replaces 1, and returns. Can a `read` that starts afterwards return 1?',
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
  ask.transfer('test-log', 'Reading a consistency test', {
    question:
      'A test ran against one key, which was `off` at first. All times come from one clock, and there were no other writes. Which is the first read that proves that the store isn’t linearizable?',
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
  ask.possibilities('which-are-stale', 'Finding stale reads', {
    replaces: ['stale-reads'],
    question: 'Three clients share one value. All times in this log come from one clock.',
    exhibit: exhibit.log('history.log', [
      'start  end  operation',
      '    0   12  Alice writes 1',
      '   16   26  Bob reads 1',
      '   20   40  Alice writes 2',
      '   34   48  Carol reads 1',
      '   52   64  Alice writes 3',
      '   60   74  Carol reads 2',
      '   70   82  Bob reads 1',
    ]),
    section: 'One moment inside each operation must explain every answer',
    hints: [
      'For each read, find the write whose value it returned. Which writes came later?',
      'A newer write counts only if it ended before the read started.',
      'The write of 2 ends at 40, and the write of 3 ends at 64. Which reads start later and return something older?',
    ],
    reason: 'A read that overlaps a write may miss it. A read that starts after the write has ended may not.',
    items: [
      possibility('carol-first', 'Is Carol’s read of 1 stale?').no(
        'It started at 34, while the write of 2 was still running. So it may return 1.',
      ),
      possibility('carol-second', 'Is Carol’s read of 2 stale?').no(
        'It started at 60, before the write of 3 ended at 64. So it may return 2.',
      ),
      possibility('bob-second', 'Is Bob’s last read stale?').yes(
        'It started at 70, after the writes of 2 and 3 had ended, and still returned 1.',
      ),
    ],
  }),
];
