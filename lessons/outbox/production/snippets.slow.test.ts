import { afterEach, expect, it, vi } from 'vitest';
import { createCall, loseReply, startService } from '#/course/author/faults.fixture';
import { readStatements, resetDatabase } from '#/course/author/postgres.fixture';
import * as cursor from './cursor';
import { relay } from './fixed';

const broken = readStatements(new URL('broken.sql', import.meta.url), ['take']);
const outbox = readStatements(new URL('outbox.sql', import.meta.url), [
  'begin',
  'order',
  'message',
  'commit',
]);

afterEach(() => vi.unstubAllGlobals());

const createTables = () =>
  resetDatabase(
    'CREATE TABLE orders (id int, item text)',
    'CREATE TABLE outbox (id bigserial PRIMARY KEY, message text)',
  );
const crash = () => Promise.reject(new Error('Crash'));

it('the dual write leaves a saved order when the message fails', async () => {
  const save = vi.fn();
  vi.stubGlobal('order', { id: 2 });
  vi.stubGlobal('database', { save });
  vi.stubGlobal('warehouse', { send: crash });
  await expect(import('./dual-write')).rejects.toThrow('Crash');
  expect(save).toHaveBeenCalledWith({ id: 2 });
});

it('the transaction saves no order if it ends before the message', async () => {
  const db = await createTables();
  for (const sql of [outbox.begin, outbox.order, 'ROLLBACK']) await db.query(sql);
  expect((await db.query('SELECT id FROM orders')).rows).toEqual([]);
});

it.each([
  ['broken', []],
  ['fixed', [{ id: '1', message: 'ship order 2' }]],
])('after a crash of the %s relay, the next runs deliver %j', async (version, expected) => {
  const db = await createTables();
  for (const sql of Object.values(outbox)) await db.query(sql);
  vi.stubGlobal('send', crash);
  await expect(version === 'fixed' ? relay(db) : db.query(broken.take).then(crash)).rejects.toThrow('Crash');

  const delivered: unknown[] = [];
  vi.stubGlobal('send', async (row: unknown) => delivered.push(row));
  await relay(db);
  await relay(db);
  expect(delivered).toEqual(expected);
});

it.each([
  ['remembers its last ID', ['11'], cursor.relay],
  ['deletes sent rows', ['11', '10'], relay],
])('a relay that %s sends %j if row 10 appears after row 11', async (_design, expected, poll) => {
  const db = await resetDatabase('CREATE TABLE outbox (id bigint PRIMARY KEY, message text)');
  const sent: string[] = [];
  vi.stubGlobal('send', async ({ id }: { id: string }) => sent.push(id));
  for (const id of [11, 10]) {
    await db.query("INSERT INTO outbox VALUES ($1, 'ship')", [id]);
    await poll(db);
  }
  expect(sent).toEqual(expected);
});

it('the receiver makes one parcel per order, also for late and repeated messages', async () => {
  const receiver = readStatements(new URL('receiver.sql', import.meta.url), ['table', 'receive']);
  const db = await resetDatabase(receiver.table);
  for (const id of [3, 2, 2]) await db.query(receiver.receive, [id]);
  const { rows } = await db.query('SELECT order_id FROM parcels ORDER BY order_id');
  expect(rows).toEqual([{ order_id: '2' }, { order_id: '3' }]);
});

it('the relay keeps a message until it is confirmed, through silence, a slow body and lost replies', async () => {
  const db = await createTables();
  for (const sql of Object.values(outbox)) await db.query(sql);
  const service = await startService('silence', 'slow body', 'lost', 200);
  vi.stubGlobal('send', (_row: unknown, signal?: AbortSignal) => createCall(service)(signal));
  for (let i = 0; i < 3; i++) await expect(relay(db)).rejects.toThrow();
  // The reply to the delete.
  loseReply(db, 1);
  await expect(relay(db)).rejects.toThrow('Connection terminated');
  await relay(db);
  expect(service.requests).toHaveLength(4);
});
