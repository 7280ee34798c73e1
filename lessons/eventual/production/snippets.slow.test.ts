import { expect, it } from 'vitest';
import { readStatements, resetDatabase } from '#/course/author/postgres.fixture';

const broken = readStatements(new URL('broken.sql', import.meta.url), ['merge']);
const fixed = readStatements(new URL('fixed.sql', import.meta.url), ['merge']);

// Both phones start with ham. Kim adds cheese. Later, Sam removes the ham and adds basil.
const syncOrders = [
  ['kim', 'sam'],
  ['sam', 'kim'],
  ['kim', 'sam', 'kim'],
] as const;

it.each(syncOrders.map((phones) => ({ phones })))(
  'only the broken version loses the cheese after syncing $phones',
  async ({ phones }) => {
    const db = await resetDatabase(
      "CREATE TABLE lists AS SELECT 1 AS id, ARRAY['ham'] AS items, 0 AS changed_at",
      'CREATE TABLE items (id text PRIMARY KEY, list int NOT NULL, name text NOT NULL, removed boolean NOT NULL)',
    );
    const lists = { kim: [1, ['ham', 'cheese'], 1], sam: [1, ['basil'], 2] };
    const items = {
      kim: [
        ['a', 1, 'ham', false],
        ['b', 1, 'cheese', false],
      ],
      sam: [
        ['a', 1, 'ham', true],
        ['c', 1, 'basil', false],
      ],
    };
    for (const phone of phones) {
      await db.query(broken.merge, lists[phone]);
      for (const item of items[phone]) await db.query(fixed.merge, item);
    }
    expect((await db.query('SELECT items FROM lists')).rows).toEqual([{ items: ['basil'] }]);
    expect((await db.query('SELECT name FROM items WHERE NOT removed ORDER BY name')).rows).toEqual([
      { name: 'basil' },
      { name: 'cheese' },
    ]);
  },
);
