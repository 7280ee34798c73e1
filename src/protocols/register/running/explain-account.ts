/** Says why a request to the account ended as it did. Every fact is from that request's messages, or from the books. */

import { type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { Entry } from '#/engine/sim';
import { capitalize, formatCount, formatDuration, formatList } from '#/engine/text';
import { second } from '#/engine/units';
import { readCell } from '../cell';
import { type AccountBooks, type Decision, type Gap, isWrong, type Payment } from './account-books';
import { describeMissedUpdate, describeSilence, describeTimeout, listReplies } from './read-round';
import { findMessage, isDeliveredBefore, type LoggedRequest } from './request-log';

/** An earlier payment is drawn with a request only if it is this recent, or the request would be a sliver. */
const MAX_DRAWN_US = 1.5 * second;

export const formatDollars = (amount: number): string => `${amount < 0 ? '−' : ''}$${Math.abs(amount)}`;

const namePayment = ({ client, value }: LoggedRequest) =>
  `${capitalize(client)}’s ${Number(value) < 0 ? 'withdrawal' : 'deposit'}`;

const markCopies = ({ cells, startUs: at }: LoggedRequest): Explanation['marks'] =>
  Object.entries(cells).map(([node, cell]) => ({
    node,
    at,
    label: formatDollars(Number(readCell(cell))),
    tone: 'stored',
  }));

function describeDecision({ request, receipt }: Decision): string {
  const name = capitalize(request.client);
  if (!receipt.isApproved) return `declined ${namePayment(request)}`;
  const amount = formatDollars(Math.abs(Number(request.value)));
  return Number(request.value) < 0 ? `paid ${name} ${amount}` : `accepted ${name}’s ${amount}`;
}

/** Says why a replica's copy lacked a payment when it decided, and lists the updates that show it. */
function explainGap(
  { request, entry }: Decision,
  payment: Payment,
): { text: string; updates: LoggedMessage[] } {
  const updates = payment.updates.filter(({ sent }) => sent.to === request.home && sent.id < entry.id);
  const [first] = updates;
  if (!first || updates.some((update) => isDeliveredBefore(update, entry)))
    return { text: 'it was overwritten, because the last writer wins', updates };
  return { text: `its update ${describeMissedUpdate(first, request.home)}`, updates: [first] };
}

/** Explains an answer from a replica that asked no other. */
function explainLocalAnswer(decision: Decision): Explanation {
  const { request, seen, booking, entry } = decision;
  const { home, messages } = request;
  const start = `Replica ${home} ${describeDecision(decision)}, because its own copy said ${formatDollars(seen)}.`;
  const reason =
    Number(request.value) < 0
      ? start
      : `Replica ${home} ${describeDecision(decision)}, and added it to its own copy of ${formatDollars(seen)}.`;
  const payment = booking?.gap.last;
  if (!booking || !payment)
    return {
      text: `${reason} That copy was up to date.`,
      entries: listEntries([...messages, ...decision.updates]),
      marks: markCopies(request),
    };
  const { count } = booking.gap;
  const cause = explainGap(decision, payment);
  const missed =
    count === 1
      ? namePayment(payment.request)
      : `${count} changes. The last was ${namePayment(payment.request)}`;
  const truth = isWrong(decision)
    ? `The account really had ${formatDollars(booking.trueBalance)} before that.`
    : 'The answer was right only by luck.';
  const isDrawn = request.startUs - payment.request.startUs <= MAX_DRAWN_US;
  const earlier = isDrawn ? [...payment.request.messages, ...cause.updates] : [];
  const label = isWrong(decision) ? `really ${formatDollars(booking.trueBalance)}` : 'right by luck';
  return {
    text: `${reason} ${truth} The copy lacked ${missed}: ${cause.text}.`,
    entries: listEntries([...earlier, ...messages]),
    marks: [
      ...markCopies(isDrawn ? payment.request : request),
      { node: home, at: entry.at, label, tone: isWrong(decision) ? 'harm' : 'plain' },
    ],
  };
}

/** Says what became of a request whose customer doesn't know. */
function describeFate(decision: Decision | undefined, books: AccountBooks): string {
  if (!decision?.receipt.isApproved) return 'In fact, it didn’t change the balance.';
  const amount = formatDollars(Math.abs(Number(decision.request.value)));
  if (decision.booking)
    return `In fact, the ${amount} ${Number(decision.request.value) < 0 ? 'has left' : 'is in'} the account, because every later request must ask a replica that has it.`;
  if (books.isDropped(decision))
    return 'In fact, a later request has dropped it, so it didn’t change the balance.';
  return `So far only ${decision.request.home} has saved it, so a later request may keep it or drop it.`;
}

function describeRound(request: LoggedRequest, decision: Decision | undefined, books: AccountBooks): string {
  const { home, completion, startUs } = request;
  const name = capitalize(request.client);
  const answer = findMessage(request, 'answer');
  if (answer && decision && completion) {
    const peers = listReplies(request, answer.sent).flatMap(({ peer, obstacle }) => (obstacle ? [] : peer));
    const wait = formatDuration(completion.at - startUs);
    return `Replica ${home} first asked the others, and found ${formatDollars(decision.seen)}. It ${describeDecision(decision)} once ${formatList(peers.sort())} had stored the result. With ${name}’s own trips, that took ${wait}.`;
  }
  const rejection = findMessage(request, 'rejection');
  const cause = rejection
    ? describeTimeout(request, rejection.sent, (id) => id)
    : describeSilence(request, home);
  if (completion?.outcome === 'failed')
    return `Replica ${cause}. It hadn’t begun to store its decision, so it could tell ${name} that nothing had happened.`;
  const doubt = rejection
    ? `It had begun to store its decision, so it couldn’t say what had happened.`
    : `So ${name} can’t know what happened.`;
  return `Replica ${cause}. ${doubt} ${describeFate(decision, books)}`;
}

export function explainPayment(
  request: LoggedRequest,
  decision: Decision | undefined,
  books: AccountBooks,
): Explanation {
  if (decision && !findMessage(request, 'query')) return explainLocalAnswer(decision);
  const { completion, client, home } = request;
  const rejection = findMessage(request, 'rejection');
  const ending = rejection
    ? { node: home, at: rejection.sent.at, label: 'timeout' }
    : { node: client, at: completion?.at ?? request.startUs, label: 'no answer' };
  return {
    text: describeRound(request, decision, books),
    entries: listEntries(request.messages),
    marks: [
      ...markCopies(request),
      ...(completion?.outcome === 'ok' ? [] : [{ ...ending, tone: 'waiting' as const }]),
    ],
  };
}

/** @param facts.winner The decision on whose copy all replicas agree, since `entry`. */
export function explainOverwrite(facts: {
  gap: Gap;
  trueBalance: number;
  winner: Decision;
  entry: Entry;
}): Explanation {
  const { gap, trueBalance, winner, entry } = facts;
  const balance = formatDollars(winner.receipt.balance);
  const lost = gap.count === 1 && gap.last ? namePayment(gap.last.request) : formatCount(gap.count, 'change');
  const sum =
    trueBalance === winner.receipt.balance
      ? 'Only by luck do they cancel out.'
      : `The balance should be ${formatDollars(trueBalance)}.`;
  const updates = winner.updates.filter(
    (update) => isDeliveredBefore(update, entry) && entry.at - update.sent.at <= MAX_DRAWN_US,
  );
  return {
    text: `All copies agree again, on ${balance}. The last writer wins, so ${winner.request.home}’s copy replaced the others, and it lacks ${lost}. ${sum} The bank goes on from ${balance}, and never notices.`,
    entries: listEntries(updates),
    marks: [{ node: entry.node ?? '', at: entry.at, label: `now ${balance}`, tone: 'harm' }],
  };
}
