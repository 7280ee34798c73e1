import assert from 'node:assert/strict';
import pg from 'pg';
import type { Database } from '#/tooling/real/servers';
import { type Experiment, queryNumber, readStatements, waitFor } from '#/tooling/real/testbed';
import * as broken from './broken';
import * as fixed from './fixed';

const position = readStatements(new URL('position.sql', import.meta.url), ['stored', 'term']);

const ROWS = 200;
const COUNT = 'SELECT count(*) FROM orders';
const CHECKPOINT_TERM = 'SELECT timeline_id FROM pg_control_checkpoint()';

/** Returns a standby as `choose` takes it, or null if it has no final position yet. */
async function readPosition({ pool, config }: Database) {
  const options = { ...config, replication: 'database' };
  const db = new pg.Client(options);
  await db.connect();
  try {
    const [row] = (await db.query(position.stored)).rows;
    const [{ timeline }] = (await db.query(position.term)).rows;
    return row ? { pool, isUp: true, term: Number(timeline), stored: Number(row.stored) } : null;
  } finally {
    await db.end();
  }
}

export default {
  snippets: ['broken.ts', 'fixed.ts', 'position.sql'],
  fault:
    'After an earlier failover, each commit waited for either of two standbys. We cut one standby off halfway, then killed the primary and promoted the standby that the code chose.',
  harm: 'confirmed rows were lost',
  async run(testbed, side) {
    const follow = (name: string, port: number) => testbed.startPostgres({ standby: { name, port } });
    const oldPrimary = await testbed.startPostgres({
      settings: "synchronous_standby_names = 'ANY 1 (b, c)'",
    });
    const primary = await follow('a', oldPrimary.config.port);
    const link = await testbed.startProxy(primary.config.port);
    const [b, c] = [await follow('b', link.port), await follow('c', primary.config.port)];
    await oldPrimary.kill();
    await primary.pool.query('SELECT pg_promote()');
    await primary.pool.query('CHECKPOINT');

    await primary.pool.query('CREATE TABLE orders (id int)');
    for (let id = 1; id <= ROWS; id++) {
      await primary.pool.query('INSERT INTO orders VALUES ($1)', [id]);
      if (id !== ROWS / 2) continue;
      for (const { pool } of [b, c])
        await waitFor('a standby to catch up', async () => (await queryNumber(pool, COUNT)) === id);
      await b.pool.query('CHECKPOINT');
      await c.pool.query('SELECT pg_wal_replay_pause()');
      link.cut();
    }
    await primary.kill();
    for (const { pool } of [b, c]) {
      await pool.query("ALTER SYSTEM SET primary_conninfo = ''");
      await pool.query('SELECT pg_reload_conf()');
    }

    // Only c has all rows, but neither its checkpoint nor its replay shows that yet.
    assert.deepEqual(await Promise.all([b, c].map(({ pool }) => queryNumber(pool, CHECKPOINT_TERM))), [2, 1]);
    assert.equal(await readPosition(c), null);
    await c.pool.query('SELECT pg_wal_replay_resume()');

    const replicas = await Promise.all(
      [b, c].map((standby) => waitFor('a position', () => readPosition(standby))),
    );
    for (const { term } of replicas) assert.equal(term, 2);
    const choice = side === 'bug' ? broken.choose(replicas) : fixed.choose(replicas, 1);
    const promoted = replicas.find((replica) => replica === choice);
    if (!promoted) throw new Error('No replica was chosen.');
    await promoted.pool.query('SELECT pg_promote()');
    return { harmed: ROWS - (await queryNumber(promoted.pool, COUNT)), total: ROWS };
  },
} satisfies Experiment;
