import assert from 'node:assert/strict';
import { type Job, Queue, Worker } from 'bullmq';
import pg from 'pg';
import type { RedisServer } from '#/tooling/real/servers';
import {
  type Experiment,
  killConnections,
  queryNumber,
  type Testbed,
  waitFor,
  waitForBlockedQuery,
} from '#/tooling/real/testbed';
import * as early from './enqueue-early';
import * as late from './enqueue-late';
import { listenForErrors } from './listen';
import { printBook } from './print-once';

const ORDERS = 5;
const IS_BLOCKED = "wait_event_type = 'Lock'";

/** As the page warns: the order is saved, and the caller gets an error instead of a job. */
async function checkRedisOutage(testbed: Testbed, pool: pg.Pool, config: RedisServer['config']) {
  const link = await testbed.startProxy(config.port);
  const connection = { ...config, port: link.port, enableOfflineQueue: false, commandTimeout: 5000 };
  const queue = new Queue('books', { connection }).on('error', () => {});
  const db = await pool.connect();
  testbed.defer(() => db.release());
  await queue.waitUntilReady();
  const resume = link.stall();
  testbed.defer(() => Promise.all([resume(), queue.close()]));
  await assert.rejects(late.placeOrder(db, queue, '99'), /timed out/);
  assert.equal(await queryNumber(pool, 'SELECT count(*) FROM orders WHERE id = 99'), 1);
}

export default {
  snippets: ['listen.ts', 'enqueue-early.ts', 'enqueue-late.ts', 'print-once.ts'],
  fault:
    'We killed the worker’s database connections once, in the middle of its jobs. The bug is the first `placeOrder`, which sets no `attempts`.',
  harm: 'books were never printed',
  async run(testbed, side) {
    const { pool: admin, config } = await testbed.createDatabase(`
      CREATE TABLE orders (id bigint PRIMARY KEY);
      CREATE TABLE prints (order_id bigint UNIQUE NOT NULL, pdf text)`);
    Object.assign(globalThis, { render: () => 'pdf', log() {} });
    // The testbed's own pool has a listener, which would hide a missing one.
    const pool = new pg.Pool({ ...config, application_name: 'shop', idleTimeoutMillis: 0 });
    listenForErrors(pool);
    testbed.defer(() => void pool.end());
    const connection = (await testbed.startRedis()).config;
    const queue = new Queue('books', { connection });
    const [app, blocker] = [await pool.connect(), await admin.connect()];
    testbed.defer(() => Promise.all([queue.close(), blocker.release(true)]));

    const { placeOrder } = side === 'bug' ? early : late;
    for (let id = 1; id <= ORDERS; id++) await placeOrder(app, queue, String(id));
    await blocker.query('BEGIN; LOCK orders, prints');
    // The ROLLBACK fails too, and must not hide the first error.
    await Promise.all([
      assert.rejects(placeOrder(app, queue, '0'), { code: '57P01' }),
      killConnections(admin, IS_BLOCKED),
    ]);
    app.release();

    const worker = new Worker('books', (job) => printBook(pool, job), { connection, concurrency: ORDERS });
    testbed.defer(() => worker.close(true));
    await waitForBlockedQuery(admin, ORDERS);
    await killConnections(admin, IS_BLOCKED);
    await blocker.query('COMMIT');
    await waitFor(
      'the jobs to end',
      async () => (await queue.getJobCountByTypes('completed', 'failed')) === ORDERS,
    );
    await worker.close();

    if (side === 'fix') {
      await killConnections(admin, "application_name = 'shop'");
      await waitFor('the pool to drop its idle connections', () => pool.totalCount === 0);
      await assert.rejects(printBook(pool, { data: {} } as Job), /not-null constraint/);
      await checkRedisOutage(testbed, pool, connection);
    }
    return { harmed: ORDERS - (await queryNumber(admin, 'SELECT count(*) FROM prints')), total: ORDERS };
  },
} satisfies Experiment;
