/** Ninety customers in 36 s, and an incident that occurs twice. Five safeguards decide how well the shop copes. */

import { constantLatency, link, param, second, toggle } from '#/course/author';
import { INCIDENTS } from '#/protocols/checkout/params';
import type { SAFEGUARD_NOTES } from '#/protocols/checkout/safeguards';
import { checkout } from '../defaults';
import { DEFAULT_LATENCY_US, incidentScript } from '../incidents';

const defaultLink = constantLatency(DEFAULT_LATENCY_US);

const createSafeguardToggle = (
  id: string,
  safeguard: keyof typeof SAFEGUARD_NOTES,
  label: string,
  help: string,
) => toggle(id, label, param(safeguard), { help, default: false });

export default {
  ...checkout,
  name: 'busy-shop',
  title: 'Eight storms over one shop',
  summary:
    'Ninety customers buy a lamp each within 36 s, and open 180 pages. The shop has four workers. For each order it calls payments, saves the order, and tells the warehouse. A storm strikes after 5 s and after 20 s, for 5 s each.',
  seed: 1,
  nodes: [
    { id: 'customers', role: 'crowd', label: 'Customers', x: 12, y: 26 },
    { id: 'train', role: 'crowd', label: 'On a train', x: 12, y: 76 },
    { id: 'shop', role: 'store', label: 'Shop', x: 50, y: 50 },
    { id: 'payments', role: 'payments', label: 'Payments', x: 88, y: 26 },
    { id: 'warehouse', role: 'warehouse', label: 'Warehouse', x: 88, y: 76 },
  ],
  links: [
    link('customers', 'shop', defaultLink),
    link('train', 'shop', defaultLink),
    link('shop', 'payments', defaultLink),
    link('shop', 'warehouse', defaultLink),
  ],
  params: { metrics: true, incident: 'replies lost' },
  script: incidentScript,
  stop: { atUs: 60 * second },
  // Between the two strikes of the incident.
  faultDefaults: { atUs: 15 * second, downtimeUs: 3 * second, delayUs: second },
  playbackUsPerSecond: 3_000_000,
  knobs: [
    {
      id: 'incident',
      label: 'Storm',
      bind: { param: 'incident' },
      kind: [{ value: 'none', label: 'none' }, ...INCIDENTS.map((value) => ({ value, label: value }))],
      default: 'replies lost',
    },
    createSafeguardToggle(
      'timeouts',
      'timeouts',
      'Timeouts',
      'A call ends after 1 s, and is made once more.',
    ),
    createSafeguardToggle(
      'retries',
      'deduplicates',
      'Safe retries',
      'Everybody recognises an order that they have had already.',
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
      'Fallacy review',
      'After the first strike, the team repairs the cause.',
    ),
  ],
  primaryKnobs: ['incident', 'timeouts', 'retries', 'outbox'],
  primaryActions: [],
  actions: [],
  moments: { strike: { label: 'the storm strikes', when: { type: 'command' } } },
  spec: 'incident',
} as const;
