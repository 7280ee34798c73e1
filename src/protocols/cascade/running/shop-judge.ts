/** Judges a shop that keeps running. A call is right if its user gets an answer. */

import { type Budget, createBudget, depositToken, withdrawToken } from '#/engine/policies/budget';
import { getBudgetPolicy } from '#/engine/policies/caller';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros, Params } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { BACKOFF_TIMER } from '../calls';
import { type CascadeParams, DEFAULT_PARAMS, type Request } from '../types';
import { type Call, CallLog, DATABASE, findCause, SERVICES, type Try, WEB } from './call-log';
import { type EndedCall, explainCall } from './explain-call';

/** The shop's parameters, which a design may change only in `retries` (0 or 1) and `budget`. */
export const SHOP_PARAMS = {
  arrivals: 'none',
  // Longer than both of Web's tries, so that Web always replies in time.
  userTimeoutUs: 1000 * ms,
  timeoutUs: 400 * ms,
  timeoutStepUs: 0,
  retries: 1,
  backoff: 'fixed',
  backoffBaseUs: 20 * ms,
  budgetPercent: 10,
  budgetBurst: 2,
  // More than a service ever needs, so that only the database has a queue.
  workers: 100,
  workUs: 0,
  workDistribution: 'constant',
  databaseWorkers: 1,
  databaseWorkUs: 60 * ms,
  queueCapacity: 8,
} as const satisfies Partial<CascadeParams>;

/** The rates are of this much time, which is the same for every design, however long its calls wait. */
export const RATE_WINDOW_US = second;
/** Calls this far apart are half of the normal load. */
const LIGHT_LOAD_GAP_US = 200 * ms;
/** A storm counts as lasting once nothing else has disturbed the shop for this long. */
const LASTING_US = 400 * ms;

/**
 * - `retry queue`: failed in a queue of mostly retries.
 * - `storm`: the same, at a database that isn't slow.
 * - `light storm`: the same, well after the last fault, at the database's normal speed and half of the normal load.
 */
export type ShopTag = Status | 'retry queue' | 'storm' | 'light storm';

export interface ShopFacts {
  /** The database works on the first. */
  readonly requests: readonly { readonly isRetry: boolean }[];
  readonly workUs: Micros;
  /** True from a slowdown until the database has caught up at its normal speed. */
  readonly wasSlow: boolean;
  /** By service. Null in a design without a budget. */
  readonly budgets: Readonly<Record<string, Budget>> | null;
  /** When calls were served, when they failed, and when requests reached the database. Each covers at least the window. */
  readonly timesUs: Readonly<Record<'served' | 'failed' | 'arrived', readonly Micros[]>>;
}

const countQueued = ({ requests }: ShopFacts): number => Math.max(0, requests.length - 1);
export const isBacklogged = (facts: ShopFacts): boolean =>
  2 * countQueued(facts) >= SHOP_PARAMS.queueCapacity;

export const listRecent = (timesUs: readonly Micros[], nowUs: Micros): Micros[] =>
  timesUs.filter((atUs) => atUs > nowUs - RATE_WINDOW_US);

const STATUSES = { ok: 'right', failed: 'error', unknown: 'unknown' } as const;

function listCauseTags({ call, status }: EndedCall): ShopTag[] {
  if (status === 'right') return [];
  // With a much shorter timeout, which only tests set, a try can end before it has reached the database.
  const cause: ReturnType<typeof findCause> | undefined = findCause(call.tries.at(-1) as Try);
  if (cause?.type !== 'visit' || 2 * cause.retryCount <= cause.aheadCount) return [];
  return Math.max(...cause.workTimesUs) <= SHOP_PARAMS.databaseWorkUs
    ? ['retry queue', 'storm']
    : ['retry queue'];
}

export function createShopJudge(
  design: Params,
  report: (outcome: Outcome<ShopTag>) => void,
): RunningJudge<ShopFacts> {
  const params: CascadeParams = { ...DEFAULT_PARAMS, ...SHOP_PARAMS, ...design };
  const policy = getBudgetPolicy(params);
  const log = new CallLog();
  let timesUs: ShopFacts['timesUs'] = { served: [], failed: [], arrived: [] };
  let budgets = params.budget
    ? Object.fromEntries(SERVICES.map((node) => [node, createBudget(policy)]))
    : null;
  let workUs = params.databaseWorkUs;
  let wasSlow = false;
  let lastCallUs = Number.NEGATIVE_INFINITY;
  /** The latest drop, crash, changed database speed, or call at more than a light load. */
  let lastDisturbanceUs = 0;

  function addTime(kind: keyof typeof timesUs, atUs: Micros): void {
    timesUs = { ...timesUs, [kind]: [...listRecent(timesUs[kind], atUs), atUs] };
  }

  function updateBudget(node: string | null, update: (budget: Budget) => Budget | null): void {
    const budget = budgets?.[node ?? ''];
    if (budget) budgets = { ...budgets, [node ?? '']: update(budget) ?? budget };
  }

  function onSent({ from, kind, body }: EntryOf<'sent'>): void {
    if (kind === 'request' && (body as unknown as Request).attempt === 1)
      updateBudget(from, (budget) => depositToken(budget, policy));
    const budget = from === WEB && kind !== 'request' ? budgets?.[WEB] : undefined;
    if (budget && withdrawToken(budget) === null) (log.lastSent?.call as Call).isBudgetEmpty = true;
  }

  /** A user's operation completes at once, so the end of its call is a late reply. */
  function onEnded({ op, node, at, outcome }: EntryOf<'completed' | 'late'>): void {
    const call = log.lastDelivered?.call as Call;
    const status = STATUSES[outcome];
    const ended: EndedCall = {
      call,
      status,
      params,
      isBudgetEmpty: call.isBudgetEmpty === true,
      messages: [...call.messages],
      timeouts: [...call.timeouts],
      requestCount: call.databaseRequestCount,
      queueLength: Math.max(0, log.databaseJobs.length - 1),
    };
    const tags: ShopTag[] = [status, ...listCauseTags(ended)];
    if (tags.includes('storm') && call.startUs - lastDisturbanceUs >= LASTING_US) tags.push('light storm');
    addTime(status === 'right' ? 'served' : 'failed', at);
    report({
      id: op,
      node,
      startUs: call.startUs,
      endUs: at,
      status,
      listTags: () => tags,
      explain: () => explainCall(ended),
    });
  }

  function noteDisturbance({ type, at }: Entry): void {
    const isBusy = type === 'invoked' && at - lastCallUs < LIGHT_LOAD_GAP_US;
    const isFault = type === 'dropped' || type === 'crashed';
    // A faster database counts too, because it can end a storm that still looks lasting.
    if (workUs !== SHOP_PARAMS.databaseWorkUs || isBusy || isFault) lastDisturbanceUs = at;
    if (type === 'invoked') lastCallUs = at;
    wasSlow = workUs > SHOP_PARAMS.databaseWorkUs || (wasSlow && log.databaseJobs.length > 0);
  }

  return {
    onEntry(entry) {
      log.add(entry);
      if (entry.type === 'sent') onSent(entry);
      else if (entry.type === 'delivered' && entry.to === DATABASE) addTime('arrived', entry.at);
      else if (entry.type === 'late') onEnded(entry);
      else if (entry.type === 'restarted') updateBudget(entry.node, () => createBudget(policy));
      else if (entry.type === 'timer set' && entry.name.startsWith(BACKOFF_TIMER))
        updateBudget(entry.node, withdrawToken);
      else if (
        entry.type === 'command' &&
        entry.command.verb === 'set' &&
        entry.command.param === 'databaseWorkUs'
      )
        workUs = Number(entry.command.value);
      noteDisturbance(entry);
    },
    getFacts: () => ({
      requests: log.databaseJobs.map(({ isRetry }) => ({ isRetry })),
      workUs,
      wasSlow,
      budgets,
      timesUs,
    }),
  };
}
