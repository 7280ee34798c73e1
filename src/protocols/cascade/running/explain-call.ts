/** Says why a call ended as it did. Every fact is from its own messages, or from the queue that they met. */

import { extent } from 'd3-array';
import { listEntries } from '#/engine/running/ledger';
import type { Explanation, Status } from '#/engine/running/running-system';
import type { Entry, Micros } from '#/engine/sim';
import { capitalize, formatCount, formatList } from '#/engine/text';
import { ms } from '#/engine/units';
import type { CascadeParams } from '../types';
import {
  type Call,
  type CallMessage,
  DATABASE,
  type Fault,
  findCause,
  type Try,
  type Visit,
  WEB,
} from './call-log';

/** A call at the moment when its user got the reply. Services can go on working for it afterwards. */
export interface EndedCall {
  readonly call: Call;
  readonly status: Status;
  readonly params: CascadeParams;
  /** Whether Web's budget was empty when it replied. */
  readonly isBudgetEmpty: boolean;
  readonly messages: readonly CallMessage[];
  readonly timeouts: readonly Entry[];
  /** The requests that were sent to the database for it. */
  readonly requestCount: number;
  readonly queueLength: number;
}

const formatNode = (node: string | null) => (node === DATABASE ? 'the database' : capitalize(node ?? ''));
const nameRetry = (node: string) => `${capitalize(node)}${node.endsWith('s') ? '’' : '’s'} retry`;
const formatMs = (us: Micros) => `${Math.round(us / ms)} ms`;

function describeFault({ entry, retrier }: Fault, subject: string): string {
  const request = retrier ? nameRetry(retrier) : subject;
  if (entry.type === 'crashed') return `${request} was lost when ${formatNode(entry.node)} crashed.`;
  const message =
    entry.kind === 'request' ? request : `The reply to ${retrier ? request : request.toLowerCase()}`;
  const receiver = formatNode(entry.to);
  if (entry.reason === 'cut') return `${message} hit the cut on its way to ${receiver}.`;
  if (entry.reason === 'receiver down') return `${message} arrived while ${receiver} was down.`;
  return `${message} was lost on its way to ${receiver}.`;
}

function describeWorkTime({ workTimesUs }: Visit): string {
  const [minUs = 0, maxUs = 0] = extent(workTimesUs);
  return minUs === maxUs ? formatMs(minUs) : `${Math.round(minUs / ms)} to ${formatMs(maxUs)}`;
}

function describeVisit(visit: Visit, subject: string): string {
  const { retrier, aheadCount, isRejected } = visit;
  const request = retrier ? nameRetry(retrier) : subject;
  const ahead = formatCount(aheadCount, 'request');
  const time = describeWorkTime(visit);
  if (aheadCount === 0) return `${request} found the database idle, and took ${time} there.`;
  return isRejected
    ? `${request} found the database full: at ${time} per request, it had ${ahead} queued or at work.`
    : `${request} waited at the database, at ${time} per request, behind ${ahead}.`;
}

const describeCause = (cause: Fault | Visit, subject: string) =>
  cause.type === 'fault' ? describeFault(cause, subject) : describeVisit(cause, subject);

/** Says what the requests ahead were, unless all were first tries that are still wanted. */
function describeAhead({ aheadCount, retryCount, abandonedCount }: Visit): string {
  if (aheadCount < 2) return '';
  const clauses = [
    ...(retryCount > 0 ? [`${retryCount} ${retryCount === 1 ? 'was a retry' : 'were retries'}`] : []),
    ...(abandonedCount > 0 ? [`Web had already given up on ${abandonedCount}`] : []),
  ];
  return clauses.length > 0 ? `Of those, ${clauses.join(', and ')}.` : '';
}

function describeTries({ call, params, isBudgetEmpty }: EndedCall): string {
  const [first, second] = call.tries.map(({ end }) =>
    end?.type === 'timeout' ? `timed out after ${formatMs(params.timeoutUs)}` : 'was rejected',
  );
  if (!second)
    return `Web’s try ${first}, and ${isBudgetEmpty ? 'its budget had no retry left' : 'Web never retries'}.`;
  if (first === second) return `Web tried twice, and each try ${first}.`;
  return `Web’s first try ${first}, and its second ${second}.`;
}

function describeFailure(ended: EndedCall): string[] {
  const cause = findCause(ended.call.tries.at(-1) as Try);
  const start = [describeTries(ended), describeCause(cause, 'The request')];
  if (cause.type === 'visit') return [...start, describeAhead(cause)];
  if (cause.entry.type !== 'dropped' || cause.entry.reason !== 'lost') return start;
  const queue = ended.queueLength === 0 ? 'was empty' : `held ${formatCount(ended.queueLength, 'request')}`;
  return [...start, `When the call failed, the database’s queue ${queue}.`];
}

function describeSuccess({ call, params, timeouts, requestCount }: EndedCall): string[] {
  const [first, second] = call.tries as [Try, Try?];
  if (!second) {
    const waitUs = Number(first.end?.atUs) - Number(first.messages[0]?.sent.at);
    return [
      describeVisit(first.visits.at(-1) as Visit, 'The request'),
      `Web had the answer after ${formatMs(waitUs)}, within its timeout of ${formatMs(params.timeoutUs)}.`,
    ];
  }
  const services = [...new Set(timeouts.map(({ node }) => formatNode(node)))];
  const trigger =
    first.end?.type === 'timeout' ? `${formatList(services)} timed out` : 'Web’s first try was rejected';
  return [
    describeCause(findCause(first), 'The first request'),
    `${trigger}, and Web’s retry got the answer.`,
    `By then, this one call had sent ${formatCount(requestCount, 'request')} to the database.`,
  ];
}

/** Marks the queue that a try met. A fault shows by itself. */
function markCause(attempt: Try, shown: readonly CallMessage[]): Explanation['marks'] {
  const cause = attempt.end?.type === 'answer' ? (attempt.visits.at(-1) as Visit) : findCause(attempt);
  if (cause.type === 'fault') return [];
  const { atUs: at, aheadCount, isRejected } = cause;
  // The services' retries for one dropped request travel together, so their arrows cover each other.
  const arrivals = shown.filter(
    ({ end }) => end?.type === 'delivered' && end.to === DATABASE && end.at === at,
  );
  const queue = isRejected ? 'full' : `${aheadCount} ahead`;
  const label = arrivals.length > 1 ? `${arrivals.length} retries at once` : queue;
  return [{ node: DATABASE, at, label, tone: attempt.end?.type === 'answer' ? 'plain' : 'waiting' }];
}

export function explainCall(ended: EndedCall): Explanation {
  const { call, status, messages, timeouts } = ended;
  const isServed = status === 'right';
  // After a drop, the other services' retries are the point. In a queue, they would hide the deciding messages.
  const showsAll = isServed && call.tries[0]?.fault !== null;
  const shown = messages.filter(
    (message) =>
      message.subject.attempt?.messages.includes(message) !== false ||
      (showsAll && message.sent.kind === 'request'),
  );
  const hiddenCount = ended.requestCount - shown.filter(({ sent }) => sent.to === DATABASE).length;
  return {
    text: (isServed ? describeSuccess(ended) : describeFailure(ended)).filter(Boolean).join(' '),
    omitsRepeats: hiddenCount > 0,
    entries: listEntries(shown),
    marks: [
      ...call.tries.flatMap((attempt) => markCause(attempt, shown)),
      ...timeouts
        .filter(({ node }) => showsAll || node === WEB)
        .map(({ node, at }) => ({ node: node ?? '', at, label: 'timeout', tone: 'waiting' }) as const),
    ],
  };
}
