import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Job, Queue, Worker } from 'bullmq';
import pg from 'pg';
import type { RedisServer } from '#/tooling/real/servers';
import { type Experiment, queryNumber, report, waitFor } from '#/tooling/real/testbed';
import * as fixed from './print-once';
import * as broken from './print-twice';

const ORDERS = 5;
const SNIPPETS = { bug: broken, fix: fixed };

/** Blocks its event loop in each `render`, so it signals through files in `folder`. Reports each finished job. */
export function runSlowWorker(
  side: 'bug' | 'fix',
  database: pg.ClientConfig,
  connection: RedisServer['config'],
  folder: string,
) {
  function render(id: string) {
    writeFileSync(join(folder, `started-${id}`), '');
    const pause = new Int32Array(new SharedArrayBuffer(4));
    while (!existsSync(join(folder, `finish-${id}`))) Atomics.wait(pause, 0, 0, 20);
    return 'slow';
  }
  Object.assign(globalThis, { render });
  const db = new pg.Pool(database);
  const printBook = (job: Job) => SNIPPETS[side].printBook(db, job).then(() => report(job.data.id));
  return new Worker('books', printBook, {
    connection,
    lockDuration: 500,
    skipStalledCheck: true,
    autorun: false,
  })
    .on('error', console.error)
    .run();
}

export default {
  snippets: ['print-twice.ts', 'print-once.ts'],
  fault:
    'We made `render` block a BullMQ worker until its job had stalled, and a second worker had finished it.',
  harm: 'books were printed twice',
  async run(testbed, side) {
    const { pool, config } = await testbed.createDatabase(
      `CREATE TABLE prints (order_id bigint ${side === 'fix' ? 'UNIQUE NOT NULL' : ''}, pdf text)`,
    );
    const connection = (await testbed.startRedis()).config;
    const queue = new Queue('books', { connection });
    testbed.defer(() => queue.close());
    const folder = testbed.createFolder();
    const slowWorker = testbed.fork(import.meta.url, runSlowWorker, side, config, connection, folder);
    Object.assign(globalThis, { render: () => 'quick' });
    const printBook = (job: Job) => SNIPPETS[side].printBook(pool, job);

    for (let id = 1; id <= ORDERS; id++) {
      await queue.add('print', { id: String(id) });
      await waitFor('the slow worker to start', () => existsSync(join(folder, `started-${id}`)));
      const worker = new Worker('books', printBook, { connection, stalledInterval: 200 });
      testbed.defer(() => worker.close());
      await waitFor('the second run', async () => (await queue.getCompletedCount()) === id);
      await worker.close();
      writeFileSync(join(folder, `finish-${id}`), '');
      assert.equal(await slowWorker.receive(), String(id));
    }

    const total = await queryNumber(pool, 'SELECT count(DISTINCT order_id) FROM prints');
    assert.equal(total, ORDERS, 'A book was never printed.');
    return { harmed: (await queryNumber(pool, 'SELECT count(*) FROM prints')) - total, total };
  },
} satisfies Experiment;
