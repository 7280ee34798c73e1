/** The spec of comments: the phone's status labels, compared with what friends see. */

import { getRoleNodes, getRoleStates } from '#/engine/contracts/selectors';
import { defineSpec, type RunSnapshot } from '#/engine/contracts/spec';
import type { Micros } from '#/engine/sim';
import { formatCount, formatNumber, formatTimes } from '#/engine/text';
import type { AppState } from './app';
import {
  findTimeout,
  getOrderHistories,
  getRequests,
  isConfirmed,
  type OrderHistory,
} from './order-outcomes';
import { type OrderStatus, SERVER_ROLE } from './types';

export function getStatusLabel(status: OrderStatus): 'sending' | 'sent' | 'not sent' | 'refused' {
  if (status === 'pending') return 'sending';
  if (status === 'timed-out') return 'not sent';
  return status === 'wrong-address' ? 'refused' : 'sent';
}

const isFailure = (status: OrderStatus): boolean => status === 'timed-out' || status === 'wrong-address';

/** @param wipes When the server lost its disk, and with it every comment that friends could see. */
function toComment(order: OrderHistory, wipes: readonly Micros[]) {
  const { entries, changes } = order;
  const survives = (from: Micros, until: Micros) => !wipes.some((at) => from <= at && at < until);
  const confirmedAt = changes.find(({ value }) => isConfirmed(value))?.at;
  return {
    ...order,
    label: getStatusLabel(order.status),
    /** The copies that friends see now. */
    shown: entries.filter(({ at }) => survives(at, Number.POSITIVE_INFINITY)).length,
    wasShownTwice: entries.slice(1).some(({ at }, i) => survives(entries[i]?.at ?? at, at)),
    /** A failure that the phone reported while friends saw the comment. */
    falseStatus: changes.find(
      (change, i) =>
        isFailure(change.value.status) &&
        entries.some(
          ({ at, event }) =>
            event < (changes[i + 1]?.event ?? Number.POSITIVE_INFINITY) && survives(at, change.at),
        ),
    )?.value.status,
    /** True if the comment was confirmed, and at that time or later the server had no copy. */
    wasLost:
      confirmedAt !== undefined &&
      (wipes.some((at) => at >= confirmedAt) ||
        !entries.some(({ at }) => at <= confirmedAt && survives(at, confirmedAt))),
  };
}

export type Comment = ReturnType<typeof toComment>;

export function measureComments(run: RunSnapshot) {
  const server = getRoleNodes(run.view, SERVER_ROLE)[0]?.id;
  const wipes = run.outages
    .filter(({ node, isDiskLost }) => node === server && isDiskLost)
    .map(({ from }) => from);
  const all = getOrderHistories(run).map((order) => toComment(order, wipes));
  const count = (predicate: (comment: Comment) => boolean) => all.filter(predicate).length;
  return {
    all,
    /** The only comment. With more, the sentences give counts. */
    only: run.counts.total === 1 ? all[0] : undefined,
    comments: run.counts.total,
    unanswered: [
      ...getRequests(
        all.filter(({ label, isAbandoned }) => !isAbandoned && label !== 'sent' && label !== 'refused'),
      ),
      ...run.shortfall.filter(({ id }) => id === null),
    ],
    isPhoneDown: run.abandoned.length > 0 && all.length === 0,
    sent: count(isConfirmed),
    refused: count(({ label }) => label === 'refused'),
    shown: all.reduce((sum, { shown }) => sum + shown, 0),
    twice: count(({ wasShownTwice }) => wasShownTwice),
    unsent: count(({ label }) => label === 'not sent'),
    /** The comments marked "not sent" that friends can see, and those that they cannot. */
    mislabelled: count(({ label, shown }) => label === 'not sent' && shown > 0),
    labelledCorrectly: count(({ label, shown }) => label === 'not sent' && shown === 0),
    hasLostServerDisk: wipes.length > 0,
    /** How often the phone has sent its latest comment since it started. */
    tries: Object.values(getRoleStates<AppState>(run.view, 'app')[0]?.orders ?? {}).at(-1)?.attempts ?? 0,
  };
}

function describeComment({ label, shown, isForgotten }: Comment): string {
  const friends = `Friends see ${['nothing', 'your comment'][shown] ?? `${shown} comments`}.`;
  if (isForgotten && label === 'sending') return `Your phone got no answer. ${friends}`;
  const phone = `Your phone ${isForgotten ? 'said' : 'says'} “${label}”`;
  return shown === 0 && (label === 'not sent' || label === 'refused')
    ? `${phone}, and that’s true.`
    : `${phone}. ${friends}`;
}

function explainComment({
  only,
  tries,
  isPhoneDown,
  hasLostServerDisk,
}: ReturnType<typeof measureComments>): string | null {
  if (isPhoneDown) return 'Your phone crashed before you could post.';
  if (!only) return null;
  const { label, falseStatus, entries } = only;
  if (only.wasShownTwice) return 'The server got the comment again, and doesn’t check for repeats.';
  if (only.wasLost) return hasLostServerDisk ? 'The server lost its disk.' : null;
  if (falseStatus === 'wrong-address') return 'The server refused a repeat of a comment that it had posted.';
  if (falseStatus)
    return Number(entries[0]?.event) < Number(findTimeout(only)?.event)
      ? 'The server had posted it, and your phone took silence for failure.'
      : 'The server posted the comment after your phone had given up.';
  if (only.isForgotten) return 'Your phone crashed, and forgot the comment.';
  if (label === 'not sent')
    return 'That was a lucky guess: your phone only knows that no answer came in time.';
  if (label === 'sending') return 'No answer has come, and “sending” claims nothing more.';
  if (label !== 'sent' || tries < 2 || findTimeout(only)) return null;
  return `Your phone tried ${formatTimes(tries)}, and said “sending” until the server answered.`;
}

const formatShare = (count: number, total: number): string =>
  `${formatNumber(count)} of ${formatCount(total, 'comment')}`;

const getSubjects = (comments: readonly Comment[]) =>
  comments.flatMap(({ request, entries }) => [request, ...entries]);

// Every property covers the requests, because a comment whose operation timed out can be confirmed later.
export const commentSpec = defineSpec({
  requests: {
    noun: ['comment', 'comments'],
    ignoredOps: ['resend', 'move out'],
    validRefusals: ['wrong address'],
  },
  effect: 'ledger',
  measure: measureComments,
  explain: explainComment,
  findCaveat: ({ refused }) => (refused > 0 ? 'The server accepts no new comments, and has said so.' : null),
  safety: {
    'shown at most once': {
      label: 'a comment is shown at most once',
      findViolation({ all, only, twice, comments }) {
        if (twice === 0) return null;
        const text =
          only && only.shown > 1
            ? describeComment(only)
            : `Friends saw ${only ? 'your comment' : formatShare(twice, comments)} more than once.`;
        return {
          text,
          involved: all.flatMap(({ wasShownTwice, entries }) => (wasShownTwice ? entries : [])),
        };
      },
      isExercised: ({ all }) => all.some(({ entries }) => entries.length > 0),
    },
    'sent means shown': {
      label: 'a comment marked “sent” is shown',
      findViolation({ all, only }) {
        const lost = all.filter(({ wasLost }) => wasLost);
        if (lost.length === 0) return null;
        const text = only
          ? 'The server confirmed your comment, but lost it.'
          : `The server lost ${formatCount(lost.length, 'comment')} marked “sent”.`;
        return { text, involved: getSubjects(lost) };
      },
    },
    'not sent means not shown': {
      label: 'a comment marked “not sent” stays hidden',
      findViolation({ all, only, unsent, mislabelled }) {
        const comments = all.filter(({ falseStatus }) => falseStatus);
        const falseStatus = comments[0]?.falseStatus;
        if (!falseStatus) return null;
        const involved = getSubjects(comments);
        if (only && isFailure(only.status) && only.shown > 0)
          return { text: describeComment(only), involved };
        const text =
          unsent > 1 && mislabelled > 0
            ? `Friends see ${formatShare(mislabelled, unsent)} marked “not sent”.`
            : `Your phone said “${getStatusLabel(falseStatus)}” about a comment that friends saw.`;
        return { text, involved };
      },
    },
  },
  liveness: {
    'every comment is answered in time': {
      findViolation({ all, only, comments, unanswered, unsent }) {
        if (unanswered.length > 0) {
          if (only) return { text: describeComment(only), involved: unanswered };
          const text =
            unanswered.length === unsent
              ? `${formatShare(unsent, comments)} “not sent”, and that’s true.`
              : `${formatShare(unanswered.length, comments)} got no answer.`;
          return { text, involved: unanswered };
        }
        const late = all.filter((comment) => findTimeout(comment) && !comment.isAbandoned);
        if (late.length === 0) return null;
        const text = only
          ? `Your comment was ${only.label}, but only after a timeout.`
          : `${formatShare(late.length, comments)} got an answer only after a timeout.`;
        return { text, involved: getRequests(late) };
      },
    },
  },
  describeProgress({ all, only, sent, comments }) {
    if (all.length === 0) return null;
    return only ? describeComment(only) : `“Sent”: ${formatShare(sent, comments)}.`;
  },
  describeSuccess({ only, sent, refused, comments }) {
    if (only) return describeComment(only);
    if (sent + refused < comments) return null;
    return refused > 0
      ? `The server refused ${formatShare(refused, sent + refused)}.`
      : `All ${formatNumber(sent)} comments are sent. Friends see each once.`;
  },
});
