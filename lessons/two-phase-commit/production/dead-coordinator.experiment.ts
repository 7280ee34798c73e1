import assert from 'node:assert/strict';
import pg from 'pg';
import { crash, type Experiment, queryNumber } from '#/tooling/real/testbed';
import * as broken from './broken';
import * as fixed from './fixed';

const TRIPS = 10;

type Configs = Record<'flights' | 'hotels' | 'log', pg.ClientConfig>;

/** Both parts contain a colon, so splitting at a colon would find no decision. */
const formatGid = (trip: number, name: string) =>
  pg.escapeLiteral(JSON.stringify([`trip:${trip}`, `${name}:5432`]));

/** Prepares every trip. For every second trip, logs the commit and commits the flight. Then crashes. */
export async function coordinate(configs: Configs) {
  const [flights, hotels] = [new pg.Pool(configs.flights), new pg.Pool(configs.hotels)];
  const log = new pg.Pool(configs.log);
  for (let trip = 1; trip <= TRIPS; trip++) {
    for (const [name, db] of Object.entries({ flights, hotels }))
      await db.query(
        `BEGIN; INSERT INTO bookings VALUES (${trip}); PREPARE TRANSACTION ${formatGid(trip, name)}`,
      );
    if (trip % 2 === 1) continue;
    const verb = await fixed.decide(log, `trip:${trip}`, 'COMMIT');
    await flights.query(`${verb} PREPARED ${formatGid(trip, 'flights')}`);
  }
  await crash();
}

export default {
  snippets: ['broken.ts', 'fixed.ts'],
  fault:
    'We killed the coordinator while five trips were undecided, and five were committed in only one of two databases. Then we ran the cleanup.',
  harm: 'trips had a flight but no hotel',
  async run(testbed, side) {
    const flights = await testbed.createDatabase('CREATE TABLE bookings (trip int)');
    const hotels = await testbed.createDatabase('CREATE TABLE bookings (trip int)');
    const log = await testbed.createDatabase('CREATE TABLE decisions (id text PRIMARY KEY, verb text)');
    const configs = { flights: flights.config, hotels: hotels.config, log: log.config };
    await testbed.fork(import.meta.url, coordinate, configs).waitForCrash();

    const { resolve } = side === 'bug' ? broken : fixed;
    const prepared = 'SELECT gid FROM pg_prepared_xacts WHERE database = current_database()';
    for (const { pool } of [flights, hotels]) {
      for (const { gid } of (await pool.query(prepared)).rows) await resolve(gid, pool, log.pool);
      assert.deepEqual((await pool.query(prepared)).rows, []);
    }
    // A coordinator that was only slow must not commit what the cleanup has rolled back.
    if (side === 'fix') assert.equal(await fixed.decide(log.pool, 'trip:1', 'COMMIT'), 'ROLLBACK');
    const count = 'SELECT count(*) FROM bookings';
    const flightCount = await queryNumber(flights.pool, count);
    assert.equal(flightCount, TRIPS / 2, 'An undecided trip was committed.');
    return { harmed: flightCount - (await queryNumber(hotels.pool, count)), total: TRIPS };
  },
} satisfies Experiment;
