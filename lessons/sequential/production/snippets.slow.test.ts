import type { Pool } from 'pg';
import { expect, it } from 'vitest';
import { resetDatabase } from '#/course/author/postgres.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

it('only the broken version reads from a replica that lacks the write after 3 s', async () => {
  const database = await resetDatabase('CREATE TABLE comments (body text)');
  const getLsn = async () =>
    (await database.query<{ lsn: string }>('SELECT pg_current_wal_insert_lsn() AS lsn')).rows[0]?.lsn ?? '';
  let replayedLsn = await getLsn();
  await database.query("INSERT INTO comments VALUES ('Hello')");
  const writtenLsn = await getLsn();
  // There is only one database, so the test supplies the replica's position.
  const replica = {
    query: (sql: string, params: unknown[]) =>
      database.query(sql.replace('pg_last_wal_replay_lsn()', `'${replayedLsn}'::pg_lsn`), params),
  } as Pool;
  const db = { primary: database, replica };

  expect(broken.pick(db, 3000)).toBe(replica);
  expect(await fixed.pick(db, writtenLsn)).toBe(database);
  replayedLsn = writtenLsn;
  expect(await fixed.pick(db, writtenLsn)).toBe(replica);
});

it('the query of the fixed version runs unchanged on PostgreSQL', async () => {
  const replica = await resetDatabase();
  const primary = {} as Pool;
  expect(await fixed.pick({ primary, replica }, 'FFFF/0')).toBe(primary);
});

it('the fixed version reads from the primary if the replica is down', async () => {
  const replica = { query: () => Promise.reject(new Error('ECONNREFUSED')) } as unknown as Pool;
  const primary = {} as Pool;
  expect(await fixed.pick({ primary, replica }, '0/1')).toBe(primary);
});
