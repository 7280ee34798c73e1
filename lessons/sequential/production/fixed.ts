import type { Pool } from 'pg';

type Dbs = { primary: Pool; replica: Pool };
// ---cut---
// After each commit, store the primary's
// pg_current_wal_insert_lsn() in the session.
export async function pick(
  db: Dbs,
  lsn: string,
) {
  const { rows } = await db.replica.query(
    `SELECT 1
     WHERE pg_last_wal_replay_lsn() >= $1`,
    [lsn],
  ).catch(() => ({ rows: [] })); // it is down
  return rows.length ? db.replica : db.primary;
}
