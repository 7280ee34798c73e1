import type { Job } from 'bullmq';
import type { Pool } from 'pg';

declare const render: (id: string) => string;
// ---cut---
export async function printBook(
  db: Pool,
  { data: { id } }: Job<{ id: string }>,
) {
  const pdf = render(id); // blocks
  // order_id is UNIQUE and NOT NULL.
  await db.query(
    `INSERT INTO prints (order_id, pdf)
     VALUES ($1, $2)
     ON CONFLICT (order_id) DO NOTHING`,
    [id, pdf],
  );
}
