import { escapeLiteral, type Pool } from 'pg';

// ---cut---
export async function resolve(
  gid: string, // '["trip-17","hotels"]'
  db: Pool,
  log: Pool,
) {
  const [id] = JSON.parse(gid);
  // The first decision in the log is final.
  const { rows } = await log.query(
    `INSERT INTO decisions (id, verb)
     VALUES ($1, 'ROLLBACK')
     ON CONFLICT (id) DO UPDATE
     SET verb = decisions.verb
     RETURNING verb`,
    [id],
  );
  const { verb } = rows[0];
  const name = escapeLiteral(gid);
  await db.query(`${verb} PREPARED ${name}`);
}
