/** An online shop: customers buy, the shop saves their orders, and a warehouse ships parcels. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { busyShop } from './busy-shop';
import { dashboardScene, incidentScene } from './busy-shop-scene';
import { dashboardSpec, incidentSpec } from './busy-shop-spec';
import { crowd } from './crowd';
import { customer } from './customer';
import { checkoutLabels } from './labels';
import { type CheckoutParams, DEFAULT_PARAMS, PARAM_CHOICES } from './params';
import { payments } from './payments';
import { releasesScene } from './releases-scene';
import { smallShop } from './small-shop';
import { parcelsScene, twoParcelsScene } from './small-shop-scene';
import { parcelsSpec } from './small-shop-spec';
import { totalsScene } from './totals-scene';
import type { CheckoutDisk, CheckoutMessages } from './types';
import { warehouse } from './warehouse';

export const checkout: ProtocolModule = {
  protocol: defineProtocol<CheckoutMessages, CheckoutParams, CheckoutDisk>({
    name: 'checkout',
    roles: { customer, crowd, shop: smallShop, store: busyShop, payments, warehouse },
    assumes: [...NETWORK_VERBS, 'crash', 'restart'],
    params: DEFAULT_PARAMS,
  }),
  specs: { parcels: parcelsSpec, incident: incidentSpec, dashboard: dashboardSpec },
  labels: checkoutLabels,
  scenes: {
    parcels: parcelsScene,
    'two-parcels': twoParcelsScene,
    incident: incidentScene,
    dashboard: dashboardScene,
    releases: releasesScene,
    totals: totalsScene,
  },
  limitations: [
    'People repair things in a fixed time, and never by mistake.',
    'Messages from the outbox may overtake each other.',
  ],
  choices: PARAM_CHOICES,
  minimums: { resendIntervalUs: 10_000, purchaseIntervalUs: 10_000, workers: 1 },
};
