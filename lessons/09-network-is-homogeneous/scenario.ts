/** One app on four networks. The kitchen works for nine seconds, and then it crashes. */

import { choice, latency, param, range, slider, ways } from '#/author';
import pizzaTimeout from '#/protocols/orders/scenarios/pizza-timeout';
import type { Authored, Scenario } from '#/scenarios';

const shop = pizzaTimeout;

const timeout: Authored<Scenario['knobs'][number]> = slider(
  'timeout',
  'Timeout',
  param('timeoutUs'),
  range(10, 2000, 10, 'ms'),
  { help: 'How long an app waits for a confirmation before it reports a failure.', default: 500 },
);

const ferry = ways('ferry', 'kitchen');

const ferryDelay: Authored<Scenario['knobs'][number]> = slider(
  'ferry-delay',
  'Ferry’s delay',
  latency(ferry),
  range(5, 450, 5, 'ms'),
  { help: 'How long a message takes between the ferry and the kitchen, each way.', default: 300 },
);

const measures: Authored<Scenario['knobs'][number]> = choice('patience', 'Timeout is', param('patience'), {
  of: { fixed: 'fixed', learned: 'measured' },
  help: 'An app can measure how long confirmations take on its own link, and wait a little longer than that.',
  default: 'fixed',
});

/** The kitchen in the middle, so that four links have room on a phone too. */
const places: Readonly<Record<string, { x: number; y: number; label: string }>> = {
  office: { x: 14, y: 22, label: 'Office' },
  home: { x: 14, y: 78, label: 'Home' },
  train: { x: 86, y: 22, label: 'Train' },
  ferry: { x: 86, y: 78, label: 'Ferry' },
  kitchen: { x: 50, y: 50, label: 'Kitchen' },
};

export default {
  ...shop,
  name: 'network-is-homogeneous',
  nodes: shop.nodes.map((node) => ({ ...node, ...places[node.id] })),
  knobs: [timeout, measures, ferryDelay],
  front: ['timeout', 'patience', 'ferry-delay'],
  press: [],
  verdicts: [
    { property: 'no false alarm', yes: 'No false alarm', no: 'False alarms' },
    { property: 'a crash is noticed within 50 ms', yes: 'No late alarm', no: 'Late alarm' },
  ],
} satisfies Authored<Scenario>;
