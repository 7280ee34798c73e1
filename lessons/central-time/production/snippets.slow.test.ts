import { expect, it } from 'vitest';
import { readStatements, resetDatabase } from '#/course/author/postgres.fixture';

const broken = readStatements(new URL('broken.sql', import.meta.url), ['save']);
const fixed = readStatements(new URL('fixed.sql', import.meta.url), ['read', 'save']);

const createOrder = () =>
  resetDatabase(
    'CREATE TABLE orders (id int PRIMARY KEY, status text, updated_at timestamptz, version int)',
    "INSERT INTO orders VALUES (1, 'new', 'epoch', 0)",
  );

/** The second write is 2 ms later, but the first clock is 7 ms fast and the second is 7 ms slow. */
const writes = [
  { status: 'ordered', clock: new Date(1007) },
  { status: 'cancelled', clock: new Date(995) },
];

it('the broken version drops the later write', async () => {
  const db = await createOrder();
  for (const { status, clock } of writes) await db.query(broken.save, [1, status, clock]);
  expect((await db.query(fixed.read, [1])).rows).toMatchObject([{ status: 'ordered' }]);
});

it('the fixed version keeps the later write, and refuses a late repeat of the first', async () => {
  const db = await createOrder();
  for (const { status } of writes) {
    const { rows } = await db.query<{ version: number }>(fixed.read, [1]);
    await db.query(fixed.save, [1, status, rows[0]?.version]);
  }
  expect((await db.query(fixed.save, [1, 'ordered', 0])).rowCount).toBe(0);
  expect((await db.query(fixed.read, [1])).rows).toEqual([{ status: 'cancelled', version: 2 }]);
});
