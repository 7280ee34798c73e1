/** Two overlapping transactions read the same counter, and one overwrites the other's update. */

import { adapt, bothWays, constantLatency, latency, ms, range, slider, type Variant } from '#/course/author';
import scenario from '#/protocols/transactions/scenarios/isolation';

export default scenario;

/** The same shop, with a slider that slows Ann's connection. */
export const withAnnsDelay = adapt(scenario, {
  playbackUsPerSecond: 80 * ms,
  knobs: [
    ...scenario.knobs,
    slider('latency', 'Ann’s delay', latency(bothWays('ann', 'database')), range(50, 260, 10, 'ms'), {
      default: 50,
      healthy: 50,
    }),
  ],
});

export const overlapping: Variant = {};

export const versionedCooks: Variant = { knobs: { job: 'sign off', fix: 'version' } };
export const cooksLockOwnRows: Variant = {
  knobs: { job: 'sign off', fix: 'lock own', level: 'repeatable read' },
};
export const lockedCooks: Variant = { knobs: { job: 'sign off', fix: 'lock all' } };

export const serializable: Variant = { knobs: { level: 'serializable' } };

export const serializableCooks: Variant = { knobs: { ...versionedCooks.knobs, level: 'serializable' } };

/** Ann's statements reach the database at 180, 340 and 500 ms. */
export const withBensRead = (atMs: number): Variant => ({
  knobs: { 'ben-starts': atMs - 80 },
  rules: bothWays('database', 'ann', 'ben').map((way) => ({ ...way, rules: constantLatency(80 * ms) })),
});
