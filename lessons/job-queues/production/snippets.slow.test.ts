import { type BackoffOptions, Backoffs, type Job, type Queue } from 'bullmq';
import type { ClientBase } from 'pg';
import { afterEach, expect, it, vi } from 'vitest';
import { loseReply } from '#/course/author/faults.fixture';
import { resetDatabase } from '#/course/author/postgres.fixture';
import * as early from './enqueue-early';
import * as late from './enqueue-late';
import * as once from './print-once';
import * as twice from './print-twice';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it.each([
  ['early', early, ['1', '1', '2']],
  ['late', late, ['1', '2']],
])('the %s enqueue, when the second of three commits fails', async (_name, { placeOrder }, expected) => {
  const pool = await resetDatabase('CREATE TABLE orders (id bigint UNIQUE DEFERRABLE INITIALLY DEFERRED)');
  const db = await pool.connect();
  const jobs: string[] = [];
  const queue = { add: async (_job: string, { id }: { id: string }) => jobs.push(id) } as unknown as Queue;
  await placeOrder(db, queue, '1');
  await expect(placeOrder(db, queue, '1')).rejects.toThrow('duplicate key');
  await placeOrder(db, queue, '2');
  db.release();
  expect(jobs).toEqual(expected);
});

it.each([
  ['a check', 2, twice, ''],
  ['a unique constraint', 1, once, 'UNIQUE'],
])('with %s, two overlapping runs insert %i rows', async (_name, count, { printBook }, constraint) => {
  const db = await resetDatabase(`CREATE TABLE prints (order_id bigint ${constraint}, pdf text)`);
  vi.stubGlobal('render', () => 'pdf');
  const job = { data: { id: '9007199254740993' } } as Job;
  await Promise.all([printBook(db, job), printBook(db, job)]);
  const { rows } = await db.query('SELECT order_id AS id FROM prints');
  expect(rows).toEqual(Array(count).fill(job.data));
});

it('BullMQ spreads the retries of jobs that fail together over a range that doubles', async () => {
  const add = vi.fn();
  await late.placeOrder({ query: async () => {} } as unknown as ClientBase, { add } as unknown as Queue, '1');
  const backoff: BackoffOptions = add.mock.lastCall?.[2].backoff;
  const getWaitMs = (attempt: number, draw: number) => {
    vi.spyOn(Math, 'random').mockReturnValue(draw);
    return Backoffs.calculate(backoff, attempt, new Error('Down'), {} as Job);
  };
  expect([getWaitMs(1, 0.25), getWaitMs(1, 0.75), getWaitMs(2, 0.75)]).toEqual([250, 750, 1500]);
});

it('prints once if the replies to two runs are lost', async () => {
  const db = await resetDatabase('CREATE TABLE prints (order_id bigint UNIQUE, pdf text)');
  vi.stubGlobal('render', () => 'pdf');
  for (let i = 0; i < 2; i++) {
    loseReply(db);
    await expect(once.printBook(db, { data: { id: '1' } } as Job)).rejects.toThrow('Connection terminated');
  }
  expect((await db.query('SELECT order_id FROM prints')).rows).toEqual([{ order_id: '1' }]);
});
