/** The icons and message wording of a service under load, for lanes. The live figures are in `scenes`. */

import type { Display } from '#/engine/contracts/display';
import { asMessage } from '#/engine/contracts/selectors';
import type { ServiceMessages } from './types';

export const callsDisplay: Display = {
  icons: { client: 'users', phones: 'phone', shop: 'store', payments: 'card', dependency: 'star' },
  isRefusal: ({ kind }) => kind === 'rejection',
};

export const bulkheadDisplay: Display = {
  ...callsDisplay,
  formatMessage(message) {
    const { kind, body } = asMessage<ServiceMessages>(message);
    if (kind !== 'request') return null;
    return body.heavy ? 'reviews?' : 'order';
  },
};
