import type { Pool } from 'pg';
import { expect, it } from 'vitest';
import { loseReply } from '#/course/author/faults.fixture';
import { resetDatabase } from '#/course/author/postgres.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

const READ = 'SELECT body FROM comments';

/** There is only one database, so the replica is a copy of the table, and of the position at which it was made. */
async function createSite() {
  const primary = await resetDatabase('CREATE TABLE comments (body text)', 'CREATE TABLE copy (body text)');
  let replayedLsn = '0/0';
  const replica = {
    query: (sql: string, params: unknown[]) =>
      primary.query(
        sql.replace('pg_last_wal_replay_lsn()', `'${replayedLsn}'::pg_lsn`).replace('comments', 'copy'),
        params,
      ),
  } as Pool;
  const db = { primary, replica };
  const user = { lsn: '0/0' };
  return {
    db,
    user,
    post: (body: string) => primary.query('INSERT INTO comments VALUES ($1)', [body]),
    read: async () => (await fixed.read(db, user, READ)).rows.map(({ body }) => body),
    async replicate() {
      await primary.query('DELETE FROM copy; INSERT INTO copy TABLE comments');
      replayedLsn = (await primary.query('SELECT pg_current_wal_insert_lsn() AS lsn')).rows[0].lsn;
    },
  };
}

it('only the broken version reads from a replica that lacks the write after 3 s', async () => {
  const { db, user, post, read } = await createSite();
  await post('mine');
  await fixed.mark(db, user);
  expect((await broken.read(db, 3000, READ)).rows).toEqual([]);
  expect(await read()).toEqual(['mine']);
});

it('the fixed version reads from the replica until it fails, and then never goes back to an older state', async () => {
  const { db, user, post, read, replicate } = await createSite();
  await post('mine');
  await fixed.mark(db, user);
  await replicate();
  await post('a friend’s');
  expect(await read()).toEqual(['mine']);
  // The replica's reply with its position.
  loseReply(db.primary);
  expect(await read()).toEqual(['mine', 'a friend’s']);
  expect(await read()).toEqual(['mine', 'a friend’s']);
});

it('the fixed version shows nothing from the primary whose position it could not store', async () => {
  const { db, user, read } = await createSite();
  await fixed.mark(db, user);
  loseReply(db.primary, 2);
  await expect(read()).rejects.toThrow('Connection terminated');
});
