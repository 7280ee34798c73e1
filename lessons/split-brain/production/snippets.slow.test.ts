import type { Etcd3 } from 'etcd3';
import { expect, it, vi } from 'vitest';
import { readStatements, resetDatabase } from '#/course/author/postgres.fixture';
import { tryLock } from './lock';

const broken = readStatements(new URL('broken.sql', import.meta.url), ['check', 'book']);
const fixed = readStatements(new URL('fixed.sql', import.meta.url), ['raise', 'read', 'book']);
const fence = readStatements(new URL('fence.sql', import.meta.url), ['check']);
const compareAndSet = readStatements(new URL('compare-and-set.sql', import.meta.url), ['book']);

const createTables = () =>
  resetDatabase(
    'CREATE TABLE fence (token bigint NOT NULL); INSERT INTO fence VALUES (1)',
    'CREATE TABLE tables (id int PRIMARY KEY, guest text); INSERT INTO tables VALUES (12, NULL)',
  );
const GUESTS = 'SELECT guest FROM tables';

it.each([
  ['broken', 'Nora', broken.book, []],
  ['fixed', 'Bob', fixed.book, [1, 'Nora']],
])('if A pauses before its write and B books, the %s version seats %s', async (_, guest, sql, values) => {
  const db = await createTables();
  expect((await db.query(broken.check, [1])).rows).toHaveLength(1);
  await db.query(fixed.book, [2, 'Bob']);
  await db.query(sql, values);
  expect((await db.query(GUESTS)).rows).toEqual([{ guest }]);
});

/** Each order of three statements of leader 0 and three of leader 1. */
const ORDERS = Array.from({ length: 64 }, (_, i) => i.toString(2).padStart(6, '0')).filter(
  (order) => order.replaceAll('0', '') === '111',
);

it('the fix confirms exactly one booking, however the statements of two leaders interleave', async () => {
  for (const order of ORDERS) {
    const db = await createTables();
    const confirmed: { guest: string }[] = [];
    async function* book(token: number, guest: string) {
      if ((await db.query(fixed.raise, [token])).rowCount === 0) return;
      yield;
      if ((await db.query(fixed.read)).rows[0].guest !== null) return;
      yield;
      if ((await db.query(fixed.book, [token, guest])).rowCount === 1) confirmed.push({ guest });
    }
    const [a, b] = [book(1, 'Nora'), book(2, 'Bob')];
    for (const turn of order) await (turn === '0' ? a : b).next();
    expect(confirmed, order).toEqual((await db.query(GUESTS)).rows);
  }
});

it('the fence accepts a token until a higher one has been used', async () => {
  const db = await createTables();
  expect((await db.query(fence.check)).rowCount).toBe(1);
  await db.query(fixed.book, [2, 'Bob']);
  expect((await db.query(fence.check)).rowCount).toBe(0);
});

it('compare-and-set books only a free table', async () => {
  const db = await createTables();
  expect((await db.query(compareAndSet.book)).rowCount).toBe(1);
  await db.query("UPDATE tables SET guest = 'Bob'");
  expect((await db.query(compareAndSet.book)).rowCount).toBe(0);
});

it('gives up its lease if the reply is lost, because it may hold the lock without knowing', async () => {
  const lease = { grant: async () => '7', revoke: vi.fn() };
  const etcd = {
    lease: () => lease,
    put: () => ({ value: () => ({ lease() {} }) }),
    // biome-ignore lint/suspicious/noThenProperty: etcd3 names its method so.
    if: () => ({ then: () => ({ commit: () => Promise.reject(new Error('Lost')) }) }),
  };
  await expect(tryLock(etcd as unknown as Etcd3, 'lock')).rejects.toThrow('Lost');
  expect(lease.revoke).toHaveBeenCalledOnce();
});
