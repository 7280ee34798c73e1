/** What the specs of endless generated traffic have in common, here and in `../cascade`. */

import { findFault } from '#/engine/contracts/find-fault';
import { getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, type RunSnapshot, type Spec } from '#/engine/contracts/spec';
import type { Micros, NodeView, RequestRecord, RunHistory, View } from '#/engine/sim';
import { second } from '#/engine/units';
import { type ArrivalParams, hasArrivalRate, isGenerating, PAUSE_EFFECT } from './workload';

/** Long enough to smooth out random variation. */
export const GOODPUT_WINDOW_US = 2_000_000;
/** Service is down while a smaller share of the calls is answered. */
const MIN_GOODPUT = 0.1;
/** The length of an overloaded queue varies a little, so it counts as full from this share of its capacity. */
const FULL_QUEUE = 0.75;

/** Returns an upper bound on the time until a client gives up a call. A `deadlineUs` of 0 means none. */
export function getMaxCallDurationUs(
  timeoutUs: Micros,
  retries: number,
  { backoffCapUs, deadlineUs }: { readonly backoffCapUs: Micros; readonly deadlineUs: Micros },
): Micros {
  return Math.min(timeoutUs + retries * (backoffCapUs + timeoutUs), deadlineUs || Number.POSITIVE_INFINITY);
}

/** Rounds a share to a percentage that is 0 only for none, and 100 only for all. */
export function toPercent(part: number, total: number): number {
  if (part === 0) return 0;
  return part === total ? 100 : Math.min(99, Math.max(1, Math.round((100 * part) / total)));
}

/** Estimates how many calls of an open workload were due while their client was down, paused or slowed. */
export function countMissedCalls(history: RunHistory, view: View, untilUs: Micros): number {
  const params = getRunParams<ArrivalParams>(view);
  if (!hasArrivalRate(params)) return 0;
  const clients = getRoleNodes(view, 'client');
  // A client records a pause itself, once it runs again.
  const stops = history.faults.filter(
    ({ kind, nodes, to }) =>
      (kind === 'crash' || (kind === 'pause' && to === null)) && clients.some(({ id }) => nodes.includes(id)),
  );
  const gapsUs = [
    ...stops.map(({ from, to }) => Math.max(0, (to ?? untilUs) - from)),
    ...getEffects<Micros>(history, PAUSE_EFFECT).map(({ value }) => value),
  ];
  return Math.round((params.callsPerSecond * gapsUs.reduce((sum, gapUs) => sum + gapUs, 0)) / second);
}

/** Says that a group of users has made fewer calls than were due, or returns null. */
export function describeAbsence(run: RunSnapshot): string | null {
  const fault = findFault(
    run,
    getRoleNodes(run.view, 'client').map(({ id }) => id),
  );
  if (!fault) return null;
  const name = fault.nodes.map(run.getName).join().toLowerCase();
  return fault.to === null
    ? `The ${name} are offline, so they send nothing.`
    : `The ${name} sent nothing while they were offline.`;
}

/** Returns the delay that faults add to a round trip between two nodes. */
export const getAddedDelayUs = ({ links }: View, a: string, b: string): Micros =>
  links
    .filter(({ from, to }) => [from, to].every((end) => end === a || end === b))
    .reduce((sum, { rules }) => sum + rules.delayUs, 0);

/** Returns facts about the faults that hold now. `linkDelayMs` is what they add to a round trip over all links. */
export const measureActiveFaults = ({ nodes, links }: View) => ({
  isBlocked: nodes.some(({ status }) => status !== 'running') || links.some(({ cut }) => cut),
  isLossy: links.some(({ rules }) => rules.loss > 0),
  linkDelayMs: links.reduce((sum, { rules }) => sum + rules.delayUs, 0) / 1000,
});

/** A state in which the system doesn't serve its callers. */
export interface ServiceFailure {
  readonly calls: readonly RequestRecord[];
  /** Describes it if it outlasts a repair. */
  readonly permanentText: string;
  readonly mayRecover: boolean;
  /** Replaces `permanentText` if a fault that is still active explains the failure. */
  readonly lastingText?: string;
}

/** Returns the calls that failed or hang at the end of the run, and in a repaired copy, also those since then. */
export function getLatestFailures({ shortfall, repairedAt, view }: RunSnapshot): readonly RequestRecord[] {
  const since = (repairedAt ?? view.at) - GOODPUT_WINDOW_US;
  return shortfall.filter(({ endedAt }) => endedAt === null || endedAt > since);
}

/**
 * Returns a failure if hardly any call was answered in the last seconds. It is permanent if a queue is still full,
 * and only of jobs that arrived after the repair: then no backlog is left to drain, and the overload sustains itself.
 */
export function findOverload(
  run: RunSnapshot,
  queues: readonly { readonly node: NodeView; readonly jobs: readonly { readonly arrivedUs: Micros }[] }[],
): ServiceFailure | null {
  const { requests, view, repairedAt } = run;
  const since = view.at - GOODPUT_WINDOW_US;
  const abandoned = new Set(run.abandoned);
  const ended = requests.filter(
    (call) => call.endedAt !== null && call.endedAt > since && !abandoned.has(call),
  );
  const answered = ended.filter(({ outcome }) => outcome === 'ok').length;
  const hanging = requests.filter(
    (call) => call.outcome === 'open' && call.startedAt <= since && !abandoned.has(call),
  );
  const isDown = ended.length > 0 ? answered < MIN_GOODPUT * ended.length : hanging.length > 0;
  const params = getRunParams<ArrivalParams & { readonly queueCapacity: number }>(view);
  if (!isDown || !isGenerating(params)) return null;
  const isSustained = queues.some(
    ({ node, jobs }) =>
      jobs.length >= FULL_QUEUE * params.queueCapacity &&
      jobs.every(({ arrivedUs }) => node.monotonic - arrivedUs < view.at - (repairedAt ?? view.at)),
  );
  return {
    calls: ended.length > 0 ? getLatestFailures(run) : hanging,
    permanentText: `The overload keeps itself going. ${answered > 0 ? 'Almost every' : 'Every'} call fails.`,
    mayRecover: !isSustained,
  };
}

interface TrafficFacts {
  /** Describes the run so far, whether or not calls have failed. Null leaves it to the general sentences. */
  readonly text: string | null;
  readonly serviceFailure: ServiceFailure | null;
  /** True if calls pile up unanswered, even though none may have reached its deadline. */
  readonly isStalled?: boolean;
  /** Why calls fail. See `Spec.explain`. */
  readonly why?: string | null;
}

interface CallFacts {
  readonly calls: Pick<RunSnapshot, 'shortfall' | 'abandoned' | 'unstarted'>;
  readonly absence: string | null;
}

interface TrafficSpec<Facts> extends Pick<Spec<Facts>, 'requests' | 'measure' | 'explainsProgress'> {
  /** Set if `text` counts the failures of the whole run. */
  readonly coversRequests?: boolean;
  /** What is true of a run without a `serviceFailure`. */
  readonly serviceLabel?: string;
}

/** Defines a spec in which every call should be answered, and service must resume after a failure. */
export const defineTrafficSpec = <Facts extends TrafficFacts>({
  requests,
  measure,
  explainsProgress = false,
  coversRequests = false,
  serviceLabel = 'some calls still succeed at the end',
}: TrafficSpec<Facts>): Spec =>
  defineSpec<Facts & CallFacts>({
    requests,
    measure(run) {
      const { shortfall, abandoned, unstarted } = run;
      const absence = requests.countUnstarted ? null : describeAbsence(run);
      return { ...measure(run), absence, calls: { shortfall, abandoned, unstarted } };
    },
    safety: {},
    liveness: {
      'service resumes': {
        label: serviceLabel,
        harm: 'stuck',
        findViolation: ({ serviceFailure, text, calls }, isPermanent) =>
          serviceFailure && {
            text: isPermanent
              ? serviceFailure.permanentText
              : (text ?? 'Hardly any call gets an answer now.'),
            involved: coversRequests && !isPermanent ? calls.shortfall : serviceFailure.calls,
            lastingText: serviceFailure.lastingText,
          },
        mayRecover: ({ serviceFailure }) => serviceFailure?.mayRecover ?? true,
      },
      'every call is answered': {
        findViolation: ({ text, isStalled, calls: { shortfall, unstarted } }) =>
          text && (shortfall.length + unstarted > 0 || isStalled) ? { text, involved: shortfall } : null,
      },
    },
    explain: ({ why = null }) => why,
    explainsProgress,
    describeProgress: ({ text }) => text,
    findCaveat: ({ absence }) => absence,
    describeSuccess: ({ text, calls }) => (calls.abandoned.length > 0 ? null : text),
  });
