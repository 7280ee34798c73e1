/** Says how a report reached Nora or why it hasn't, and what the shop has paid to send it. */

import { describeLoss, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { formatDuration, formatTimes } from '#/engine/text';
import { formatDollars, MAX_DELAY_US, toDollars } from '../../spec';

/** The size of an answer or a push that has the whole status. */
export const PAGE_BYTES = 20_000;
/** The lanes draw this many of a report's pages. */
const MAX_DRAWN_PAGES = 4;

export interface Report {
  readonly invoked: EntryOf<'invoked'>;
  readonly number: number;
  toTracker?: LoggedMessage;
  /** The answers and pushes that contain it. An answer’s trigger is its poll. */
  readonly pages: LoggedMessage[];
  /** The first poll that failed while the tracker had this report, and Nora hadn't. */
  failedPoll?: LoggedMessage;
  /** The first page to bring Nora this report or a newer one. */
  arrival?: { readonly page: LoggedMessage; readonly number: number; readonly atUs: Micros };
  /** A page with this report that came after a newer one. */
  ignored?: { readonly page: LoggedMessage; readonly shownNumber: number; readonly atUs: Micros };
  isOverdue: boolean;
}

function describeDrop(subject: string, message: LoggedMessage | undefined): string | undefined {
  if (message?.end?.type !== 'dropped') return undefined;
  return `${subject} ${describeLoss(message) ?? 'found the tracker down'}.`;
}

function describeArrival({ number, invoked, arrival }: Report): string {
  if (!arrival) return `After ${formatDuration(MAX_DELAY_US)}, Nora hasn’t got #${number}.`;
  const wait = formatDuration(arrival.atUs - invoked.at);
  if (arrival.number > number) return `Nora missed #${number}, and got #${arrival.number} after ${wait}.`;
  return `#${number} reached Nora after ${wait}, ${arrival.page.trigger ? 'in the answer to a poll' : 'by push'}.`;
}

/** Names what happened to the report's first chance of reaching Nora, unless that simply worked. */
function describeCause({ toTracker, pages: [first], failedPoll, arrival, ignored, isOverdue }: Report) {
  if (ignored)
    return `Its page came late, when the phone already showed #${ignored.shownNumber}, so the phone ignored that page.`;
  const failure =
    describeDrop('The report', toTracker) ??
    describeDrop('Its first page', first) ??
    (first && !first.trigger ? undefined : describeDrop('A poll', failedPoll));
  if (failure) return failure;
  if (!first) return arrival ? 'No poll fetched it.' : 'No poll has fetched it yet.';
  if (!first.end) return 'Its first page is still on its way.';
  const waitUs = first.sent.at - Number(toTracker?.end?.at);
  return isOverdue && first.trigger ? `It waited ${formatDuration(waitUs)} for a poll.` : undefined;
}

/** Returns the explanation of the report as it is now. Messages that are still under way get their ends later. */
export function explainReport(report: Report): () => Explanation {
  const { number, invoked, toTracker, pages, failedPoll, arrival, ignored, isOverdue } = report;
  const cost = formatDollars(toDollars(pages.length * PAGE_BYTES));
  const bill = pages.length > 0 && `The shop paid ${cost} to send it ${formatTimes(pages.length)}.`;
  const text = [describeArrival(report), describeCause(report), bill].filter(Boolean).join(' ');
  const messages = [toTracker, failedPoll, ...pages.slice(0, MAX_DRAWN_PAGES), arrival?.page, ignored?.page];
  const omitsRepeats = pages.some((page) => !messages.includes(page));
  const marks: Explanation['marks'][number][] = [];
  if (arrival)
    marks.push({
      node: 'phone',
      at: arrival.atUs,
      label: `sees #${arrival.number}`,
      tone: isOverdue ? 'waiting' : 'ok',
    });
  else marks.push({ node: 'phone', at: invoked.at + MAX_DELAY_US, label: `no #${number}`, tone: 'waiting' });
  if (ignored) marks.push({ node: 'phone', at: ignored.atUs, label: 'ignored', tone: 'plain' });
  return () => ({
    text,
    marks,
    omitsRepeats,
    entries: listEntries(messages.flatMap((message) => [message?.trigger, message])),
  });
}
