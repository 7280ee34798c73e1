import type { Pool } from 'pg';

type Ids = (number | string)[];
type Dish = { id: number | string; name: string };
// ---cut---
// Pass each ID as PostgreSQL prints it, for
// example a UUID in lower case.
export async function load(db: Pool, ids: Ids) {
  const { rows } = await db.query<Dish>(
    'SELECT * FROM dishes WHERE id = ANY($1)',
    [ids],
  );
  // Rows can come back in any order,
  // and pg returns a bigint as a string.
  const byId = new Map(
    rows.map((r) => [String(r.id), r]),
  );
  return ids.map((id) => byId.get(String(id)));
}
