import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Experiment, queryNumber, waitFor } from '#/tooling/real/testbed';

const WRITES = 20;
const PRICE = 'SELECT price FROM prices';

export default {
  snippets: ['broken.ini', 'fixed.ini'],
  fault: 'We delayed one standby’s replay of each write, and read from it as soon as the commit returned.',
  harm: 'reads were stale',
  async run(testbed, side) {
    const settings = readFileSync(
      new URL(side === 'bug' ? 'broken.ini' : 'fixed.ini', import.meta.url),
      'utf8',
    );
    const primary = await testbed.startPostgres({ settings });
    const { port } = primary.config;
    await testbed.startPostgres({ standby: { name: 'dub', port } });
    const nyc = await testbed.startPostgres({ standby: { name: 'nyc', port } });
    await primary.pool.query('CREATE TABLE prices AS SELECT 0 AS price');

    let harmed = 0;
    for (let price = 1; price <= WRITES; price++) {
      await waitFor('nyc to catch up', async () => (await queryNumber(nyc.pool, PRICE)) === price - 1);
      await nyc.pool.query('SELECT pg_wal_replay_pause()');
      await waitFor('replay to pause', () =>
        queryNumber(nyc.pool, "SELECT (pg_get_wal_replay_pause_state() = 'paused')::int"),
      );
      const read = primary.pool
        .query('UPDATE prices SET price = $1', [price])
        .then(() => queryNumber(nyc.pool, PRICE));
      // The fix can't commit during the pause, so the pause has to end. Its length doesn't affect the fix's reads.
      await (side === 'bug' ? read : Promise.race([read, sleep(200)]));
      await nyc.pool.query('SELECT pg_wal_replay_resume()');
      if ((await read) !== price) harmed++;
    }

    if (side === 'fix') {
      // As the page warns: without nyc the commit blocks, and cancelling it reports a success.
      await nyc.kill();
      const cancel =
        "SELECT count(pg_cancel_backend(pid)) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
      await Promise.all([
        primary.pool.query('UPDATE prices SET price = 99'),
        waitFor('the commit to block', () => queryNumber(primary.pool, cancel)),
      ]);
      assert.equal(await queryNumber(primary.pool, PRICE), 99);
    }
    return { harmed, total: WRITES };
  },
} satisfies Experiment;
