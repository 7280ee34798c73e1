import type { Pool } from 'pg';
import { expect, it, vi } from 'vitest';
import { loseReply } from '#/course/author/faults.fixture';
import { resetDatabase } from '#/course/author/postgres.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

/** Delivers one order until it is acknowledged. The fault hits the first delivery. Returns the number of saved orders. */
async function deliver(save: typeof fixed.save, fault: 'lost ack' | 'database down') {
  const db = await resetDatabase('CREATE TABLE orders (id text PRIMARY KEY, pizza text)');
  const downDb = { query: () => Promise.reject(new Error('Connection refused')) } as unknown as Pool;
  let isAcknowledged = false;
  for (let attempt = 0; attempt < 5 && !isAcknowledged; attempt++) {
    const activeFault = attempt === 0 ? fault : null;
    const ack = async () => {
      isAcknowledged = activeFault !== 'lost ack';
    };
    await Promise.allSettled([
      save(activeFault === 'database down' ? downDb : db, { orderId: 'o1', pizza: 'funghi', ack }),
    ]);
  }
  expect(isAcknowledged).toBe(true);
  return (await db.query('SELECT id FROM orders')).rows.length;
}

it('only the broken version saves a redelivered order twice', async () => {
  expect(await deliver(broken.save, 'lost ack')).toBe(2);
  expect(await deliver(fixed.save, 'lost ack')).toBe(1);
});

it('only the broken version loses an order if the insert fails', async () => {
  expect(await deliver(broken.save, 'database down')).toBe(0);
  expect(await deliver(fixed.save, 'database down')).toBe(1);
});

it('the fixed version saves one order if the database’s reply is lost, and then the acknowledgement', async () => {
  const db = await resetDatabase('CREATE TABLE orders (id text PRIMARY KEY, pizza text)');
  const ack = vi.fn(async () => {}).mockRejectedValueOnce(new Error('Lost'));
  const save = () => fixed.save(db, { orderId: 'o1', pizza: 'funghi', ack });
  loseReply(db);
  await expect(save()).rejects.toThrow('Connection terminated');
  expect(ack).not.toHaveBeenCalled();
  await expect(save()).rejects.toThrow('Lost');
  await save();
  expect((await db.query('SELECT id FROM orders')).rows).toEqual([{ id: 'o1' }]);
});
