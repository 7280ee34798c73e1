import assert from 'node:assert/strict';
import { Redis } from 'ioredis';
import type { RedisServer } from '#/tooling/real/servers';
import { type Experiment, type Testbed, waitFor } from '#/tooling/real/testbed';
import * as broken from './broken';
import { coalesce } from './coalesce';
import * as leased from './lease';

const ITEMS = 20;

async function checkRedisOutage(testbed: Testbed, server: RedisServer) {
  const link = await testbed.startProxy(server.config.port);
  const redis = new Redis({ ...server.config, ...leased.OPTIONS, port: link.port }).on('error', () => {});
  testbed.defer(() => redis.disconnect());
  const read = (key: string, duringQuery: () => unknown) => {
    const query = async () => {
      await duringQuery();
      return '10';
    };
    Object.assign(globalThis, { redis, query });
    return leased.read(key);
  };
  await waitFor('a connection', () => redis.ping());

  // The request for the lease times out, and arrives after a writer's delete. It must not allow a set.
  const resume = link.stall();
  assert.equal(await read('late', () => server.redis.del('late').then(resume)), '10');
  await waitFor('the held requests to arrive', () => redis.ping());
  assert.notEqual(await server.redis.get('late'), '10');

  assert.equal(await read('halfway', () => link.cut()), '10');
  assert.equal(await read('down', () => {}), '10');
}

export default {
  snippets: ['broken.ts', 'lease.ts', 'coalesce.ts'],
  fault: 'We changed each price, and deleted its key, just after a reader’s query had returned.',
  harm: 'old prices stayed in the cache',
  async run(testbed, side) {
    const { pool } = await testbed.createDatabase(
      `CREATE TABLE prices AS SELECT id::text, 10::numeric AS price FROM generate_series(0, ${ITEMS}) id`,
    );
    const server = await testbed.startRedis();
    const { redis } = server;
    let queries = 0;
    let afterQuery = async () => {};
    const query = async (key: string) => {
      queries++;
      const { rows } = await pool.query('SELECT price FROM prices WHERE id = $1', [key]);
      await afterQuery();
      return rows[0].price;
    };
    Object.assign(globalThis, { redis, query });
    const read = side === 'bug' ? broken.read : coalesce(leased.read);

    let harmed = 0;
    for (let item = 1; item <= ITEMS; item++) {
      const key = String(item);
      afterQuery = async () => {
        afterQuery = async () => {};
        await pool.query('UPDATE prices SET price = 12 WHERE id = $1', [key]);
        await redis.del(key);
      };
      await read(key);
      if ((await read(key)) !== '12') harmed++;
    }

    if (side === 'fix') {
      afterQuery = () => Promise.reject(new Error('Query failed'));
      await assert.rejects(read('0'), /Query failed/);
      afterQuery = async () => {};
      queries = 0;
      await Promise.all(Array.from({ length: 100 }, () => read('0')));
      assert.equal(await read('0'), '10');
      assert.equal(queries, 1, 'After a failed query, the next one must fill the cache.');
      assert((await redis.ttl('0')) > 10, 'The value needs its own TTL.');
      await checkRedisOutage(testbed, server);
    }
    return { harmed, total: ITEMS };
  },
} satisfies Experiment;
