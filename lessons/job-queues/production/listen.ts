import type { Pool } from 'pg';

declare const log: (error: Error) => void;
// ---cut---
// Call this before the pool's first query.
export function listenForErrors(pool: Pool) {
  pool.on('error', log); // while idle
  pool.on('connect', (client) => {
    client.on('error', log); // while in use
  });
}
