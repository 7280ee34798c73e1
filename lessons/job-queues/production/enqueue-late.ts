import type { Queue } from 'bullmq';
import type { ClientBase } from 'pg';

// ---cut---
export async function placeOrder(
  db: ClientBase,
  queue: Queue,
  id: string,
) {
  await db.query('BEGIN');
  try {
    await db.query(
      'INSERT INTO orders (id) VALUES ($1)',
      [id],
    );
    await db.query('COMMIT');
  } catch (error) {
    await db.query('ROLLBACK').catch(() => {});
    throw error; // the order may be saved
  }
  // A crash or an error here loses the job.
  await queue.add('print', { id }, {
    // The job must be safe to repeat.
    attempts: 10, // by default, no retry
    backoff: {
      type: 'exponential',
      delay: 1000,
      jitter: 1, // by default, none
    },
  });
}
