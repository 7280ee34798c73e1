import { afterEach, expect, it, vi } from 'vitest';
import { loseReply } from '#/course/author/faults.fixture';
import { readStatements, resetDatabase } from '#/course/author/postgres.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

afterEach(() => vi.unstubAllGlobals());

const schema = readStatements(new URL('schema.sql', import.meta.url), ['offsets', 'payments']);

const PARTITION = 'refunds-0';
const ann = { offset: 0, customer: 'Ann' };

async function createTables() {
  const db = await resetDatabase(
    schema.offsets,
    schema.payments,
    `INSERT INTO offsets VALUES ('${PARTITION}', 0)`,
  );
  const read = async (sql: string) => (await db.query({ text: sql, rowMode: 'array' })).rows.flat();
  return {
    db,
    getPaid: () => read('SELECT customer FROM payments'),
    getOffsets: () => read('SELECT next FROM offsets'),
  };
}

it('the broken consumer pays twice after a crash before its commit', async () => {
  const { db, getPaid } = await createTables();
  vi.stubGlobal('consumer', { commit: vi.fn().mockRejectedValueOnce(new Error('Crash')) });
  await expect(broken.handle(db, ann)).rejects.toThrow('Crash');
  await broken.handle(db, ann);
  expect(await getPaid()).toEqual(['Ann', 'Ann']);
});

it('the fixed consumer rejects a second consumer with the same message', async () => {
  const { db, getPaid } = await createTables();
  expect(await fixed.handle(db, ann, PARTITION, 0)).toBe(true);
  expect(await fixed.handle(db, ann, PARTITION, 0)).toBe(false);
  expect(await getPaid()).toEqual(['Ann']);
});

it('the fixed consumer rejects an old message after it has read the offset again', async () => {
  const { db, getPaid, getOffsets } = await createTables();
  await fixed.handle(db, ann, PARTITION, 0);
  expect(await fixed.handle(db, ann, PARTITION, 1)).toBe(false);
  expect([await getPaid(), await getOffsets()]).toEqual([['Ann'], ['1']]);
});

it.each(['', undefined])('the fixed consumer keeps the offset if the customer is %j', async (customer) => {
  const { db, getOffsets } = await createTables();
  await expect(fixed.handle(db, { offset: 0, customer: customer as string }, PARTITION, 0)).rejects.toThrow(
    'constraint',
  );
  expect(await getOffsets()).toEqual(['0']);
});

it('the fixed consumer passes a gap in the offsets', async () => {
  const { db, getPaid, getOffsets } = await createTables();
  await fixed.handle(db, ann, PARTITION, 0);
  await fixed.handle(db, { offset: 4, customer: 'Ben' }, PARTITION, 1);
  expect([await getPaid(), await getOffsets()]).toEqual([['Ann', 'Ben'], ['5']]);
});

it('the fixed consumer takes offsets as strings, beyond the range of a number', async () => {
  const { db, getOffsets } = await createTables();
  expect(await fixed.handle(db, { offset: '9007199254740992', customer: 'Ann' }, PARTITION, '0')).toBe(true);
  expect(await getOffsets()).toEqual(['9007199254740993']);
});

it('the fixed consumer pays once if two replies are lost', async () => {
  const { db, getPaid, getOffsets } = await createTables();
  for (let i = 0; i < 2; i++) {
    loseReply(db);
    await expect(fixed.handle(db, ann, PARTITION, 0)).rejects.toThrow('Connection terminated');
  }
  expect(await fixed.handle(db, ann, PARTITION, 0)).toBe(false);
  expect([await getPaid(), await getOffsets()]).toEqual([['Ann'], ['1']]);
});
