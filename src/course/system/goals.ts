/** The examples' goals. A learner may change how calls are made and how long queues get, but not the machines. */

import { greatest } from 'd3-array';
import { ms } from '#/engine/units';
import { EXAMPLES, type ExampleId } from './examples';
import { type Fault, getFailedPart } from './fault';
import { formatShare, formatWait } from './format';
import type { Measures } from './run/measure';
import type { Shares } from './run/shares';
import { isWorking } from './symptoms';
import { getCall, getPart, type System } from './system';
import type { FaultRow } from './table';

export interface Goal {
  /** Shown with the first question, so it gives nothing away. */
  readonly situation: string;
  readonly text: string;
  readonly hint: string;
  /** The slugs of the lessons that help. */
  readonly lessons: readonly string[];
  /** What every win shows. */
  readonly conclusion: string;
  isCase(fault: Fault): boolean;
  isMet(measures: Measures): boolean;
}

const recoversWithin = ({ recovery }: Measures, seconds: number) =>
  recovery?.type === 'recovered' && recovery.seconds <= seconds;

/** Whether a kind of request works all through the fault. */
const keepsWorking = ({ shares, onset, trend }: Measures, kind: number) =>
  isWorking(shares[kind] as Shares) && trend === null && (onset === null || onset.seconds <= 10);

export const GOALS: Readonly<Record<ExampleId, Goal>> = {
  shop: {
    situation: 'A shop’s users browse and check out. It can do without Recommendations and Email.',
    text: 'Keep Check out working when an optional service fails.',
    hint: 'A call can be optional and still hold a thread. How long may App and Orders wait for one, and how many of their threads may wait at once?',
    lessons: ['timeouts', 'bulkheads'],
    conclusion: 'A call is optional only if waiting for it is cheap, too.',
    isCase: (fault) => ['recs', 'email'].includes(getFailedPart(fault) ?? ''),
    isMet: (measures) => keepsWorking(measures, 1),
  },
  taxi: {
    situation:
      'A taxi app’s users ask for prices and book rides. Its services retry their calls, and mail goes through a queue.',
    text: 'Make every outage of Database end within 10 s of its repair.',
    hint: 'After its repair, Database gets far more requests than users send. Where do they come from, and what could limit them?',
    lessons: ['cascading', 'retries'],
    conclusion:
      'An outage ends only when the load, retries included, is below what the system can handle. Retries still hide brief errors, so prefer a retry budget to none.',
    isCase: (fault) => getFailedPart(fault) === 'db',
    isMet: (measures) => recoversWithin(measures, 10),
  },
  news: {
    situation: 'Most users of this news site read articles, which come from a cache. A few write comments.',
    text: 'Keep Comment working while Cache is down, and recover within 2 min.',
    hint: 'Without Cache, every read goes to Database, which Comment needs too. Could Pages send only as many as Database can handle?',
    lessons: ['caches', 'bulkheads'],
    conclusion:
      'A database behind a cache needs a limit on the misses that reach it. Only reads that succeed fill the cache again.',
    isCase: (fault) => getFailedPart(fault) === 'cache' && fault.type !== 'slow',
    isMet: (measures) => keepsWorking(measures, 1) && recoversWithin(measures, 120),
  },
};

/** With no fault, at most this share of a kind's answers may lack an optional call. */
const MAX_INCOMPLETE_SHARE = 0.02;

/** Takes from `edited` only what a goal allows to change, so that saved or shared work can't bend the rules. */
export function restrictToExample(id: ExampleId, edited: System): System {
  const example = EXAMPLES[id];
  return {
    ...example,
    parts: example.parts.map((part) => {
      const { queueLimit } = edited.parts.find((other) => other.id === part.id) ?? part;
      return { ...part, queueLimit };
    }),
    calls: example.calls.map((call) => {
      const { timeoutMs, retries, hasBudget, hasBreaker, bulkhead } =
        edited.calls.find((c) => c.id === call.id) ?? call;
      return { ...call, timeoutMs, retries, hasBudget, hasBreaker, bulkhead };
    }),
  };
}

export interface GoalResult {
  /** The rows that the goal is about. The first is the one without a fault. */
  readonly cases: readonly FaultRow[];
  readonly missed: readonly FaultRow[];
  readonly conclusion: string;
  /** The call that fails most even with no fault, if that misses the goal. */
  readonly failingCall: { readonly id: string; readonly text: string } | null;
}

function findFailingCall(system: System, { reasons, loads }: FaultRow): GoalResult['failingCall'] {
  const waits = reasons
    .filter(({ phase }) => phase === 'settled')
    .flatMap(({ facts }) =>
      facts.flatMap((fact) => (fact.type === 'wait' && fact.failedShare > 0 ? fact : [])),
    );
  const wait = greatest(waits, ({ failedShare }) => failedShare);
  if (!wait) return null;
  const { id, to } = getCall(system, wait.call);
  const usualUs = (loads.find(({ part }) => part === to)?.responseMs ?? 0) * ms;
  const calls = `the calls from ${getPart(system, wait.caller).name} to ${getPart(system, to).name}`;
  const text = `With no fault, ${formatShare(wait.failedShare)} of ${calls} now fail. They usually take ${formatWait(usualUs)}, but some take much longer.`;
  return { id, text };
}

/** Judges an example's goal by its whole table. */
export function judgeGoal(id: ExampleId, rows: readonly FaultRow[]): GoalResult {
  const goal = GOALS[id];
  const cases = rows.filter(({ fault }) => fault === null || goal.isCase(fault));
  const missed = cases.filter(({ fault, measures }) => {
    if (!measures) return true;
    if (fault) return !goal.isMet(measures);
    // Not the verdict, which one failure in thousands takes from green.
    const isFine = (shares: Shares) => isWorking(shares) && shares.incomplete <= MAX_INCOMPLETE_SHARE;
    return !measures.shares.every(isFine) || measures.backlogs.length > 0;
  });
  const healthy = missed.find(({ fault }) => fault === null);
  const failingCall = healthy ? findFailingCall(EXAMPLES[id], healthy) : null;
  return { cases, missed, conclusion: goal.conclusion, failingCall };
}
