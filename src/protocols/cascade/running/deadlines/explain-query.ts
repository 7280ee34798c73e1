/** Says where the time of one user's request went, and what the database did with it. */

import { type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { Micros } from '#/engine/sim';
import { formatNumber } from '#/engine/text';
import { ms } from '#/engine/units';
import { getTravelUs, getWaitUs, PATIENCE_US, QUEUE_CAPACITY, type Query } from './query';

type LaneMark = Explanation['marks'][number];

/** The parts of a wait must add up, so they are never rounded to seconds. */
const formatMs = (us: Micros): string => `${formatNumber(Math.round(us / ms))} ms`;

function describeDrop({ end }: LoggedMessage, noun: string): string | null {
  if (end?.type !== 'dropped') return null;
  if (end.reason === 'receiver down') return 'The database was down when the request arrived.';
  return `The ${noun} was ${end.reason === 'cut' ? 'stopped by the cut' : 'lost'}.`;
}

function describeSkip(query: Query, marginUs: Micros): string {
  const waitUs = getWaitUs(query);
  const left =
    marginUs > 0 ? `the request had at most ${formatMs(marginUs)} left` : 'the request’s deadline had passed';
  return `After ${formatMs(waitUs)} in the queue, ${left}, so the database skipped it. Its work would have taken ${formatMs(Number(query.turn?.workUs))}.`;
}

/** Says why the database did work that came too late. */
function describeStart(query: Query, marginUs: Micros | null): string {
  if (marginUs === null) return 'Without a deadline, the database can’t tell when a user leaves.';
  return `When it started, the database counted ${formatMs(PATIENCE_US - getWaitUs(query))} left, without the travel.`;
}

function describeDatabase(query: Query, marginUs: Micros | null): string {
  const { request, turn, reply, crash, leftUs } = query;
  if (crash) return 'The database crashed, and forgot the request.';
  if (!reply)
    return (
      describeDrop(request, 'request') ?? `The request is still ${turn ? 'being worked on' : 'in the queue'}.`
    );
  const drop = describeDrop(reply, reply.sent.kind);
  if (reply.sent.kind === 'rejection') {
    const reason = turn
      ? describeSkip(query, Number(marginUs))
      : `The queue was full, with ${QUEUE_CAPACITY} requests, so the database rejected this one.`;
    return drop ? `${reason} ${drop}` : reason;
  }
  const parts = `${formatMs(getWaitUs(query))} in the queue, ${formatMs(Number(turn?.workUs))} of work`;
  if (drop || !reply.end)
    return `The database finished it: ${parts}. ${drop ?? 'The answer is still on its way.'}`;
  const times = `${parts} and ${formatMs(getTravelUs(request) + getTravelUs(reply))} of travel`;
  return leftUs === null
    ? `The answer came in time: ${times}.`
    : `The answer came too late: ${times}. ${describeStart(query, marginUs)}`;
}

function markTurn({ turn, reply }: Query): LaneMark[] {
  const isRejected = reply?.sent.kind === 'rejection';
  if (isRejected)
    return [{ node: 'database', at: reply.sent.at, label: turn ? 'skipped' : 'queue full', tone: 'waiting' }];
  return turn ? [{ node: 'database', at: turn.atUs, label: 'work starts', tone: 'stored' }] : [];
}

/** @param marginUs Null if requests carry no deadline. */
export function explainQuery(query: Query, marginUs: Micros | null): Explanation {
  const { request, reply, leftUs } = query;
  const text = describeDatabase(query, marginUs);
  const entries = listEntries([request, reply]);
  if (leftUs === null) return { text, entries, marks: markTurn(query) };
  const isLate = reply?.sent.kind === 'answer' && reply.end?.type === 'delivered';
  return {
    text: isLate ? text : `The user left after 1 s. ${text}`,
    entries,
    marks: [...markTurn(query), { node: 'users', at: leftUs, label: 'leaves at 1 s', tone: 'waiting' }],
  };
}
