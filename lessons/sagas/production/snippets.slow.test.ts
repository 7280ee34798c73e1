import { expect, it } from 'vitest';
import { readStatements, resetDatabase } from '#/course/author/postgres.fixture';

const broken = readStatements(new URL('broken.sql', import.meta.url), ['cancel']);
const fixed = readStatements(new URL('fixed.sql', import.meta.url), ['book', 'cancel']);

async function run(...statements: string[]) {
  const db = await resetDatabase('CREATE TABLE bookings (trip int PRIMARY KEY, status text)');
  for (const sql of statements) await db.query(sql, [17]);
  return (await db.query<{ status: string }>('SELECT status FROM bookings')).rows.map((row) => row.status);
}

it('a booking that arrives after its cancellation succeeds only in the broken version', async () => {
  expect(await run(broken.cancel, fixed.book)).toEqual(['booked']);
  expect(await run(fixed.cancel, fixed.book)).toEqual(['cancelled']);
});

it('the fixed version ignores repeated bookings and cancellations', async () => {
  expect(await run(fixed.book, fixed.book)).toEqual(['booked']);
  expect(await run(fixed.book, fixed.cancel, fixed.cancel, fixed.book)).toEqual(['cancelled']);
});
