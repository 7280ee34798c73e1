import { cut, ms, type ScriptItem, second, set, type Variant } from '#/course/author';

export { default } from '#/protocols/cascade/scenarios/cascading';

/** The default: the database is three times slower from 6 s to 16 s, and each service retries twice. */
export const collapse: Variant = {};

export const withBudgetOf = (budgetPercent: number): Variant => ({ params: { budget: true, budgetPercent } });

/** Web sheds all load for a while. */
export const rejectCalls = (at: number, durationUs: number): Variant => ({
  script:
    durationUs === 0
      ? []
      : [
          { at, command: set('rejectsAll', true) },
          { at: at + durationUs, command: set('rejectsAll', false) },
        ],
});

/** The database receives requests, but all its replies are lost. */
const loseDatabaseReplies: ScriptItem = { at: 0, command: cut([{ from: 'database', to: 'stock' }]) };
export const withSingleCall = (knobs: NonNullable<Variant['knobs']> = {}): Variant => ({
  knobs: { rate: 0, slowdown: 1, ...knobs },
  workload: [{ id: 'one-call', at: 4 * second, node: 'users', op: { f: 'call' } }],
  script: [loseDatabaseReplies],
});

export const oneCall = withSingleCall();
export const userTriesTwice = withSingleCall({ 'user-retries': 1 });

export const oneCallOneRetry = withSingleCall({ retries: 1 });
export const allTryTwice = withSingleCall({ 'user-retries': 1, retries: 1 });

/** Only the users retry. The database can handle 20 requests per second, except from 1 s to 5 s. */
export const withRetryingUsers = (rate: number): Variant => ({
  knobs: { rate, slowdown: 1, retries: 0, 'user-retries': 2, timeout: 4000, 'queue-capacity': 20 },
  params: {
    arrivals: 'regular',
    workDistribution: 'constant',
    databaseWorkUs: 50 * ms,
    userTimeoutUs: 500 * ms,
  },
  script: [
    { at: second, command: set('slowdown', 10) },
    { at: 5 * second, command: set('slowdown', 1) },
  ],
});
