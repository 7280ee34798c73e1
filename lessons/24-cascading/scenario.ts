import { fourTiers } from '#/catalogue/cascade/systems/four-tiers';
import { adapt, cut, type ScriptItem, second, set, type World } from '#/course/author';

export default adapt(fourTiers, {
  name: 'four-tiers',
  title: 'Four tiers and a database that slows down',
  summary:
    'Users send 50 calls per second to web. Web calls orders, orders calls stock, and stock calls the database. A service that gets no answer within 400 ms tries again, up to twice. The database can handle 83 requests per second. From 6 s to 16 s it is three times slower.',
  // The opening run takes 13 s to watch.
  pace: 2_900_000,
  front: ['slowdown', 'retries', 'rate', 'timeout'],
  charts: ['rate', 'queue', 'tries'],
});

/** The scenario as it is: the database is three times slower from 6 s to 16 s, and each service retries twice. */
export const collapse: World = {};
export const neverSlow: World = { knobs: { slowdown: 1 } };
export const noRetries: World = { knobs: { retries: 0 } };
export const withBudget: World = { knobs: { budget: true } };
export const longQueue: World = { knobs: { budget: true, room: 150 } };

/** Long after the database is fast again, every call is rejected for five seconds. */
export const allRejected: World = {
  script: [
    { at: 25 * second, command: set('callsPerSecond', 0) },
    { at: 30 * second, command: set('callsPerSecond', 50) },
  ],
};

/** One call, and nobody else. The database gets the requests, and none of its answers arrives. */
const unanswered: ScriptItem = { at: 0, command: cut([{ from: 'database', to: 'stock' }]) };
const alone = (knobs: NonNullable<World['knobs']> = {}): World => ({
  knobs: { rate: 0, slowdown: 1, ...knobs },
  workload: [{ id: 'one-call', at: second, node: 'users', op: { f: 'call' } }],
  script: [unanswered],
});

export const oneCall = alone();
export const userTriesTwice = alone({ 'user-retries': 1 });
export const userTriesThrice = alone({ 'user-retries': 2 });
export const onlyUserRetries = alone({ 'user-retries': 1, retries: 0 });
