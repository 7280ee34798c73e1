import assert from 'node:assert/strict';
import { once } from 'node:events';
import { Agent, createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type Experiment, report } from '#/tooling/real/testbed';
import * as broken from './broken';
import * as fixed from './fixed';

const CALLERS = 10;
const RESPONSE_MS = 100;
/** 40 s of requests, which is far longer than the fix waits. */
const MAX_BUSY_REQUESTS = 400;

export async function serve(side: 'bug' | 'fix') {
  const server = createServer((_, response) => setTimeout(() => response.end(), RESPONSE_MS));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  await Promise.all([once(process, 'SIGTERM'), report((server.address() as AddressInfo).port)]);
  void (side === 'bug' ? broken : fixed).onSigterm(server);
  await report('stopping');
  await new Promise(() => {});
}

/** Resolves to whether the request was answered. */
const call = (port: number, agent: Agent) =>
  new Promise<boolean>((resolve) => {
    get({ host: '127.0.0.1', port, agent }, (reply) => reply.resume().on('end', () => resolve(true))).on(
      'error',
      () => resolve(false),
    );
  });

export default {
  snippets: ['broken.ts', 'fixed.ts'],
  fault: 'We sent `SIGTERM`, and then called the server’s old address.',
  harm: 'callers got an error',
  async run(testbed, side) {
    const server = testbed.fork(import.meta.url, serve, side);
    const port = await server.receive<number>();
    server.child.kill('SIGTERM');
    await (side === 'bug' ? server.exited : server.receive());
    const answers = await Promise.all(Array.from({ length: CALLERS }, () => call(port, new Agent())));

    // Two callers, because the server closes a connection that happens to be idle.
    const keepBusy = async () => {
      const agent = new Agent({ keepAlive: true });
      testbed.defer(() => agent.destroy());
      for (let requests = 0; await call(port, agent); requests++)
        assert(requests < MAX_BUSY_REQUESTS, 'A keep-alive caller stops the server from shutting down.');
    };
    await Promise.all([keepBusy(), keepBusy()]);
    assert.equal(await server.exited, 0, server.getLog());
    return { harmed: answers.filter((isAnswered) => !isAnswered).length, total: CALLERS };
  },
} satisfies Experiment;
