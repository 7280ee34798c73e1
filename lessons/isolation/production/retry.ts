import type { Pool, PoolClient } from 'pg';

declare const sleep: (ms: number) => Promise<void>;
type Work<T> = (tx: PoolClient) => Promise<T>;
// ---cut---
// Serialization failure and deadlock.
const ROLLED_BACK = ['40001', '40P01'];

// work may run five times, so it must change
// nothing outside the database.
export async function serializably<T>(
  pool: Pool,
  work: Work<T>,
) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await runOnce(pool, work);
    } catch (error) {
      const { code } = error as { code: string };
      if (!ROLLED_BACK.includes(code))
        throw error;
      if (attempt === 5) throw error;
      const maxMs = 20 * 2 ** attempt;
      await sleep(Math.random() * maxMs);
    }
  }
}

async function runOnce<T>(
  pool: Pool,
  work: Work<T>,
) {
  // pool.query may change connections.
  const tx = await pool.connect();
  // Without a listener, a broken connection
  // would end the process.
  let isBroken = false;
  const onError = () => {
    isBroken = true;
  };
  tx.on('error', onError);
  try {
    await tx.query(
      'BEGIN ISOLATION LEVEL SERIALIZABLE',
    );
    const result = await work(tx); // reads too
    // If work hid an error, COMMIT rolls back.
    const end = await tx.query('COMMIT');
    if (end.command !== 'COMMIT')
      throw new Error('Rolled back');
    return result;
  } catch (error) {
    await tx.query('ROLLBACK').catch(onError);
    throw error;
  } finally {
    tx.off('error', onError);
    tx.release(isBroken);
  }
}
