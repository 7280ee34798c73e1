/** Kim writes through one replica, and reads through the other. */

import {
  bothWays,
  constantLatency,
  defineScenario,
  latency,
  link,
  ms,
  range,
  second,
  slider,
} from '#/engine/scenario/builders';
import { add } from './eventual';

const deviceLink = constantLatency(20 * ms);

export default defineScenario({
  protocol: 'shopping-list',
  name: 'list-website',
  title: 'A shopping list on a website',
  summary:
    'Kim adds tea on her phone, through replica A. 2 s later, her laptop reads the list from replica B.',
  playbackUsPerSecond: 560 * ms,
  nodes: [
    { id: 'phone', role: 'client', label: 'Phone' },
    { id: 'A', role: 'replica' },
    { id: 'B', role: 'replica' },
    { id: 'laptop', role: 'client', label: 'Laptop' },
  ],
  links: [
    link('phone', 'A', deviceLink),
    link('A', 'B', constantLatency(3 * second)),
    link('laptop', 'B', deviceLink),
  ],
  params: { resendUs: 7 * second, timeoutUs: 0 },
  workload: [
    { id: 'kim-adds', at: 0, node: 'phone', op: add('tea') },
    { id: 'kim-reads', at: 2 * second, node: 'laptop', op: { f: 'read' } },
  ],
  stop: { atUs: 12 * second },
  knobs: [
    slider('lag', 'Replication lag', latency(bothWays('A', 'B')), range(50, 3000, 50, 'ms'), {
      default: 3000,
    }),
  ],
});
