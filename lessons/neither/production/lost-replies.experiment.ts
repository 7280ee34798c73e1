import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type Experiment, queryNumber } from '#/tooling/real/testbed';
import * as broken from './broken';
import * as fixed from './fixed';

const CUSTOMERS = 50;
/** The paths that charge nothing. */
const STATUSES: Record<string, number> = { '/declined': 402, '/queued': 202, '/expired': 302, '/login': 200 };

export default {
  snippets: ['broken.ts', 'fixed.ts'],
  fault: 'A proxy in front of a small payment service dropped every fifth reply.',
  harm: 'customers were charged but told “failed”',
  async run(testbed, side) {
    const { charge } = side === 'bug' ? broken : fixed;
    const { pool } = await testbed.createDatabase('CREATE TABLE charges (customer text)');
    const service = createServer(async ({ url }, response) => {
      const status = STATUSES[String(url)] ?? 201;
      if (status === 201) await pool.query('INSERT INTO charges VALUES ($1)', [url]);
      response.writeHead(status, { Location: '/login' }).end();
    }).listen(0, '127.0.0.1');
    testbed.defer(() => service.close());
    await once(service, 'listening');
    const proxy = await testbed.startProxy((service.address() as AddressInfo).port);
    const pay = (path: string) =>
      charge(new Request(`http://127.0.0.1:${proxy.port}${path}`, { method: 'POST' }));

    assert.deepEqual([await pay('/accepted'), await pay('/declined')], ['charged', 'failed']);
    let harmed = 0;
    for (let customer = 1; customer <= CUSTOMERS; customer++) {
      const path = `/${customer}`;
      proxy.dropReplies(customer % 5 === 0);
      if ((await pay(path)) === 'failed')
        harmed += await queryNumber(pool, 'SELECT count(*) FROM charges WHERE customer = $1', [path]);
    }
    if (side === 'fix') {
      proxy.dropReplies(false);
      for (const path of ['/queued', '/expired', '/login']) assert.equal(await pay(path), 'unknown', path);
      proxy.cut();
      assert.equal(await pay('/accepted'), 'unknown');
    }
    return { harmed, total: CUSTOMERS };
  },
} satisfies Experiment;
