import { ms, second, set, type Variant } from '#/course/author';

export { default } from '#/protocols/cascade/scenarios/timeouts';

// The default: the database is three times slower from 3 s on.
export const slow: Variant = {};
export const slightlySlow: Variant = { knobs: { slowdown: 1.5 } };
export const twiceAsSlow: Variant = { knobs: { slowdown: 2 } };
export const brieflySlow: Variant = { script: [{ at: 4 * second, command: set('slowdown', 1) }] };

export const deadlinePropagation: Variant = { knobs: { 'propagate-deadline': true } };
export const withMargin = (minRemainingUs: number): Variant => ({
  ...deadlinePropagation,
  params: { minRemainingUs },
});

/** Every request takes equally long, so that a queue's length gives its wait. */
export const evenWork: Variant = { params: { workDistribution: 'constant' } };

/** Requests arrive at equal intervals, and the database keeps a margin of 70 ms. */
export const withWorkTime = (workMs: number): Variant => ({
  knobs: { ...deadlinePropagation.knobs, slowdown: 1 },
  params: { ...evenWork.params, arrivals: 'regular', databaseWorkUs: workMs * ms, minRemainingUs: 70 * ms },
});
