import type { Pool } from 'pg';

type Refund = {
  offset: number | string;
  customer: string;
};
// ---cut---
// expected: the stored offset as you last read
// or moved it. After 0 rows, drop your batch,
// read the offset, and continue from there.
export async function handle(
  db: Pool,
  { offset, customer }: Refund,
  log: string, // its row in offsets
  expected: number | string,
) {
  // One statement is one transaction.
  const { rowCount } = await db.query(
    `WITH moved AS (
       UPDATE offsets SET next = $1::bigint + 1
       WHERE id = $2 AND next = $3
         AND next <= $1
       RETURNING id
     )
     INSERT INTO payments SELECT $4 FROM moved`,
    [offset, log, expected, customer],
  );
  return rowCount === 1;
}
