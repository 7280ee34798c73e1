import { afterEach, expect, it, vi } from 'vitest';
import { resetDatabase } from '#/course/author/postgres.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

afterEach(() => vi.restoreAllMocks());

const createOrders = () => resetDatabase('CREATE TABLE orders (id text PRIMARY KEY, item text)');
const ITEMS = 'SELECT item FROM orders ORDER BY item';

it.each([
  ['broken', ['tea'], broken.save],
  ['fixed', ['cake', 'tea'], fixed.save],
])('of two orders in one millisecond, the %s version keeps %j', async (_, items, save) => {
  const db = await createOrders();
  vi.spyOn(Date, 'now').mockReturnValue(1_700_000_000_408);
  await save(db, 'cake');
  await save(db, 'tea');
  expect((await db.query(ITEMS)).rows).toEqual(items.map((item) => ({ item })));
});

it('the fixed version fails and keeps the first order if an ID does repeat', async () => {
  const db = await createOrders();
  vi.spyOn(crypto, 'randomUUID').mockReturnValue(crypto.randomUUID());
  await fixed.save(db, 'cake');
  await expect(fixed.save(db, 'tea')).rejects.toThrow('duplicate key value violates unique constraint');
  expect((await db.query(ITEMS)).rows).toEqual([{ item: 'cake' }]);
});
