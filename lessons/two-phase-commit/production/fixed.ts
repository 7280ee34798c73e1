import { escapeLiteral, type Pool } from 'pg';

// ---cut---
// The first decision is final. The coordinator
// must call this too, and follow the result.
export async function decide(
  log: Pool,
  id: string, // the primary key, never reused
  verb: 'COMMIT' | 'ROLLBACK',
) {
  const { rows } = await log.query(
    `INSERT INTO decisions VALUES ($1, $2)
     ON CONFLICT (id) DO UPDATE
     SET verb = decisions.verb RETURNING verb`,
    [id, verb],
  );
  return rows[0].verb;
}

// Only for this coordinator's transactions.
export async function resolve(
  gid: string, // '["trip-17","hotels"]'
  db: Pool,
  log: Pool,
) {
  const [id] = JSON.parse(gid);
  const verb = await decide(log, id, 'ROLLBACK');
  const name = escapeLiteral(gid);
  await db.query(`${verb} PREPARED ${name}`);
}
