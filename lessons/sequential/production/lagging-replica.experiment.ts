import assert from 'node:assert/strict';
import { connectPostgres } from '#/tooling/real/servers';
import { type Experiment, queryNumber, waitFor } from '#/tooling/real/testbed';
import * as broken from './broken';
import * as fixed from './fixed';

const COMMENTS = 10;
const POST = 'INSERT INTO comments DEFAULT VALUES';
const READ = 'SELECT count(*)::int, pg_is_in_recovery() AS "isReplica" FROM comments';

export default {
  snippets: ['broken.ts', 'fixed.ts'],
  fault: 'We paused the replica, and read each new comment as if 3 s had passed.',
  harm: 'comments were missing for their author',
  async run(testbed, side) {
    const primary = await testbed.startPostgres();
    await primary.pool.query('CREATE TABLE comments ()');
    const replica = await testbed.startPostgres({ standby: { name: 'replica', port: primary.config.port } });
    const db = { primary: primary.pool, replica: replica.pool };
    const user = { lsn: '0/0' };
    const read = async (servers = db) =>
      (await (side === 'bug' ? broken.read(servers, 3000, READ) : fixed.read(servers, user, READ))).rows[0];
    const pause = () =>
      waitFor('replay to pause', async () => {
        await replica.pool.query('SELECT pg_wal_replay_pause()');
        return queryNumber(replica.pool, "SELECT (pg_get_wal_replay_pause_state() = 'paused')::int");
      });

    await pause();
    let harmed = 0;
    for (let count = 1; count <= COMMENTS; count++) {
      await primary.pool.query(POST);
      await fixed.mark(db, user);
      if ((await read()).count !== count) harmed++;
    }

    if (side === 'fix') {
      await replica.pool.query('SELECT pg_wal_replay_resume()');
      // The checkpoint flushes the log. The copy keeps these reads from moving the user's position.
      await waitFor('reads to return to the replica', async () => {
        await primary.pool.query('CHECKPOINT');
        return (await fixed.read(db, { ...user }, READ)).rows[0].isReplica;
      });
      // A friend's comment, seen while the replica is unreachable, must not vanish when the replica is back.
      await pause();
      await primary.pool.query(POST);
      const link = await testbed.startProxy(replica.config.port);
      link.cut();
      const unreachable = connectPostgres(testbed, { ...replica.config, port: link.port }).pool;
      assert.equal((await read({ ...db, replica: unreachable })).count, COMMENTS + 1);
      assert.equal((await read()).count, COMMENTS + 1);
    }
    return { harmed, total: COMMENTS };
  },
} satisfies Experiment;
