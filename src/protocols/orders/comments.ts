/**
 * The orders protocol relabelled as a phone that posts comments to a server. An order is a comment, and a
 * kitchen that has moved is a server that refuses comments. Only labels, summaries and properties differ.
 */

import { defineProtocol, type View } from '#/sim';
import type { ProtocolModule } from '../module';
import { asMessage } from '../selectors';
import type { Summarizer } from '../summarizer';
import { type AppState, app } from './app';
import { orders, ordersProtocol } from './index';
import { type KitchenState, kitchen } from './kitchen';
import { type AppOrder, getLedger, getOrders, getTotals } from './totals';
import { formatOrderId, type OrderStatus, type OrdersMessages, type OrdersRole } from './types';

/** Returns every comment that a phone knows of, with the number of copies that friends see. */
function getComments(view: View): readonly (AppOrder & { readonly shown: number })[] {
  const copiesByOrder = new Map<string, number>();
  for (const orderId of getLedger(view).map(formatOrderId))
    copiesByOrder.set(orderId, (copiesByOrder.get(orderId) ?? 0) + 1);
  return getOrders(view).map((order) => ({ ...order, shown: copiesByOrder.get(formatOrderId(order)) ?? 0 }));
}

function getStatusLabel(status: OrderStatus): 'sending' | 'sent' | 'not sent' | 'refused' {
  if (status === 'pending') return 'sending';
  if (status === 'timed-out') return 'not sent';
  return status === 'wrong-address' ? 'refused' : 'sent';
}

const countVisible = (view: View): number => getLedger(view).length;

const SINGLE_COMMENT_OUTCOMES: Summarizer['outcomes'] = {
  'nothing written': { text: 'You haven’t written a comment yet.', tone: 'plain' },
  sending: { text: 'Your phone says “sending”. Friends see nothing yet.', tone: 'waiting' },
  'sending, shown': { text: 'Friends see your comment. Your phone says “sending”.', tone: 'waiting' },
  'sending, shown twice': {
    text: 'Friends see {shown} comments. Your phone says “sending”.',
    tone: 'bad',
  },
  sent: { text: 'Your phone says “sent”. Friends see your comment.', tone: 'good' },
  'sent, shown twice': {
    text: 'Your phone says “sent”. Friends see {shown} comments.',
    tone: 'bad',
  },
  'not sent': { text: 'Your phone says “not sent”, and that’s true.', tone: 'plain' },
  'not sent, shown': { text: 'Your phone says “not sent”. Friends see your comment.', tone: 'bad' },
  'not sent, shown twice': { text: 'Your phone says “not sent”. Friends see {shown} comments.', tone: 'bad' },
  refused: { text: 'Your phone says “refused”, and that’s true.', tone: 'plain' },
  'refused, shown': { text: 'Your phone says “refused”. Friends see your comment.', tone: 'bad' },
  'refused, shown twice': { text: 'Your phone says “refused”. Friends see {shown} comments.', tone: 'bad' },
};

const MULTI_COMMENT_OUTCOMES: Summarizer['outcomes'] = {
  'several so far': { text: '“Sent”: {sent} of {comments} comments.', tone: 'waiting' },
  'several, wrong labels': {
    text: '{unsent|comment is|comments are} “not sent”. Friends see {mislabelled}.',
    tone: 'bad',
  },
  'several, some twice': { text: 'Friends see {twice} of {comments} comments twice.', tone: 'bad' },
  'several, some not sent': {
    text: '{unsent} of {comments} comments “not sent”, and that’s true.',
    tone: 'plain',
  },
  'several, all sent': { text: 'All {comments} comments are sent. Friends see each once.', tone: 'good' },
};

/** Compares the phone's status labels with what friends see. */
const commentsSummarizer: Summarizer = {
  outcomes: { ...SINGLE_COMMENT_OUTCOMES, ...MULTI_COMMENT_OUTCOMES },
  summarize({ view }) {
    const allComments = getComments(view);
    const withLabel = (label: string) => allComments.filter(({ status }) => getStatusLabel(status) === label);
    const unsent = withLabel('not sent');
    const mislabelledCount = unsent.filter(({ shown }) => shown > 0).length;
    const values = {
      comments: allComments.length,
      sent: withLabel('sent').length,
      shown: countVisible(view),
      twice: allComments.filter(({ shown }) => shown > 1).length,
      unsent: unsent.length,
      /** The comments marked "not sent" that friends can see, and those that they cannot. */
      mislabelled: mislabelledCount,
      labelledCorrectly: unsent.length - mislabelledCount,
    };
    return {
      outcome: allComments.length > 1 ? classifyComments(view, values) : classifyComment(allComments[0]),
      values,
    };
  },
};

function classifyComment(comment: ReturnType<typeof getComments>[number] | undefined): string {
  if (comment === undefined) return 'nothing written';
  const { status, shown } = comment;
  const label = getStatusLabel(status);
  if (shown > 1) return `${label}, shown twice`;
  return shown === 1 && label !== 'sent' ? `${label}, shown` : label;
}

function classifyComments(
  view: View,
  { mislabelled: mislabelledCount, twice, unsent }: Record<string, number>,
): string {
  if (mislabelledCount) return 'several, wrong labels';
  if (twice) return 'several, some twice';
  if (getTotals(view).isInProgress) return 'several so far';
  return unsent ? 'several, some not sent' : 'several, all sent';
}

const phone: OrdersRole<AppState> = {
  ...app,
  describe(state: AppState) {
    const labels = Object.values(state.orders).map(({ status }) => getStatusLabel(status));
    const countLabels = (label: string) => labels.filter((other) => other === label).length;
    const statusLabel =
      labels.length > 1 ? `${countLabels('not sent')} of ${labels.length} “not sent”` : `“${labels[0]}”`;
    return {
      label: labels.length === 0 ? 'nothing written' : statusLabel,
      emphasis: 'filled',
      facts: ['sending', 'sent', 'not sent', 'refused'].map((name) => ({
        name,
        value: String(countLabels(name)),
      })),
    };
  },
};

const server: OrdersRole<KitchenState> = {
  ...kitchen,
  describe({ isOpen }: KitchenState, durable) {
    const visibleCount = durable.ledger?.length ?? 0;
    const countLabel = `${visibleCount} ${visibleCount === 1 ? 'comment' : 'comments'}`;
    return {
      label: countLabel,
      facts: [
        { name: 'friends see', value: countLabel },
        { name: 'new comments', value: isOpen ? 'allowed' : 'refused' },
      ],
    };
  },
};

export const comments: ProtocolModule = {
  protocol: defineProtocol({ ...ordersProtocol, name: 'comments', roles: { app: phone, kitchen: server } }),
  observers: {
    /** Example: "not sent, 1 shown". */
    label: (view) =>
      `${
        getComments(view)
          .map(({ status }) => getStatusLabel(status))
          .join(' and ') || 'nothing written'
      }, ${countVisible(view)} shown`,
  },
  summarizers: { posted: commentsSummarizer },
  formatMessage(message) {
    const { kind, body } = asMessage<OrdersMessages>(message);
    return kind === 'order' ? `comment ${body.orderNumber}` : null;
  },
  properties: {
    'shown at most once': {
      description: 'Friends see no comment twice.',
      holds: (view: View) => getComments(view).every(({ shown: visibleCount }) => visibleCount < 2),
      isMonotonic: true,
    },
    'not sent means not shown': {
      description: 'If the phone says “not sent”, friends don’t see the comment.',
      holds: (view: View) =>
        getComments(view).every(
          ({ status, shown: visibleCount }) => status !== 'timed-out' || visibleCount === 0,
        ),
    },
  },
  limitations: [
    'The server remembers comment numbers for ever.',
    'A phone that crashes forgets its comments.',
    'Comments can’t be changed or deleted.',
  ],
  choices: orders.choices,
  minimums: orders.minimums ?? {},
};
