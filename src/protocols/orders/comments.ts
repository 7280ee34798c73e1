/**
 * The shop's app and kitchen once more, as a phone that sends comments and a server that shows them to friends. An order
 * is a comment. A kitchen that has moved out turns every order away: here the server refuses comments. Only what they
 * say differs.
 */

import type { Role, View } from '#/sim';
import type { ProtocolModule } from '../module';
import { type AppState, app } from './app';
import { orders } from './index';
import { type KitchenState, kitchen } from './kitchen';
import { ledgerOf } from './order';
import { labelOf, labelsIn, posted, timesShown } from './tell/posted';

const phone: Role = {
  ...app,
  describe(state: AppState) {
    const labels = Object.values(state.orders).map(({ saw }) => labelOf(saw));
    const count = (which: string) => labels.filter((one) => one === which).length;
    const words =
      labels.length > 1 ? `${count('not sent')} of ${labels.length} “not sent”` : `“${labels[0]}”`;
    return {
      words: labels.length === 0 ? 'nothing written' : words,
      emphasis: 'filled',
      facts: ['sending', 'sent', 'not sent', 'refused'].map((name) => ({ name, value: String(count(name)) })),
    };
  },
};

const server: Role = {
  ...kitchen,
  describe({ isOpen }: KitchenState, durable) {
    const shown = ledgerOf(durable).length;
    const words = `${shown} ${shown === 1 ? 'comment' : 'comments'}`;
    return {
      words,
      facts: [
        { name: 'friends see', value: words },
        { name: 'new comments', value: isOpen ? 'allowed' : 'refused' },
      ],
    };
  },
};

export const comments: ProtocolModule = {
  protocol: { ...orders.protocol, name: 'comments', roles: { app: phone, kitchen: server } },
  observers: {
    /** "not sent, 1 shown". */
    label: (view) =>
      `${
        labelsIn(view)
          .map(({ saw }) => labelOf(saw))
          .join(' and ') || 'nothing written'
      }, ${timesShown(view)} shown`,
  },
  tellers: { posted },
  token({ kind, body }) {
    const { n } = (body ?? {}) as { n?: number };
    return kind === 'order' ? `comment ${n}` : null;
  },
  properties: {
    'shown at most once': {
      words: 'Friends see no comment twice.',
      holds: (view: View) => labelsIn(view).every(({ shown }) => shown < 2),
      lasting: true,
    },
    'not sent means not shown': {
      words: 'If the phone says “not sent”, friends don’t see the comment.',
      holds: (view: View) => labelsIn(view).every(({ saw, shown }) => saw !== 'silence' || shown === 0),
    },
  },
  leavesOut: [
    'The server remembers comment numbers for ever.',
    'A phone that crashes forgets its comments.',
    'Comments can’t be changed or deleted.',
  ],
  choices: orders.choices,
  least: orders.least ?? {},
};
