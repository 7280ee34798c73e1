/** Ninety customers in 36 s, and an incident that occurs twice. Five safeguards decide how well the shop copes. */

import {
  bothWays,
  constantLatency,
  crash,
  defineScenario,
  durationOf,
  link,
  loss,
  param,
  range,
  second,
  slider,
  timedFault,
  toggle,
} from '#/engine/scenario/builders';
import { DEFAULT_LATENCY_US, incidentScript, LASTING_FAULT_ID } from '../incidents';
import { INCIDENTS } from '../params';
import type { SAFEGUARD_NOTES } from '../safeguards';

const defaultLink = constantLatency(DEFAULT_LATENCY_US);

const createSafeguardToggle = (
  id: string,
  safeguard: keyof typeof SAFEGUARD_NOTES,
  label: string,
  help: string,
) => toggle(id, label, param(safeguard), { help, default: false });

export { DAYS, SHOP_DAY_US } from '../params';

/** The slider of the puzzles. Unlike an incident, it holds for the whole run. */
export const lossSlider = slider(
  'lost',
  'Messages lost',
  loss(bothWays('shop', 'payments', 'warehouse')),
  range(0, 30, 2, '%'),
  { default: 0 },
);

export default defineScenario({
  protocol: 'checkout',
  name: 'starting-small',
  title: 'One shop, eight fault scenarios',
  summary:
    'Ninety customers buy a lamp each within 36 s, and open 180 pages. The shop has four workers. For each order it calls payments, saves the order, and tells the warehouse. A fault strikes after 5 s and after 20 s, for 5 s each.',
  seed: 1,
  nodes: [
    { id: 'customers', role: 'crowd', label: 'Customers' },
    { id: 'train', role: 'crowd', label: 'On a train' },
    { id: 'shop', role: 'store', label: 'Shop' },
    { id: 'payments', role: 'payments', label: 'Payments' },
    { id: 'warehouse', role: 'warehouse', label: 'Warehouse' },
  ],
  links: [
    link('customers', 'shop', defaultLink),
    link('train', 'shop', defaultLink),
    link('shop', 'payments', defaultLink),
    link('shop', 'warehouse', defaultLink),
  ],
  params: { metrics: true, incident: 'replies lost' },
  script: [...incidentScript, timedFault('warehouse-down', 12 * second, 0, crash('warehouse'))],
  stop: { atUs: 60 * second },
  // Long enough to empty the queue if every order comes twice, and each of its charges times out.
  gracePeriodUs: 100 * second,
  // Before the first strike, whose double charge would otherwise decide every cell of the failure table.
  faultDefaults: { atUs: 3 * second, downtimeUs: 3 * second, delayUs: second },
  playbackUsPerSecond: 3_000_000,
  knobs: [
    {
      id: 'incident',
      label: 'Fault scenario',
      bind: { param: 'incident' },
      kind: [{ value: 'none', label: 'none' }, ...INCIDENTS.map((value) => ({ value, label: value }))],
      default: 'replies lost',
      healthy: 'none',
    },
    createSafeguardToggle(
      'timeouts',
      'timeouts',
      'Timeout and retry',
      'A call ends after 1 s, and is made once more.',
    ),
    createSafeguardToggle(
      'retries',
      'deduplicates',
      'Idempotency keys',
      'Each service recognises an order that it has already handled.',
    ),
    createSafeguardToggle(
      'breaker',
      'breaker',
      'Circuit breaker',
      'After five failures in a row, payments isn’t called for 1 s.',
    ),
    createSafeguardToggle(
      'outbox',
      'outbox',
      'Outbox',
      'A message to the warehouse is kept until it is confirmed.',
    ),
    createSafeguardToggle(
      'review',
      'review',
      'Incident review',
      'After the first strike, the team repairs the cause.',
    ),
    slider('lasts', 'Each fault lasts', durationOf(LASTING_FAULT_ID), range(0, 8, 1, 's'), {
      help: 'The fault strikes twice. This doesn’t change a restart or a new address.',
      default: 5,
    }),
    slider('down', 'Warehouse down', durationOf('warehouse-down'), range(0, 8, 1, 's'), {
      help: 'How long the warehouse is down, from 12 s on.',
      default: 0,
    }),
  ],
  primaryKnobs: ['lasts', 'incident', 'timeouts', 'retries'],
  actions: [],
  spec: 'incident',
  scene: 'incident',
  // The crowd's customers have no names.
  kinds: { ship: { noun: 'ship order', text: 'ship order' } },
});
