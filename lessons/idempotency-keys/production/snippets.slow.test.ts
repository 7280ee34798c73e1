import type { Pool } from 'pg';
import { beforeEach, expect, it } from 'vitest';
import { loseReply } from '#/course/author/faults.fixture';
import { readStatements, resetDatabase } from '#/course/author/postgres.fixture';

const schema = readStatements(new URL('schema.sql', import.meta.url), ['accounts', 'charges']);
const broken = readStatements(new URL('broken.sql', import.meta.url), ['check', 'charge']);
const fixed = readStatements(new URL('fixed.sql', import.meta.url), ['index', 'charge', 'result']);
const stuck = readStatements(new URL('stuck.sql', import.meta.url), ['select']);

let db: Pool;
beforeEach(async () => {
  db = await resetDatabase(schema.accounts, schema.charges, "INSERT INTO accounts VALUES ('nora', 5000)");
});

const getBalance = async () => Number((await db.query('SELECT cents FROM accounts')).rows[0].cents);
const isNew = async () => (await db.query(broken.check, ['k1'])).rows.length === 0;

it('the broken version charges twice if two tries check before either saves the key', async () => {
  expect([await isNew(), await isNew()]).toEqual([true, true]);
  for (let i = 0; i < 2; i++) await db.query(broken.charge, ['k1', 'nora', 1000]);
  expect(await isNew()).toBe(false);
  expect(await getBalance()).toBe(3000);
});

it('the fixed version charges once per key', async () => {
  await db.query(fixed.index);
  const changedRows = [];
  for (const key of ['k1', 'k1', 'k2'])
    changedRows.push((await db.query(fixed.charge, [key, 'nora', 1000])).rowCount);
  expect(changedRows).toEqual([1, 0, 1]);
  expect(await getBalance()).toBe(3000);
});

const getResult = async (key: string) => (await db.query(fixed.result, [key, 'nora'])).rows;

it('the fixed version repeats a refusal, even if the money has arrived since', async () => {
  await db.query(fixed.index);
  await db.query(fixed.charge, ['k1', 'nora', 9000]);
  await db.query('UPDATE accounts SET cents = 9000');
  await db.query(fixed.charge, ['k1', 'nora', 9000]);
  expect([await getResult('k1'), await getBalance()]).toEqual([[{ cents: '9000', declined: true }], 9000]);
  await db.query(fixed.charge, ['k2', 'nora', 9000]);
  expect([await getResult('k2'), await getBalance()]).toEqual([[{ cents: '9000', declined: false }], 0]);
});

it('the fixed version repeats a success after two lost replies, even if the account is empty now', async () => {
  await db.query(fixed.index);
  for (let i = 0; i < 2; i++) {
    loseReply(db);
    await expect(db.query(fixed.charge, ['k1', 'nora', 5000])).rejects.toThrow('Connection terminated');
  }
  expect([await getResult('k1'), await getBalance()]).toEqual([[{ cents: '5000', declined: false }], 0]);
});

it('the fixed version saves no key if the debit fails', async () => {
  await db.query(`${fixed.index}; ALTER TABLE accounts ADD CHECK (cents > 4500)`);
  await expect(db.query(fixed.charge, ['k1', 'nora', 1000])).rejects.toThrow('check constraint');
  expect(await isNew()).toBe(true);
});

it.each([
  [undefined, 'nora', 1000, 'not-null'],
  ['', 'nora', 1000, 'check'],
  ['k1', undefined, 1000, 'not-null'],
  ['k1', 'bob', 1000, 'not-null'],
  ['k1', 'nora', undefined, 'not-null'],
  ['k1', 'nora', -1000, 'check'],
  ['k1', 'nora', 10.5, 'invalid input'],
])('the fixed version rejects key %j, account %j and amount %j', async (key, account, cents, error) => {
  await db.query(fixed.index);
  await expect(db.query(fixed.charge, [key, account, cents])).rejects.toThrow(error);
  expect(await getBalance()).toBe(5000);
});

it('the recovery job skips purchases that are running, declined, too old to resend, or got a 500', async () => {
  await db.query(`
    CREATE TABLE purchases (key text, status text, created_at timestamptz);
    INSERT INTO purchases VALUES
      ('running', 'started', now()),
      ('stuck', 'started', now() - interval '5 minutes'),
      ('declined', 'failed', now() - interval '5 minutes'),
      ('server error', 'unknown', now() - interval '5 minutes'),
      ('expired', 'started', now() - interval '25 hours')`);
  expect((await db.query(stuck.select)).rows).toEqual([{ key: 'stuck' }]);
});
