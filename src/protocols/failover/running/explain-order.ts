/** Says what became of an order, from its own messages and the shop's latest check of its databases. */

import { describeLoss, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { formatDuration, formatList } from '#/engine/text';
import type { Receipt } from '../types';
import { MAX_WAITING } from './roles';

/** How a check of the databases ended. The primary answered only if it is `waiting` for a replica, or `ready`. */
export interface Check {
  readonly result: 'waiting' | 'ready' | 'one answer' | 'no answer' | 'promoted';
  readonly primary: string;
  /** The replica that alone answered, or that was promoted. */
  readonly replica?: string | undefined;
  /** The databases whose answer had arrived. */
  readonly answered: readonly string[];
  /** Its dropped questions and its answers. For `waiting`, the primary's answer and the oldest order's copies. */
  readonly messages: readonly LoggedMessage[];
}

export interface TrackedOrder {
  readonly invoked: EntryOf<'invoked'>;
  readonly id: number;
  request?: LoggedMessage;
  /** By replica: the first copy with this order, from the primary that confirms it or a later one. */
  copies: Record<string, LoggedMessage>;
  hasRepeats: boolean;
  confirmation?: {
    readonly receipt: Receipt;
    readonly at: Micros;
    readonly message: LoggedMessage;
    /** The “stored” that the primary had waited for. */
    readonly stored: LoggedMessage | undefined;
  };
  state?: Verdict['state'];
}

export type Verdict =
  | { readonly state: 'confirmed' }
  | { readonly state: 'rejected'; readonly check: Check | undefined }
  | { readonly state: 'waiting'; readonly check: Check }
  /** The only replica that answered lacks it, and wasn't promoted. */
  | { readonly state: 'protected'; readonly check: Check }
  | {
      readonly state: 'lost';
      readonly takeover: LoggedMessage;
      /** The check that chose the new primary. */
      readonly check: Check;
      /** A replica that had the order, and didn't answer that check. */
      readonly holder: string | undefined;
      readonly lostCount: number;
    };

type LaneMark = Explanation['marks'][number];

function describeCheck({ result, primary, replica }: Check): string {
  switch (result) {
    case 'waiting':
      return `${primary} answered the shop’s check, but was waiting for a replica’s “stored”.`;
    case 'ready':
      return `${primary} answered the shop’s check, so the shop sent its orders again.`;
    case 'one answer':
      return `Only ${replica} answered the shop’s check, and a failover needs both replicas.`;
    case 'no answer':
      return 'No database answered the shop’s check.';
    case 'promoted':
      return `${primary} didn’t answer the shop’s check, so the shop chose ${replica}.`;
  }
}

function describeCopy(copy: LoggedMessage | undefined): string {
  if (!copy) return 'had not been sent';
  if (copy.end?.type !== 'dropped') return 'was still on its way';
  return describeLoss(copy) ?? `found ${copy.end.to} down`;
}

function describeConfirmation({ id, invoked, request, confirmation }: TrackedOrder): string {
  if (!confirmation) throw new Error(`Order ${id} isn’t confirmed.`);
  const { at, message, stored } = confirmation;
  const primary = message.sent.from;
  const resent =
    request?.sent.to === primary ? '' : `After a failover, the shop sent the order to ${primary}. `;
  const condition = stored
    ? `after ${stored.sent.from} had stored the order`
    : 'without waiting for a replica';
  return `${resent}${primary} said “saved” ${condition}. Order #${id} waited ${formatDuration(at - invoked.at)}.`;
}

function describeOrder(order: TrackedOrder, verdict: Verdict): string {
  const name = `order #${order.id}`;
  switch (verdict.state) {
    case 'confirmed':
      return describeConfirmation(order);
    case 'rejected': {
      const rejection = `The shop rejected ${name}, because ${MAX_WAITING} orders were waiting.`;
      return verdict.check ? `${describeCheck(verdict.check)} ${rejection}` : rejection;
    }
    case 'waiting':
      return `${describeCheck(verdict.check)} The shop hasn’t heard “saved” for ${name}.`;
    case 'protected': {
      const { replica, primary } = verdict.check;
      const holders = formatList(['A', 'B', 'C'].filter((node) => node !== replica));
      return `Only ${replica} answered, and it lacked saved ${name}. The shop didn’t replace ${primary}, so ${holders} kept the order.`;
    }
    case 'lost': {
      const { takeover, holder, lostCount } = verdict;
      const { to } = takeover.sent;
      return [
        `${to} took over without saved ${name}, whose copy to ${to} ${describeCopy(order.copies[to])}.`,
        ...(holder ? [`${holder} had the order, but didn’t answer the shop.`] : []),
        ...(lostCount > 1 ? [`This failover lost ${lostCount} orders.`] : []),
      ].join(' ');
    }
  }
}

const listChain = (message: LoggedMessage | undefined): LoggedMessage[] =>
  message ? [message, ...listChain(message.trigger)] : [];

function listMessages(
  { request, copies, confirmation }: TrackedOrder,
  verdict: Verdict,
): (LoggedMessage | undefined)[] {
  const saved = confirmation?.message;
  switch (verdict.state) {
    case 'confirmed':
      return [request, ...listChain(saved), ...listChain(confirmation?.stored)];
    case 'rejected':
    case 'waiting':
      return [request, ...Object.values(copies), ...(verdict.check?.messages ?? [])];
    case 'protected':
      return [request, ...Object.values(copies), saved, ...verdict.check.messages.filter(isAnswer)];
    case 'lost':
      return [
        request,
        ...Object.values(copies),
        saved,
        ...verdict.check.messages.filter(isAnswer),
        verdict.takeover,
      ];
  }
}

const isAnswer = ({ sent }: LoggedMessage) => sent.kind === 'status';

function listMarks({ invoked, confirmation }: TrackedOrder, verdict: Verdict, nowUs: Micros): LaneMark[] {
  const marks: LaneMark[] = [];
  if (confirmation) marks.push({ node: 'shop', at: confirmation.at, label: '“saved”', tone: 'ok' });
  if (verdict.state === 'rejected')
    marks.push({ node: 'shop', at: invoked.at, label: 'rejected', tone: 'waiting' });
  if (verdict.state === 'protected') marks.push({ node: 'shop', at: nowUs, label: 'waits', tone: 'waiting' });
  if (verdict.state === 'lost')
    marks.push({ node: verdict.takeover.sent.to, at: nowUs, label: 'takes over', tone: 'harm' });
  return marks;
}

/** Returns the explanation of the order as it is now. Messages that are still under way get their ends later. */
export function explainOrder(order: TrackedOrder, verdict: Verdict, nowUs: Micros): () => Explanation {
  const text = describeOrder(order, verdict);
  const marks = listMarks(order, verdict, nowUs);
  const messages = listMessages(order, verdict);
  const omitsRepeats =
    order.hasRepeats || (verdict.state === 'rejected' && verdict.check?.result === 'waiting');
  return () => ({ text, omitsRepeats, marks, entries: listEntries(messages) });
}
