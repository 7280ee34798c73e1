import type { Pool } from 'pg';

type Dbs = { primary: Pool; replica: Pool };
type User = { lsn: string };
// ---cut---
// Also call this after the user's commits.
export async function mark(db: Dbs, user: User) {
  const { rows } = await db.primary.query(
    'SELECT pg_current_wal_insert_lsn() AS lsn',
  );
  user.lsn = rows[0].lsn; // in the session
}

export async function read(
  db: Dbs, // one replica, not a load balancer
  user: User,
  sql: string,
) {
  const { rows } = await db.replica.query(
    `SELECT 1
     WHERE pg_last_wal_replay_lsn() >= $1`,
    [user.lsn],
  ).catch(() => ({ rows: [] })); // it is down
  if (rows.length) return db.replica.query(sql);
  const result = await db.primary.query(sql);
  await mark(db, user); // never go back
  return result;
}
