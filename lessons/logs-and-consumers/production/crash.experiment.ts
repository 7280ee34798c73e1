import assert from 'node:assert/strict';
import { Redis } from 'ioredis';
import pg from 'pg';
import type { RedisServer } from '#/tooling/real/servers';
import {
  crash,
  type Experiment,
  queryNumber,
  readStatements,
  waitForBlockedQuery,
} from '#/tooling/real/testbed';
import * as broken from './broken';
import * as fixed from './fixed';

const schema = readStatements(new URL('schema.sql', import.meta.url), ['offsets', 'payments']);

const LOG = Array.from({ length: 10 }, (_, offset) => ({ offset, customer: `customer ${offset}` }));
const PARTITION = 'refunds-0';

/** Consumes the log from the saved offset. Crashes after paying `crashOffset`, before it tells the broker. */
export async function consume(
  side: 'bug' | 'fix',
  database: pg.ClientConfig,
  broker: RedisServer['config'],
  crashOffset: number | null,
) {
  const [db, redis] = [new pg.Pool(database), new Redis(broker)];
  const commit = (next: number) => (next - 1 === crashOffset ? crash() : redis.set(PARTITION, next));
  Object.assign(globalThis, { consumer: { commit } });
  if (side === 'bug') {
    for (const refund of LOG.slice(Number(await redis.get(PARTITION)))) await broken.handle(db, refund);
    return;
  }
  let expected = await queryNumber(db, 'SELECT next FROM offsets');
  for (const refund of LOG.slice(expected)) {
    assert(await fixed.handle(db, refund, PARTITION, expected), 'A new message was rejected.');
    expected = refund.offset + 1;
    await commit(expected);
  }
}

/** After a rebalance, two consumers can hold the same message. */
async function checkRebalance(pool: pg.Pool) {
  const blocker = await pool.connect();
  await blocker.query('BEGIN; LOCK payments');
  const refund = { offset: '10', customer: 'shared' };
  const results = Promise.all([1, 2].map(() => fixed.handle(pool, refund, PARTITION, '10')));
  await waitForBlockedQuery(pool, 2);
  await blocker.query('COMMIT');
  blocker.release();
  assert.deepEqual((await results).sort(), [false, true]);
}

export default {
  snippets: ['broken.ts', 'fixed.ts', 'schema.sql'],
  fault:
    'We killed the consumer twice, each time just after a payment. Redis stood in for Kafka, and kept the committed offset.',
  harm: 'refunds were paid twice',
  async run(testbed, side) {
    const { pool, config } = await testbed.createDatabase(`
      ${schema.offsets}; ${schema.payments};
      INSERT INTO offsets VALUES ('${PARTITION}', 0)`);
    const broker = await testbed.startRedis();
    const start = (crashOffset: number | null) =>
      testbed.fork(import.meta.url, consume, side, config, broker.config, crashOffset);
    for (const offset of [3, 7]) await start(offset).waitForCrash();
    const last = start(null);
    assert.equal(await last.exited, 0, last.getLog());

    const total = await queryNumber(pool, 'SELECT count(DISTINCT customer) FROM payments');
    assert.equal(total, LOG.length, 'A refund was never paid.');
    const harmed = (await queryNumber(pool, 'SELECT count(*) FROM payments')) - total;
    if (side === 'fix') await checkRebalance(pool);
    return { harmed, total };
  },
} satisfies Experiment;
