/**
 * The orders protocol relabelled as a phone that posts comments to a server. An order is a comment, and a
 * server that has moved refuses comments. Only labels, specs and properties differ.
 */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol } from '#/engine/sim';
import { type AppState, app } from './app';
import { commentScene } from './comment-scene';
import { commentSpec, getStatusLabel } from './comment-spec';
import { orders, ordersProtocol } from './index';
import { commentLabels } from './labels';
import { type ServerState, server } from './server';
import { type OrdersRole, SERVER_ROLE } from './types';

const phone: OrdersRole<AppState> = {
  ...app,
  describe(state: AppState) {
    const labels = Object.values(state.orders).map(({ status }) => getStatusLabel(status));
    const countLabels = (label: string) => labels.filter((other) => other === label).length;
    const statusLabel =
      labels.length > 1 ? `${countLabels('not sent')} of ${labels.length} “not sent”` : `“${labels[0]}”`;
    return {
      label: labels.length === 0 ? 'nothing written' : statusLabel,
      facts: ['sending', 'sent', 'not sent', 'refused'].map((name) => ({
        name,
        value: String(countLabels(name)),
      })),
    };
  },
};

const commentServer: OrdersRole<ServerState> = {
  ...server,
  describe({ isOpen }: ServerState, durable) {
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
  protocol: defineProtocol({
    ...ordersProtocol,
    name: 'comments',
    roles: { app: phone, [SERVER_ROLE]: commentServer },
  }),
  specs: { posted: commentSpec },
  labels: commentLabels,
  scenes: { comment: commentScene },
  limitations: [
    'The server remembers idempotency keys for ever.',
    'A phone that crashes forgets its comments.',
    'Comments can’t be changed or deleted.',
  ],
  choices: orders.choices,
  minimums: orders.minimums ?? {},
};
