import type { Pool } from 'pg';

type Msg = { orderId: number; invoice: string };
// ---cut---
export async function apply(db: Pool, msg: Msg) {
  const { rows } = await db.query(
    `UPDATE orders SET invoice = $2
     WHERE id = $1 RETURNING id`,
    [msg.orderId, msg.invoice],
  );
  // No row: the order hasn't arrived yet.
  // Let other messages pass, and retry after
  // a growing, random wait. After a few tries,
  // keep the message, and alert a person.
  return rows.length ? 'ack' : 'retry later';
}
