import assert from 'node:assert/strict';
import type { Pool, PoolClient } from 'pg';
import { type Experiment, queryNumber, readStatements, waitForBlockedQuery } from '#/tooling/real/testbed';
import { serializably } from './retry';

const broken = readStatements(new URL('broken.sql', import.meta.url), ['read', 'write']);
const fixed = readStatements(new URL('fixed.sql', import.meta.url), ['sell']);

const ROUNDS = 20;

type Sell = (db: Pool | PoolClient) => Promise<boolean>;

const readThenWrite: Sell = async (db) => {
  const { stock } = (await db.query(broken.read)).rows[0];
  if (stock > 0) await db.query(broken.write, [stock - 1]);
  return stock > 0;
};
const sellAtomically: Sell = async (db) => (await db.query(fixed.sell)).rowCount === 1;

/** Returns whether a second buyer gets the last item too, if they start before the first has committed. */
async function race(pool: Pool, sell: Sell, sellAgain = () => sell(pool)): Promise<boolean> {
  await pool.query('UPDATE items SET stock = 1');
  const first = await pool.connect();
  await first.query('BEGIN');
  assert(await sell(first));
  const second = sellAgain();
  await waitForBlockedQuery(pool);
  await first.query('COMMIT');
  first.release();
  return second;
}

async function checkRetryLoop(pool: Pool) {
  let retries = 0;
  Object.assign(globalThis, { sleep: async () => retries++ });
  assert.equal(await race(pool, readThenWrite, () => serializably(pool, readThenWrite)), false);
  assert.equal(retries, 1);

  await pool.query('UPDATE items SET stock = 1');
  const loseConnection = async (tx: PoolClient) => {
    await readThenWrite(tx);
    await tx.query('SELECT pg_terminate_backend(pg_backend_pid())');
  };
  await assert.rejects(serializably(pool, loseConnection), { code: '57P01' });
  assert.equal(await queryNumber(pool, broken.read), 1);
  assert.equal(pool.idleCount, pool.totalCount, 'A connection has leaked.');
}

export default {
  snippets: ['broken.sql', 'fixed.sql', 'retry.ts'],
  fault: 'We started a second buyer of the last item before the first buyer had committed.',
  harm: 'items were sold twice',
  async run(testbed, side) {
    const { pool } = await testbed.createDatabase('CREATE TABLE items AS SELECT 7 AS id, 1 AS stock');
    let harmed = 0;
    for (let round = 0; round < ROUNDS; round++)
      if (await race(pool, side === 'bug' ? readThenWrite : sellAtomically)) harmed++;
    if (side === 'fix') await checkRetryLoop(pool);
    return { harmed, total: ROUNDS };
  },
} satisfies Experiment;
