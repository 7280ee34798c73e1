import { cut, second, type Variant } from '#/course/author';

export { default } from '#/protocols/cascade/scenarios/timeouts';

// The default: the database is three times slower from 3 s on.
export const slow: Variant = {};
export const slightlySlow: Variant = { knobs: { slowdown: 1.5 } };
export const twiceAsSlow: Variant = { knobs: { slowdown: 2 } };

export const deadlinePropagation: Variant = { knobs: { 'propagate-deadline': true } };

export const shortQueue: Variant = { knobs: { 'queue-capacity': 10 } };

/** A single call at 8 s, whose outcome is still unknown when the run ends. */
const withSingleCall = (overrides: Variant): Variant => ({
  knobs: { slowdown: 1 },
  workload: [{ id: 'one-call', at: 8 * second, node: 'users', op: { f: 'call' } }],
  ...overrides,
  params: { callsPerSecond: 0, ...overrides.params },
});
export const stillProcessing = withSingleCall({
  params: { databaseWorkUs: 60 * second, workDistribution: 'constant' },
});
export const requestLost = withSingleCall({
  script: [{ at: 0, command: cut([{ from: 'web', to: 'database' }]) }],
});
export const answerLost = withSingleCall({
  script: [{ at: 0, command: cut([{ from: 'database', to: 'web' }]) }],
});
export const rejectionLost = withSingleCall({
  params: { databaseWorkers: 0, queueCapacity: 0 },
  script: [{ at: 0, command: cut([{ from: 'database', to: 'web' }]) }],
});
