/** The icons and message wording of both shops, for lanes. Their live figures are the scenes. */

import type { Display } from '#/engine/contracts/display';
import { asMessage } from '#/engine/contracts/selectors';
import { getCustomerName } from './customer';
import type { CheckoutMessages } from './types';

export const smallShopDisplay: Display = {
  icons: { customer: 'users', shop: 'store', warehouse: 'warehouse' },
  formatMessage(message) {
    const { kind, body } = asMessage<CheckoutMessages>(message);
    if (kind === 'order') return `${getCustomerName(body.orderNumber)} orders`;
    if (kind === 'ship') return `ship to ${getCustomerName(body.orderNumber)}`;
    return kind === 'shipped' ? 'got it' : null;
  },
};

export const busyShopDisplay: Display = {
  icons: { crowd: 'users', train: 'phone', store: 'store', payments: 'card', warehouse: 'warehouse' },
  formatMessage(message) {
    const { kind, body } = asMessage<CheckoutMessages>(message);
    return kind === 'order' && 'buyer' in body ? `order ${body.buyer + 1}` : null;
  },
  isRefusal: ({ kind }) => kind === 'error' || kind === 'rejection',
};
