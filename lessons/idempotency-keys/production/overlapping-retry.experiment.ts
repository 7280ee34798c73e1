import assert from 'node:assert/strict';
import type { Pool, PoolClient } from 'pg';
import { type Experiment, queryNumber, readStatements, waitForBlockedQuery } from '#/tooling/real/testbed';

const schema = readStatements(new URL('schema.sql', import.meta.url), ['accounts', 'charges']);
const broken = readStatements(new URL('broken.sql', import.meta.url), ['check', 'charge']);
const fixed = readStatements(new URL('fixed.sql', import.meta.url), ['index', 'charge', 'result']);

const CUSTOMERS = 50;

export default {
  snippets: ['broken.sql', 'fixed.sql', 'schema.sql'],
  fault: 'We sent each retry on a second connection, before the first try had committed.',
  harm: 'customers were charged twice',
  async run(testbed, side) {
    const { pool } = await testbed.createDatabase(`
      ${schema.accounts}; ${schema.charges};
      INSERT INTO accounts SELECT generate_series(1, ${CUSTOMERS}), 5000`);
    if (side === 'fix') await pool.query(fixed.index);
    async function charge(db: Pool | PoolClient, key: string, account: number) {
      if (side === 'fix') await db.query(fixed.charge, [key, account, 1000]);
      else if ((await db.query(broken.check, [key])).rowCount === 0)
        await db.query(broken.charge, [key, account, 1000]);
    }

    const first = await pool.connect();
    for (let account = 1; account <= CUSTOMERS; account++) {
      const key = crypto.randomUUID();
      await first.query('BEGIN');
      await charge(first, key, account);
      const retry = charge(pool, key, account);
      await waitForBlockedQuery(pool);
      await first.query('COMMIT');
      await retry;
      if (side === 'fix')
        assert.deepEqual((await pool.query(fixed.result, [key, account])).rows, [
          { cents: '1000', declined: false },
        ]);
    }
    first.release();
    const count = (condition: string) =>
      queryNumber(pool, `SELECT count(*) FROM accounts WHERE ${condition}`);
    assert.equal(await count('cents > 4000'), 0, 'A customer was never charged.');
    return { harmed: await count('cents < 4000'), total: CUSTOMERS };
  },
} satisfies Experiment;
