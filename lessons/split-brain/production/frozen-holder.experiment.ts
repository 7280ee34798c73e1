import assert from 'node:assert/strict';
import { once } from 'node:events';
import pg from 'pg';
import { type Experiment, readStatements, report, type Testbed, waitFor } from '#/tooling/real/testbed';
import { connect, tryLock } from './lock';

const broken = readStatements(new URL('broken.sql', import.meta.url), ['check', 'book']);
const fixed = readStatements(new URL('fixed.sql', import.meta.url), ['raise', 'read', 'book']);

/** Takes the lock and checks its token. Books a table when the experiment says so. */
export async function holdLock(side: 'bug' | 'fix', database: pg.ClientConfig, url: string, key: string) {
  const [db, etcd] = [new pg.Pool(database), connect([url])];
  const { token } = await waitFor('the lock', () => tryLock(etcd, key));
  assert.equal((await db.query(side === 'bug' ? broken.check : fixed.raise, [token])).rowCount, 1);
  await Promise.all([once(process, 'message'), report('checked')]);
  await (side === 'bug' ? db.query(broken.book) : db.query(fixed.book, [token, 'Nora']));
}

/** With the client's defaults, a member that stops answering blocks `tryLock` forever. */
async function checkSilentMember(testbed: Testbed, url: string) {
  const link = await testbed.startProxy(Number(new URL(url).port));
  const etcd = connect([`127.0.0.1:${link.port}`]);
  testbed.defer(() => etcd.close());
  const { lease } = await waitFor('the lock', () => tryLock(etcd, 'silent'));
  await lease.revoke();
  link.stall();
  await assert.rejects(tryLock(etcd, 'silent'), /DEADLINE_EXCEEDED/);
}

export default {
  snippets: ['broken.sql', 'fixed.sql', 'lock.ts'],
  fault:
    'We froze each lock holder with `SIGSTOP` until its lease had expired and a new holder had booked the table.',
  harm: 'old holders overwrote the booking',
  async run(testbed, side) {
    const [a, b, c] = await testbed.startEtcd();
    // The lock moves around the cluster, so tokens that grow only within a member would fail.
    const handovers = [
      [a, b],
      [b, c],
      [c, a],
    ] as const;
    const guests = await Promise.all(
      handovers.map(async ([from, to], i) => {
        const { pool, config } = await testbed.createDatabase(`
          CREATE TABLE fence AS SELECT 0::bigint AS token;
          CREATE TABLE tables AS SELECT 12 AS id, NULL::text AS guest`);
        const key = `lock-${i}`;
        const holder = testbed.fork(import.meta.url, holdLock, side, config, from.url, key);
        await holder.receive();
        holder.child.kill('SIGSTOP');
        const { lease, token } = await waitFor('the lease to expire', () => tryLock(to.etcd, key));
        testbed.defer(() => lease.release());
        assert.equal((await pool.query(fixed.raise, [token])).rowCount, 1);
        assert.deepEqual((await pool.query(fixed.read)).rows, [{ guest: null }]);
        assert.equal((await pool.query(fixed.book, [token, 'Bob'])).rowCount, 1);
        holder.child.kill('SIGCONT');
        holder.child.send('book');
        assert.equal(await holder.exited, 0, holder.getLog());
        return (await pool.query('SELECT guest FROM tables')).rows[0].guest;
      }),
    );
    if (side === 'fix') await checkSilentMember(testbed, a.url);
    return { harmed: guests.filter((guest) => guest !== 'Bob').length, total: guests.length };
  },
} satisfies Experiment;
