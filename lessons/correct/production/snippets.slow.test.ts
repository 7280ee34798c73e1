import { expect, it } from 'vitest';
import { readStatements, resetDatabase } from '#/course/author/postgres.fixture';

const missingParcels = readStatements(new URL('missing-parcels.sql', import.meta.url), ['select']);

it('finds only orders that were paid over a day ago and have no parcel', async () => {
  const db = await resetDatabase(
    'CREATE TABLE charges (order_id text, paid_at timestamptz)',
    'CREATE TABLE parcels (order_id text)',
    `INSERT INTO charges VALUES
      ('missing', now() - interval '2 days'),
      ('shipped', now() - interval '2 days'),
      ('recent', now()),
      ('unpaid', NULL)`,
    "INSERT INTO parcels VALUES ('shipped'), (NULL)",
  );
  expect((await db.query(missingParcels.select)).rows).toEqual([{ order_id: 'missing' }]);
});
