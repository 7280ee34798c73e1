import { chainOfServices } from '#/catalogue/cascade/systems/chain';
import { adapt, cut, second, type World } from '#/course/author';

export default adapt(chainOfServices, {
  name: 'timeouts',
  title: 'A slow database and users who leave',
  summary:
    'Users make 50 calls per second to a web server, which asks a database for each of them. The database can handle 83 requests per second. After 3 s it is three times slower. A user waits 1 s and then leaves.',
  // The opening run takes 10 s to watch.
  pace: 1_300_000,
  front: ['slowdown', 'patience', 'time-left'],
  teller: 'busyFor',
  charts: ['rate', 'queue', 'wasted'],
});

// The database is three times slower from 3 s on, unless a world says otherwise.
export const slow: World = {};
export const aLittleSlow: World = { knobs: { slowdown: 1.5 } };
export const twiceAsSlow: World = { knobs: { slowdown: 2 } };

export const timeLeft: World = { knobs: { 'time-left': true } };
/** Servers skip only what is already too late, and begin work that can't end in time. */
export const noTimeToFinish: World = { ...timeLeft, params: { leastLeftUs: 0 } };

export const patientUsers: World = { knobs: { patience: 4 } };
export const shortWebTimeout: World = { knobs: { 'web-timeout': 0.3 } };
export const shortQueue: World = { knobs: { room: 10 } };

/** One call at 8 s, and nobody else. What became of it is not known before the run ends. */
const alone = (more: World): World => ({
  knobs: { slowdown: 1 },
  workload: [{ id: 'one-call', at: 8 * second, node: 'users', op: { f: 'call' } }],
  ...more,
  params: { callsPerSecond: 0, ...more.params },
});
export const stillAtWork = alone({ params: { databaseWorkUs: 60 * second, workShape: 'constant' } });
export const requestLost = alone({ script: [{ at: 0, command: cut([{ from: 'web', to: 'database' }]) }] });
export const answerLost = alone({ script: [{ at: 0, command: cut([{ from: 'database', to: 'web' }]) }] });
export const rejected = alone({ params: { databaseWorkers: 0, room: 0 } });
