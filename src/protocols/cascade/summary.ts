/** Result sentences for the cascade scenarios. */

import type { View } from '#/sim';
import { getNodeState, getRoleNodes, getRoleStates, getRunParams, sumOverRole } from '../selectors';
import type { Summarizer } from '../summarizer';
import type { ClientState } from './client';
import type { TierState } from './tier';
import type { CascadeParams } from './types';

const SECOND_US = 1_000_000;

const IDLE_OUTCOMES = {
  'nobody calls': { text: 'Nobody has called yet.', tone: 'plain' },
  'calls so far': {
    text: '{calls|call|calls} so far, and {requests|request|requests} to the database.',
    tone: 'plain',
  },
} as const;

/** Reports totals while no calls arrive, since percentages would be undefined. */
function summarizeIdle(view: View, values: Readonly<Record<string, number>>) {
  const calls = sumOverRole<ClientState>(view, 'client', ({ lastId, idBase }) => lastId - idBase);
  const requests = sumOverRole<TierState>(view, 'tier', ({ tiersBelowNext, attempts }) =>
    tiersBelowNext === 0 ? attempts : 0,
  );
  return { outcome: calls === 0 ? 'nobody calls' : 'calls so far', values: { ...values, calls, requests } };
}

/** Long enough to smooth out random variation. */
const GOODPUT_WINDOW_US = 2 * SECOND_US;

/** Returns when the database last started a job while slowed down, or null if it never has. */
const getLastSlowAtUs = (view: View): number | null =>
  getRoleStates<TierState>(view, 'tier').find(({ next }) => next === null)?.lastSlowAtUs ?? null;

/** Classifies how many calls were answered. The thresholds allow for calls that are still in flight. */
function classifyAnswered(failedPercent: number): 'all' | 'some' | 'none' {
  if (failedPercent <= 10) return 'all';
  return failedPercent >= 98 ? 'none' : 'some';
}

/** Reports whether users currently get answers, and how long ago the database recovered. */
export const goodputSummarizer: Summarizer = {
  outcomes: {
    ...IDLE_OUTCOMES,
    'healthy, all': { text: 'Everybody gets an answer.', tone: 'good' },
    'healthy, some': { text: '{failed} % of calls get no answer.', tone: 'bad' },
    'healthy, none': { text: 'Nobody gets an answer.', tone: 'bad' },
    'slow, all': { text: 'The database is slow. Everybody still gets an answer.', tone: 'good' },
    'slow, some': { text: 'The database is slow. Last 2 s: {failed} % got no answer.', tone: 'bad' },
    'slow, none': { text: 'The database is slow. Nobody gets an answer.', tone: 'bad' },
    'fast again, all': { text: 'The database is fast again. Everybody gets an answer.', tone: 'good' },
    'fast again, some': { text: 'Fast again for {fast} s. {failed} % of calls get no answer.', tone: 'bad' },
    'fast again, none': {
      text: 'The database has been fast for {fast} s. Nobody gets an answer.',
      tone: 'bad',
    },
  },
  summarize({ view, load }) {
    const [from, to] = load ? [Math.max(0, load.untilUs - GOODPUT_WINDOW_US), load.untilUs] : [0, 0];
    const callRate = load?.measure('rate', from, to) ?? 0;
    const goodput = load?.measure('goodput', from, to) ?? 0;
    const lastSlowAtUs = getLastSlowAtUs(view);
    const values = {
      failed: callRate === 0 ? 0 : Math.max(0, Math.round(100 * (1 - goodput / callRate))),
      fast: lastSlowAtUs === null ? 0 : Math.floor((view.at - lastSlowAtUs) / SECOND_US),
      retries: getRunParams<CascadeParams>(view).retries,
    };
    if (callRate === 0) return summarizeIdle(view, values);
    const isSlow = getRunParams<CascadeParams>(view).slowdown > 1;
    const database = isSlow ? 'slow' : lastSlowAtUs === null ? 'healthy' : 'fast again';
    return { outcome: `${database}, ${classifyAnswered(values.failed)}`, values };
  },
};

/** Long enough to smooth out random variation. */
const UTILIZATION_WINDOW_US = 3 * SECOND_US;

const toPercent = (share: number | null | undefined): number =>
  Math.max(0, Math.min(100, Math.round(100 * (share ?? 0))));

/** Contrasts the database's utilization with the share of users who get an answer. */
export const utilizationSummarizer: Summarizer = {
  outcomes: {
    ...IDLE_OUTCOMES,
    all: { text: 'Last 3 s: database {busy} % busy, every user got an answer.', tone: 'good' },
    some: { text: 'Last 3 s: database {busy} % busy, {answered} % of users got answers.', tone: 'plain' },
    none: { text: 'Last 3 s: database {busy} % busy, no user got an answer.', tone: 'bad' },
  },
  summarize({ view, load }) {
    const [from, to] = load ? [Math.max(0, load.untilUs - UTILIZATION_WINDOW_US), load.untilUs] : [0, 0];
    const callRate = load?.measure('rate', from, to) ?? 0;
    const database = getRoleNodes(view, 'tier').find((node) => getNodeState<TierState>(node)?.next === null);
    const busy = database ? load?.measure('saturation', from, to, database.id) : null;
    const answered = callRate === 0 ? 0 : toPercent((load?.measure('goodput', from, to) ?? 0) / callRate);
    const values = {
      busy: toPercent(busy),
      answered,
      userTimeoutSeconds: getRunParams<CascadeParams>(view).userTimeoutUs / SECOND_US,
    };
    if (callRate === 0) return summarizeIdle(view, values);
    // The thresholds allow for calls that are still in flight.
    if (answered >= 90) return { outcome: 'all', values };
    return { outcome: answered <= 2 ? 'none' : 'some', values };
  },
};
