/**
 * The cost of round trips. A phone loads a menu from a server at an adjustable distance, with sequential,
 * parallel or batched requests.
 */

import {
  bothWays,
  choice,
  constantLatency,
  defineScenario,
  link,
  loss,
  ms,
  param,
  range,
  second,
  slider,
} from '#/engine/scenario/builders';

const links = bothWays('phone', 'server');

const SYDNEY_DISTANCE_KM = 17_000;

export default defineScenario({
  protocol: 'round-trips',
  name: 'latency-is-zero',
  title: 'A menu, loaded from Sydney',
  summary:
    'Nora is in Sydney, 17,000 km from the server in London. Her phone loads a menu of 12 dishes, one request after another. The server works 5 ms on each dish. A message takes 5 µs per km.',
  seed: 1,
  scene: 'menu',
  playbackUsPerSecond: 140 * ms,
  nodes: [
    { id: 'phone', role: 'phone', label: 'Nora' },
    { id: 'server', role: 'server', label: 'London' },
  ],
  links: [link('phone', 'server', constantLatency(5 * SYDNEY_DISTANCE_KM))],
  workload: [{ at: 1, node: 'phone', op: { f: 'open the menu' } }],
  stop: { atUs: 30 * second },
  faultDefaults: { atUs: 400 * ms, downtimeUs: 100 * ms, delayUs: 200 * ms },
  knobs: [
    slider('distance', 'Distance', { latency: 'constant', links, scale: 5 }, range(0, 20_000, 10, 'km'), {
      default: SYDNEY_DISTANCE_KM,
      help: 'From Nora’s phone to the server in London.',
    }),
    slider('dishes', 'Dishes', param('dishes'), range(1, 30, 1), { default: 12 }),
    slider('work', 'Server work', param('workUs'), range(0, 50, 0.5, 'ms'), {
      default: 5,
      help: 'How long the server works on each dish.',
    }),
    choice('strategy', 'Requests', param('strategy'), {
      options: {
        sequential: 'sequential',
        parallel: 'parallel',
        batched: 'batched',
      },
      default: 'sequential',
    }),
    slider('lost', 'Messages lost', loss(links), range(0, 100, 10, '%'), { default: 0 }),
  ],
  primaryKnobs: ['distance', 'strategy'],
});

export { FAST_THRESHOLD_MS } from '../spec';
