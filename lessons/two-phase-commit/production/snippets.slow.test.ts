import { escapeLiteral } from 'pg';
import { expect, it } from 'vitest';
import { loseReply } from '#/course/author/faults.fixture';
import { resetDatabase } from '#/course/author/postgres.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

const GID = JSON.stringify(['trip:17', "O'Hare:5432"]);

/** Prepares a booking, and resolves it. The coordinator's log shares the participant's database. */
async function resolveBooking(resolve: typeof fixed.resolve | typeof broken.resolve, logged?: string) {
  const db = await resetDatabase(
    'CREATE TABLE seats (owner text)',
    'CREATE TABLE decisions (id text PRIMARY KEY, verb text)',
    `BEGIN; INSERT INTO seats VALUES ('Nora'); PREPARE TRANSACTION ${escapeLiteral(GID)}`,
  );
  if (logged) await db.query("INSERT INTO decisions VALUES ('trip:17', $1)", [logged]);
  await resolve(GID, db, db);
  const select = async (sql: string) => (await db.query<object>(sql)).rows.flatMap(Object.values);
  expect(await select('SELECT gid FROM pg_prepared_xacts')).toEqual([]);
  return { seats: await select('SELECT owner FROM seats'), log: await select('SELECT verb FROM decisions') };
}

it('only the broken version rolls back a transaction that the coordinator has committed', async () => {
  expect(await resolveBooking(broken.resolve, 'COMMIT')).toEqual({ seats: [], log: ['COMMIT'] });
  expect(await resolveBooking(fixed.resolve, 'COMMIT')).toEqual({ seats: ['Nora'], log: ['COMMIT'] });
});

it('only the fixed version logs its rollback, which a slow coordinator will find', async () => {
  expect(await resolveBooking(broken.resolve)).toEqual({ seats: [], log: [] });
  expect(await resolveBooking(fixed.resolve)).toEqual({ seats: [], log: ['ROLLBACK'] });
});

it('the fixed version leaves a transaction with another format of ID prepared', async () => {
  const db = await resetDatabase(
    'CREATE TABLE decisions (id text PRIMARY KEY, verb text)',
    "BEGIN; PREPARE TRANSACTION '1_abc_def'",
  );
  await expect(fixed.resolve('1_abc_def', db, db)).rejects.toThrow(SyntaxError);
  expect((await db.query("COMMIT PREPARED '1_abc_def'")).command).toBe('COMMIT');
});

it.each([
  ['COMMIT', [{ owner: 'Nora' }]],
  ['ROLLBACK', []],
] as const)(
  'a %s whose reply was lost stays final for both the coordinator and the cleanup',
  async (first, seats) => {
    const db = await resetDatabase(
      'CREATE TABLE seats (owner text)',
      'CREATE TABLE decisions (id text PRIMARY KEY, verb text)',
      `BEGIN; INSERT INTO seats VALUES ('Nora'); PREPARE TRANSACTION ${escapeLiteral(GID)}`,
    );
    const [commit, cleanUp] = [() => fixed.decide(db, 'trip:17', 'COMMIT'), () => fixed.resolve(GID, db, db)];
    for (const step of first === 'COMMIT' ? [commit, cleanUp] : [cleanUp, commit]) {
      loseReply(db);
      await expect(step()).rejects.toThrow('Connection terminated');
    }
    expect(await commit()).toBe(first);
    await cleanUp();
    expect((await db.query('SELECT owner FROM seats')).rows).toEqual(seats);
  },
);
