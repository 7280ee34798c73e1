import { expect, it } from 'vitest';
import { readStatements, resetDatabase } from '#/course/author/postgres.fixture';

const broken = readStatements(new URL('broken.sql', import.meta.url), ['read', 'book']);
const fixed = readStatements(new URL('fixed.sql', import.meta.url), ['read', 'book']);

/** Two customers both see the last seat, and then both book it. */
async function race({ read, book }: typeof fixed) {
  const db = await resetDatabase('CREATE TABLE shows AS SELECT 1 AS id, 1 AS free');
  const getFree = async () => (await db.query<{ free: number }>(read, [1])).rows[0]?.free;
  expect([await getFree(), await getFree()]).toEqual([1, 1]);
  const booked = [(await db.query(book, [1])).rowCount, (await db.query(book, [1])).rowCount];
  return { booked, free: await getFree() };
}

it('only the broken version sells the last seat twice', async () => {
  expect(await race(broken)).toEqual({ booked: [1, 1], free: -1 });
  expect(await race(fixed)).toEqual({ booked: [1, 0], free: 0 });
});
