import type { Pool } from 'pg';

type Dbs = { primary: Pool };
// ---cut---
// Cancel with the same condition on status.
// After a timeout, 0 rows may mean that your
// own first try has claimed the order.
export async function claim(
  db: Dbs,
  id: number,
) {
  const { rows } = await db.primary.query(
    `UPDATE orders SET status = 'shipping'
     WHERE id = $1 AND status = 'paid'
     RETURNING id`,
    [id],
  );
  return rows.length === 1; // ship only if true
}
