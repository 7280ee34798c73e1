import { describe, expect, it } from 'vitest';
import { debugRun } from '../../debugger/debug-run';
import { getFaultFreeRun } from '../../exercise-run';
import { host } from '../../exercises.fixture';
import { testDesign } from '../design.fixture';
import { loadDesign } from '../load-design';
import { run, TAKE, write } from './blocks.fixture';

describe('a role', () => {
  it('runs on the nodes with its name', async () => {
    const roles = "node.role('worker', () => log(node.id)); node.role(['app', 'worker2'], () => log(0));";
    expect(await run('', roles)).toEqual([0, 'worker1', 'worker2', 0]);
  });
});

it('shows the debugger a role’s variables and the contents of the blocks', async () => {
  const rest = "node.role('worker', () => { let jobs = 0; queue.consume('jobs', () => { jobs++; }); });";
  const body = "await queue.send('jobs', 7); await service.call('pay', 8); await db.delete('stock', {});";
  const program = await loadDesign(host, write(body, rest));
  const { steps } = await debugRun(program, getFaultFreeRun(program.exercise));
  const list = (node: string, store: 'disk' | 'variables', name: string) =>
    steps.flatMap((step) => {
      const value = step.node === node ? step[store]?.[name] : undefined;
      return value === undefined ? [] : [value?.summary ?? null];
    });
  expect(list('worker1', 'variables', 'jobs')).toEqual(['0', '1']);
  expect(list('app', 'variables', 'jobs')).toEqual([]);
  expect(list('db', 'disk', "stock 'tea'")).toEqual(["{ id: 'tea', count: 5 }", null]);
  expect(list('queue', 'disk', 'jobs 1')).toEqual([
    expect.stringContaining('pending'),
    expect.stringContaining('done'),
  ]);
  expect(list('service', 'disk', 'pay 1')).toEqual([expect.stringContaining('body: 8')]);
});

describe('a check', () => {
  const test = (body: string, check: string) =>
    testDesign(
      write(body, "queue.consume('jobs', () => { throw new Error(); });", { always: `{ Rule: ${check} }` }),
      {
        randomSchedules: 0,
      },
    );
  const isBalanced = '({ tables }) => tables.stock[0].count + tables.users.length === 5';

  it('sees the initial rows, and never half of a transaction', async () => {
    const writes = (target: string) => `await ${target}.${TAKE}; await ${target}.insert('users', {});`;
    expect(await test(`await db.transaction(async (tx) => { ${writes('tx')} });`, isBalanced)).toMatchObject({
      verdict: 'passed',
    });
    expect(await test(writes('db'), isBalanced)).toMatchObject({
      sentence: "“Rule” became false when the database committed { id: 'tea', count: 4 } to “stock”.",
    });
  });

  it('sees a message that the queue gave up on', async () => {
    const check = "({ queues }) => queues.jobs.every(({ status }) => status !== 'dead')";
    expect(await test("await queue.send('jobs', 1);", check)).toMatchObject({
      sentence: expect.stringContaining('gave up on message 1'),
    });
  });
});

it('leaves the blocks’ names to a design that declares none', async () => {
  const source = `design({ nodes: ['db', 'queue'], calls: [['db', 'go']], outputs: { service: ['db'] },
      always: { Rule: ({ outputs }) => outputs.service.length < 2 } });
    const queue = [1];
    node.on('go', () => service.add(queue));`;
  expect(await testDesign(source, { randomSchedules: 0 })).toMatchObject({ verdict: 'passed' });
});
