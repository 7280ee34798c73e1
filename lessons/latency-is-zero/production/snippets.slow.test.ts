import { afterEach, expect, it, vi } from 'vitest';
import { resetDatabase } from '#/course/author/postgres.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

afterEach(() => vi.restoreAllMocks());

it.each([
  ['broken', 12, broken.load],
  ['fixed', 1, fixed.load],
])('the %s version loads 12 dishes in order with %i queries', async (_, queries, load) => {
  const db = await resetDatabase(
    "CREATE TABLE dishes AS SELECT id, 'dish ' || id AS name FROM generate_series(1, 20) id",
  );
  const query = vi.spyOn(db, 'query');
  // Unsorted, with a repeated ID and an unknown one.
  const ids = [9, 3, 3, 99, 1, 2, 4, 5, 6, 7, 8, 10];
  expect(await load(db, ids)).toEqual(ids.map((id) => (id === 99 ? undefined : { id, name: `dish ${id}` })));
  expect(query).toHaveBeenCalledTimes(queries);
});

it('the fixed version finds dishes whose IDs are bigint', async () => {
  const db = await resetDatabase("CREATE TABLE dishes AS SELECT 7::bigint AS id, 'soup' AS name");
  expect(await fixed.load(db, [7, '7'])).toEqual(Array(2).fill({ id: '7', name: 'soup' }));
});

it('the fixed version needs each ID as PostgreSQL prints it, as the page warns', async () => {
  const id = 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11';
  const db = await resetDatabase(`CREATE TABLE dishes AS SELECT '${id}'::uuid AS id`);
  expect(await fixed.load(db, [id, id.toUpperCase()])).toEqual([{ id }, undefined]);
});
