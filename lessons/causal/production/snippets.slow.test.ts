import { expect, it } from 'vitest';
import { loseReply } from '#/course/author/faults.fixture';
import { resetDatabase } from '#/course/author/postgres.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

/** Delivers an invoice before its order, and again afterwards unless it was acknowledged. Returns the orders. */
async function deliverOutOfOrder(apply: typeof broken.apply) {
  const db = await resetDatabase('CREATE TABLE orders (id int PRIMARY KEY, invoice text)');
  const message = { orderId: 1, invoice: 'INV-7' };
  let outcome = await apply(db, message);
  await db.query('INSERT INTO orders (id) VALUES (1)');
  if (outcome !== 'ack') outcome = await apply(db, message);
  expect(outcome).toBe('ack');
  return (await db.query('SELECT invoice FROM orders')).rows;
}

it('only the broken version loses an invoice that overtakes its order', async () => {
  expect(await deliverOutOfOrder(broken.apply)).toEqual([{ invoice: null }]);
  expect(await deliverOutOfOrder(fixed.apply)).toEqual([{ invoice: 'INV-7' }]);
});

it('the fixed version acknowledges a repeated invoice for an order with a bigint ID', async () => {
  const db = await resetDatabase('CREATE TABLE orders AS SELECT 5000000000 AS id, NULL::text AS invoice');
  const apply = () => fixed.apply(db, { orderId: 5_000_000_000, invoice: 'INV-7' });
  expect([await apply(), await apply()]).toEqual(['ack', 'ack']);
});

it('the fixed version acknowledges nothing after two lost replies, and then the repeat', async () => {
  const db = await resetDatabase('CREATE TABLE orders AS SELECT 1 AS id, NULL::text AS invoice');
  const apply = () => fixed.apply(db, { orderId: 1, invoice: 'INV-7' });
  for (let i = 0; i < 2; i++) {
    loseReply(db);
    await expect(apply()).rejects.toThrow('Connection terminated');
  }
  expect(await apply()).toBe('ack');
});
