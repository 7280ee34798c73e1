import type { Pool } from 'pg';

type Row = { id: string; message: string };
declare const send: (row: Row, signal: AbortSignal) => Promise<void>;
// ---cut---
// The receiver must ignore a repeated id.
export async function relay(db: Pool) {
  const { rows } = await db.query<Row>(
    `SELECT id, message FROM outbox
     ORDER BY id LIMIT 100`,
  );
  for (const row of rows) {
    // Throws unless the message is confirmed.
    await send(row, AbortSignal.timeout(5000));
    await db.query(
      'DELETE FROM outbox WHERE id = $1',
      [row.id],
    );
  }
}
