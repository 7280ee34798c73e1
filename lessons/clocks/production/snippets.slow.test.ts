import { expect, it } from 'vitest';
import { readStatements, resetDatabase } from '#/course/author/postgres.fixture';

const broken = readStatements(new URL('broken.sql', import.meta.url), ['write']);
const fixed = readStatements(new URL('fixed.sql', import.meta.url), ['write']);

const createLamp = () =>
  resetDatabase("CREATE TABLE lamps AS SELECT 1 AS id, 'off' AS state, 0 AS changed_ms, 0 AS version");

it('the broken version drops a write that comes 60 ms later from a clock that is 100 ms slow', async () => {
  const db = await createLamp();
  await db.query(broken.write, [1, 'on', 1000]);
  await db.query(broken.write, [1, 'off', 1000 + 60 - 100]);
  expect((await db.query('SELECT state FROM lamps')).rows).toEqual([{ state: 'on' }]);
});

it('the fixed version keeps the later write, and rejects a delayed copy of the earlier one', async () => {
  const db = await createLamp();
  const write = async (state: string, version: number | undefined) =>
    (await db.query<{ version: number }>(fixed.write, [1, state, version])).rows[0]?.version;
  expect(await write('off', await write('on', 0))).toBe(2);
  expect(await write('on', 0)).toBeUndefined();
  expect((await db.query('SELECT state FROM lamps')).rows).toEqual([{ state: 'off' }]);
});

it('the fixed version accepts one of two writes that saw the same bigint version', async () => {
  const db = await createLamp();
  await db.query('ALTER TABLE lamps ALTER version TYPE bigint');
  const { version } = (await db.query(fixed.write, [1, 'on', 0])).rows[0];
  const write = async (state: string) => (await db.query(fixed.write, [1, state, version])).rows;
  expect([await write('off'), await write('dim')]).toEqual([[{ version: '2' }], []]);
});
