import type { Pool } from 'pg';

type Dbs = { primary: Pool; replica: Pool };
// ---cut---
export async function read(
  db: Dbs,
  msSinceWrite: number,
  sql: string,
) {
  const isSafe = msSinceWrite >= 2000;
  if (isSafe) return db.replica.query(sql);
  return db.primary.query(sql);
}
