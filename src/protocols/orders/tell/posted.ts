/** What a phone says of its comments, against what friends see. */

import type { View } from '#/sim';
import type { Teller } from '../../telling';
import { nameOf, type Saw } from '../order';
import { bakedIn, type OrderSeen, ordersIn, totalsOf } from '../totals';

/** Every comment that a phone knows of, and how often friends see it. */
export function labelsIn(view: View): readonly (OrderSeen & { readonly shown: number })[] {
  const shown = new Map<string, number>();
  for (const name of bakedIn(view).map(nameOf)) shown.set(name, (shown.get(name) ?? 0) + 1);
  return ordersIn(view).map((order) => ({ ...order, shown: shown.get(nameOf(order)) ?? 0 }));
}

/** What the phone says of a comment. */
export function labelOf(saw: Saw): 'sending' | 'sent' | 'not sent' | 'refused' {
  if (saw === 'nothing yet') return 'sending';
  if (saw === 'silence') return 'not sent';
  return saw === 'wrong address' ? 'refused' : 'sent';
}

export const timesShown = (view: View): number => bakedIn(view).length;

const one: Teller['outcomes'] = {
  'nothing written': { says: 'You haven’t written a comment yet.', tone: 'plain' },
  sending: { says: 'Your phone says “sending”. Friends see nothing yet.', tone: 'waiting' },
  'sending, shown': { says: 'Friends see your comment. Your phone says “sending”.', tone: 'waiting' },
  'sending, shown twice': {
    says: 'Friends see {shown} comments. Your phone says “sending”.',
    tone: 'bad',
  },
  sent: { says: 'Your phone says “sent”. Friends see your comment.', tone: 'good' },
  'sent, shown twice': {
    says: 'Your phone says “sent”. Friends see {shown} comments.',
    tone: 'bad',
  },
  'not sent': { says: 'Your phone says “not sent”, and that’s true.', tone: 'plain' },
  'not sent, shown': { says: 'Your phone says “not sent”. Friends see your comment.', tone: 'bad' },
  'not sent, shown twice': { says: 'Your phone says “not sent”. Friends see {shown} comments.', tone: 'bad' },
  refused: { says: 'Your phone says “refused”, and that’s true.', tone: 'plain' },
  'refused, shown': { says: 'Your phone says “refused”. Friends see your comment.', tone: 'bad' },
  'refused, shown twice': { says: 'Your phone says “refused”. Friends see {shown} comments.', tone: 'bad' },
};

const several: Teller['outcomes'] = {
  'several so far': { says: '“Sent”: {sent} of {comments} comments.', tone: 'waiting' },
  'several, wrong labels': {
    says: '{unsent|comment is|comments are} “not sent”. Friends see {wrong}.',
    tone: 'bad',
  },
  'several, some twice': { says: 'Friends see {twice} of {comments} comments twice.', tone: 'bad' },
  'several, some not sent': {
    says: '{unsent} of {comments} comments “not sent”, and that’s true.',
    tone: 'plain',
  },
  'several, all sent': { says: 'All {comments} comments are sent. Friends see each once.', tone: 'good' },
};

export const posted: Teller = {
  outcomes: { ...one, ...several },
  read({ view }) {
    const labels = labelsIn(view);
    const marked = (label: string) => labels.filter(({ saw }) => labelOf(saw) === label);
    const unsent = marked('not sent');
    const wrong = unsent.filter(({ shown }) => shown > 0).length;
    const numbers = {
      comments: labels.length,
      sent: marked('sent').length,
      shown: timesShown(view),
      twice: labels.filter(({ shown }) => shown > 1).length,
      unsent: unsent.length,
      /** Of these, friends see some, and others not. */
      wrong,
      right: unsent.length - wrong,
    };
    return { outcome: labels.length > 1 ? outcomeOfAll(view, numbers) : outcomeOf(labels[0]), numbers };
  },
};

function outcomeOf(comment: ReturnType<typeof labelsIn>[number] | undefined): string {
  if (comment === undefined) return 'nothing written';
  const { saw, shown } = comment;
  const label = labelOf(saw);
  if (shown > 1) return `${label}, shown twice`;
  return shown === 1 && label !== 'sent' ? `${label}, shown` : label;
}

function outcomeOfAll(view: View, { wrong, twice, unsent }: Record<string, number>): string {
  if (wrong) return 'several, wrong labels';
  if (twice) return 'several, some twice';
  if (totalsOf(view).isUnderWay) return 'several so far';
  return unsent ? 'several, some not sent' : 'several, all sent';
}
