import type { Pool } from 'pg';
import { expect, it } from 'vitest';
import { loseReply } from '#/course/author/faults.fixture';
import { resetDatabase } from '#/course/author/postgres.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

/** Order 1 was cancelled on the primary. The replica is a copy of the table from before that. */
async function createDatabases() {
  const primary = await resetDatabase(
    "CREATE TABLE orders AS SELECT id, 'paid' AS status FROM generate_series(1, 2) id",
    'CREATE TABLE stale_orders AS TABLE orders',
    "UPDATE orders SET status = 'cancelled' WHERE id = 1",
  );
  const replica = {
    query: (sql: string, params: unknown[]) => primary.query(sql.replace('orders', 'stale_orders'), params),
  } as Pool;
  return { primary, replica };
}

it('only the broken version ships an order after it was cancelled', async () => {
  const db = await createDatabases();
  expect(await broken.mayShip(db, 1)).toBe(true);
  expect(await fixed.claim(db, 1)).toBe(false);
});

it('the fixed version claims a paid order once', async () => {
  const db = await createDatabases();
  expect([await fixed.claim(db, 2), await fixed.claim(db, 2)]).toEqual([true, false]);
});

it('after a lost reply, the fixed version refuses an order that its first try has claimed, as it warns', async () => {
  const db = await createDatabases();
  loseReply(db.primary);
  await expect(fixed.claim(db, 2)).rejects.toThrow('Connection terminated');
  expect(await fixed.claim(db, 2)).toBe(false);
});
