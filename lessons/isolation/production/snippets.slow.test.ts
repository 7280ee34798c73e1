import type { PoolClient } from 'pg';
import { afterEach, expect, it, vi } from 'vitest';
import { loseClientReply } from '#/course/author/faults.fixture';
import { readStatements, resetDatabase } from '#/course/author/postgres.fixture';
import { serializably } from './retry';

const broken = readStatements(new URL('broken.sql', import.meta.url), ['read', 'write']);
const fixed = readStatements(new URL('fixed.sql', import.meta.url), ['sell']);

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const createItem = (stock: number) =>
  resetDatabase('CREATE TABLE items (id int, stock int)', `INSERT INTO items VALUES (7, ${stock})`);

it('sells the last item twice if both buyers read before either writes', async () => {
  const db = await createItem(1);
  const reads = [
    await db.query<{ stock: number }>(broken.read),
    await db.query<{ stock: number }>(broken.read),
  ];
  let sold = 0;
  for (const { stock } of reads.flatMap(({ rows }) => rows))
    if (stock > 0) sold += (await db.query(broken.write, [stock - 1])).rowCount ?? 0;
  expect(sold).toBe(2);
});

it('sells the last item once with the atomic update', async () => {
  const db = await createItem(1);
  const results = [await db.query(fixed.sell), await db.query(fixed.sell)];
  expect(results.map(({ rowCount }) => rowCount)).toEqual([1, 0]);
});

it.each([
  { code: '40001', failures: 2, attempts: 3, result: 'serializable', stock: 8 },
  { code: '40P01', failures: 1, attempts: 2, result: 'serializable', stock: 8 },
  { code: '40001', failures: 9, attempts: 5, result: '40001', stock: 9 },
  { code: '08006', failures: 1, attempts: 1, result: '08006', stock: 9 },
])(
  'makes $attempts attempts if error $code occurs $failures times',
  async ({ code, failures, ...expected }) => {
    const db = await createItem(9);
    vi.stubGlobal('sleep', async () => {});
    let attempts = 0;
    const work = async (tx: PoolClient) => {
      await tx.query(fixed.sell);
      if (++attempts <= failures) await tx.query(`DO $$ BEGIN RAISE SQLSTATE '${code}'; END $$`);
      return (await tx.query<{ transaction_isolation: string }>('SHOW transaction_isolation')).rows[0]
        ?.transaction_isolation;
    };
    const result = await serializably(db, work).catch((error: { code: string }) => error.code);
    const { rows } = await db.query<{ stock: number }>(broken.read);
    expect({ attempts, result, stock: rows[0]?.stock }).toEqual(expected);
  },
);

it('reports no success if the work hides an error, and releases its connection', async () => {
  const db = await createItem(9);
  const work = async (tx: PoolClient) => {
    await tx.query(fixed.sell);
    await tx.query('SELECT 1 / 0').catch(() => {});
  };
  await expect(serializably(db, work)).rejects.toThrow('Rolled back');
  expect((await db.query(broken.read)).rows).toEqual([{ stock: 9 }]);
});

it('waits for a random time in a range that doubles', async () => {
  const db = await createItem(9);
  const waitsMs: number[] = [];
  vi.stubGlobal('sleep', async (ms: number) => waitsMs.push(ms));
  vi.spyOn(Math, 'random').mockReturnValue(0.25);
  await expect(serializably(db, () => Promise.reject({ code: '40001' }))).rejects.toEqual({ code: '40001' });
  expect(waitsMs).toEqual([10, 20, 40, 80]);
});

it('does not retry if the reply to COMMIT is lost, because it has committed', async () => {
  const db = await createItem(9);
  const work = async (tx: PoolClient) => {
    await tx.query(fixed.sell);
    loseClientReply(tx);
  };
  await expect(serializably(db, work)).rejects.toThrow('Connection terminated');
  expect((await db.query(broken.read)).rows).toEqual([{ stock: 8 }]);
});
