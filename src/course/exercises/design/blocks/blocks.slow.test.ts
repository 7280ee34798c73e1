import { describe, expect, it } from 'vitest';
import type { FaultEvent } from '#/engine/search/trial';
import type { NodeId } from '#/engine/sim';
import { crash, cut, delay, duplicate, oneWay } from '../../author';
import { host } from '../../exercises.fixture';
import { judgeTrial } from '../../judge-trial';
import { testDesign } from '../design.fixture';
import { loadDesign } from '../load-design';
import { run, TAKE, write } from './blocks.fixture';

const COUNT = "log((await db.get('stock', 'tea')).count);";

describe('the database', () => {
  it('keeps unique keys, which null never breaks', async () => {
    const rows =
      "{ email: 'a' }, { email: 'a' }, { id: 1 }, { room: 1, day: 1 }, { room: 1, day: 2 }, { room: 1, day: 1 }";
    expect(
      await run(`for (const row of [${rows}]) log((await db.insert('users', row))?.id ?? null);
        await db.update('users', { day: 2 }, { day: 1 }).catch(logError);
        log(await db.delete('users', { id: { lt: 4 } })); log(await db.select('users', { email: null }));`),
    ).toEqual([
      1,
      null,
      null,
      3,
      4,
      null,
      expect.stringContaining('unique'),
      2,
      [{ id: 4, room: 1, day: 2 }],
    ]);
  });

  it('lets only one of two compare-and-sets win', async () => {
    const set = "db.update('stock', { id: 'tea', count: 5 }, { count: 4 })";
    expect(await run(`log((await Promise.all([${set}, ${set}])).sort());`)).toEqual([[0, 1]]);
  });

  it('shows a transaction’s writes only to itself, until the commit', async () => {
    const work = `await tx.${TAKE}; log((await tx.get('stock', 'tea')).count); ${COUNT} return 'result';`;
    expect(await run(`log(await db.transaction(async (tx) => { ${work} })); ${COUNT}`)).toEqual([
      4,
      5,
      'result',
      4,
    ]);
  });

  it.each([
    ['loses an update without a lock', '{}', 4],
    ['loses none with forUpdate', '{ forUpdate: true }', 3],
  ])('%s', async (_, options, count) => {
    const take = `db.transaction(async (tx) => {
      const { count } = await tx.get('stock', 'tea', ${options}); await sleep(100);
      await tx.update('stock', {}, { count: count - 1 }); })`;
    expect(await run(`await Promise.all([${take}, ${take}]); ${COUNT}`)).toEqual([count]);
  });

  it.each([
    ['commits', '', false],
    ['rolls back', "throw new Error('no');", true],
  ])('makes an insert wait for the transaction that has its key, which %s', async (_, end, isInserted) => {
    const first = `db.transaction(async (tx) => { await tx.insert('users', { email: 'a' }); await sleep(500); ${end} })`;
    expect(
      await run(
        `${first}.catch(() => {}); await sleep(300); log(!!(await db.insert('users', { email: 'a' })));`,
      ),
    ).toEqual([isInserted]);
  });

  it('commits statements that nobody awaits, and none after a statement has failed', async () => {
    const failing = `await tx.${TAKE}; await tx.get('stock', 'tea', { timeout: 1 }).catch(() => {});`;
    expect(
      await run(`await db.transaction((tx) => { tx.${TAKE}; tx.${TAKE}; }); ${COUNT}
        await db.transaction(async (tx) => { ${failing} }).catch((error) => log(error.name)); ${COUNT}`),
    ).toEqual([3, 'TimeoutError', 3]);
  });

  it('commits late, after a timeout and a read that saw nothing', async () => {
    const body = `await db.transaction(async (tx) => { await tx.${TAKE}; await sleep(1000); })
      .catch((error) => log(error.name)); ${COUNT} await sleep(5000); ${COUNT}`;
    expect(await run(body, '', delay(oneWay(['app'], ['db']), 4000, 1000, 2000))).toEqual([
      'TimeoutError',
      5,
      4,
    ]);
  });

  it('frees the locks of a crashed node after the transaction’s timeout', async () => {
    const body = `await db.transaction(async (tx) => { await tx.${TAKE}; await sleep(900); }, { timeout: 5000 });`;
    const other = `node.role('worker1', async () => { await sleep(600);
      await db.update('stock', {}, { count: { increment: 10 } }).catch((error) => log(error.name));
      ${COUNT} await sleep(3000); ${COUNT} });`;
    expect(await run(body, other, crash('app', 500, 550))).toEqual(['TimeoutError', 5, 15]);
  });

  it('runs a duplicated request once, and keeps its rows in a crash', async () => {
    const faults = [...duplicate(oneWay(['app'], ['db']), 0, 300), ...crash('db', 500, 600)];
    expect(await run(`await db.${TAKE}; await sleep(900); ${COUNT}`, '', faults)).toEqual([4]);
  });
});

describe('the queue', () => {
  const [first, second, third] = ['worker1 1', 'worker2 2', 'worker1 3'];
  it.each<[string, string, readonly FaultEvent[], string[]]>([
    ['delivers once if the handler returns', '', [], [first]],
    ['redelivers after an error, up to maxAttempts', "throw new Error('no');", [], [first, second, third]],
    ['redelivers while a slow handler runs', 'await sleep(1500);', [], [first, second]],
    ['waits longer after extend', 'extend(2000); await sleep(1500);', [], [first]],
    ['redelivers after a crash', 'await sleep(500);', crash('worker1', 300, 400), [first, second]],
    ['forgets a message after an early ack', 'ack(); await sleep(500);', crash('worker1', 300, 400), [first]],
    ['redelivers if the ack is lost', '', cut(oneWay(['worker1'], ['queue']), 0, 900), [first, second]],
    ['delivers a duplicate', '', duplicate(oneWay(['queue'], ['worker1']), 0, 900), [first, first]],
    ['redelivers after its own crash', 'await sleep(500);', crash('queue', 300, 900), [first, first]],
  ])('%s', async (_, work, faults, deliveries) => {
    const consumer = `queue.consume('jobs', async (_, { attempt, ack, extend }) => { log(node.id + ' ' + attempt); ${work} });`;
    expect(await run("await queue.send('jobs', 'x');", consumer, faults)).toEqual(deliveries);
  });

  it('holds a message back for its delay', async () => {
    const body = "await queue.send('jobs', 'late', { delay: 900 }); await queue.send('jobs', 'soon');";
    expect(await run(body, "queue.consume('jobs', log);")).toEqual(['soon', 'late']);
  });
});

describe('an outside service', () => {
  it('honours a key until it expires, and only with the same body', async () => {
    const pay = (amount: number) =>
      `await service.call('pay', { amount: ${amount} }, { idempotencyKey: 'k' })`;
    expect(
      await run(
        `log(${pay(1)}); log(${pay(1)}); ${pay(2)}.catch(logError); await sleep(3000); log(${pay(1)});`,
      ),
    ).toEqual([{ id: 1 }, { id: 1 }, expect.stringContaining('another body'), { id: 2 }]);
  });

  it('ignores keys unless it supports them, and acts after the caller’s timeout', async () => {
    const send =
      "await service.call('mail', { to: 1 }, { idempotencyKey: 'k' }).catch((error) => log(error.name));";
    const count = "log((await service.find('mail', { to: 1 })).length);";
    expect(await run(`${send} ${count} ${send} await sleep(900); ${count}`)).toEqual([
      'TimeoutError',
      0,
      'TimeoutError',
      2,
    ]);
  });

  it('declines a request without an effect', async () => {
    expect(
      await run(
        "await service.call('pay', { amount: 100 }).catch(logError); log(await service.find('pay'));",
      ),
    ).toEqual(['declined', []]);
  });
});

const withCheck = (check: string) =>
  write("await service.call('pay', { amount: 1 });", '', { always: `{ Rule: ${check} }` });
const withFields = (fields: Record<string, string>, body = '') => write(body, '', fields);

it.each<[string, string, number]>([
  ['Did you mean unique?', withFields({ tables: '{ users: { uniqe: [] } }' }), 4],
  ['same id or unique key', withFields({ tables: '{ users: { rows: [{ id: 1 }, { id: 1 }] } }' }), 4],
  ['short variable name', withFields({ tables: '{ constructor: {} }' }), 4],
  ['adds the node `db`', withFields({ nodes: "['app', 'worker', 'db']" }), 2],
  ['List the nodes that get', withFields({ queues: '{ jobs: {} }' }), 5],
  ['number of milliseconds', withFields({ services: "{ pay: { duration: '3s' } }" }), 6],
  ['so add `tables`', withFields({ tables: '{}' }, "await db.get('users', 1);"), 1],
  ['Rename this variable', write('', 'const queue = [];'), 10],
  ['No node has the role', write('', "node.role('wroker', () => {});"), 10],
  ['Did you mean users?', write("await db.get('user', 1).catch(() => {});"), 9],
  ['Did you mean pay?', write("await service.call('pai');"), 9],
  ['There is no queue', write('', "queue.consume('job', () => {});"), 10],
  ['`id` is undefined', write("await db.delete('users', { id: undefined });"), 9],
  ['must be an object', write("await db.update('users', 7, {});"), 9],
  ['one of eq, ne', write("await db.select('users', { id: { below: 1 } });"), 9],
  ['The options here are', write("await service.call('pay', 1, { idempotencykey: 1 });"), 9],
  ['transaction has ended', write("await (await db.transaction((tx) => tx)).get('users', 1);"), 9],
  ['at most 2000 characters', write("await db.insert('users', { text: 'x'.repeat(3000) });"), 9],
  ['Did you mean pay?', withCheck('({ services }) => !services.pai.length'), 7],
  ['is in `body`', withCheck('({ services }) => services.pay.every((charge) => charge.amount)'), 7],
  ['can’t use `db`', withCheck("() => !db.get('users', 1)"), 7],
])('reports a mistake that says “%s” (%#)', async (text, source, line) => {
  expect(await testDesign(source, { randomSchedules: 0 })).toMatchObject({
    sentence: expect.stringContaining(text),
    line,
  });
});

describe('a flood', () => {
  /** Has no check of its own, which would see every record. */
  const start = async (body: string, fields = {}) => {
    const calls = "[['app', 'write', 1], ['app', 'read']]";
    const source = write('', `node.on('read', () => 1); node.on('write', async () => { ${body} });`, {
      calls,
      always: '{}',
      linearizable: "'register'",
      ...fields,
    });
    const program = await loadDesign(host, source);
    const call = { id: '0', at: 0, node: 'app' as NodeId, op: { f: 'write', value: 1 } };
    return {
      program,
      judge: () => judgeTrial(program, { seed: null, calls: [call], faults: [] }, { stopAt: 'end' }),
    };
  };

  it('stops at the size limit of a collection', async () => {
    const { judge } = await start(
      "for (let i = 0; i < 260; i++) service.call('mail', 1, { timeout: 9000 }); await sleep(1000); for (let i = 0; i < 260; i++) service.call('mail', 1, { timeout: 9000 });",
    );
    expect(judge().violation).toMatchObject({ sentence: expect.stringContaining('at most 500 entries') });
  });

  it('pays for the rows that a statement writes, although its request is small', async () => {
    const tables = '{ stock: { rows: Array.from({ length: 50 }, (_, id) => ({ id })) } }';
    const { program, judge } = await start(
      "for (let i = 0; i < 20; i++) await db.update('stock', {}, { i });",
      { tables },
    );
    program.budget.refill(program.budget.limit - 10_000);
    expect(judge).toThrow('too much computing');
  });
});
