import type { Pool } from 'pg';

// ---cut---
// If you retry, make the ID a parameter.
export const save = (db: Pool, item: string) =>
  db.query(
    'INSERT INTO orders VALUES ($1, $2)',
    [crypto.randomUUID(), item],
  );
