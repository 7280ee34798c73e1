/** Kim and Sam share a shopping list on two phones, one of which goes offline. */

import {
  bothWays,
  choice,
  constantLatency,
  cut,
  defineScenario,
  durationOf,
  link,
  ms,
  param,
  range,
  second,
  slider,
  startOf,
  timedFault,
} from '#/engine/scenario/builders';

export const add = (value: string) => ({ f: 'add', value });
export const phoneLinks = bothWays('K', 'S');

const clientLink = constantLatency(20 * ms);
const replicaLink = constantLatency(400 * ms);

export default defineScenario({
  protocol: 'shopping-list',
  name: 'eventual',
  title: 'A shopping list on two phones',
  summary:
    'Kim and Sam share a shopping list. Each phone keeps a copy. Kim’s phone is offline from 0.5 s to 4.5 s. She adds cheese after 1 s, and Sam adds ham after 3 s.',
  seed: 1,
  scene: 'phones',
  playbackUsPerSecond: 560 * ms,
  nodes: [
    { id: 'kim', role: 'client', label: 'Kim', host: 'K' },
    { id: 'K', role: 'replica', label: 'Kim’s phone' },
    { id: 'S', role: 'replica', label: 'Sam’s phone' },
    { id: 'sam', role: 'client', label: 'Sam', host: 'S' },
  ],
  links: [link('kim', 'K', clientLink), link('K', 'S', replicaLink), link('sam', 'S', clientLink)],
  params: { versions: 'wall clock', resendUs: 1_000_000, timeoutUs: 0 },
  workload: [
    { id: 'kim-adds', at: second, node: 'kim', op: add('cheese') },
    { id: 'sam-adds', at: 3 * second, node: 'sam', op: add('ham') },
  ],
  script: [timedFault('offline', 500 * ms, 4 * second, cut(phoneLinks))],
  stop: { atUs: 12 * second },
  knobs: [
    slider('offline', 'Kim offline', durationOf('offline'), range(0, 8, 0.5, 's'), {
      help: 'How long Kim’s phone has no connection, from 0.5 s on.',
      default: 4,
    }),
    slider('sam', 'Sam adds at', startOf('sam-adds'), range(0.5, 8, 0.5, 's'), {
      help: 'When Sam adds ham. Kim adds cheese at 1 s.',
      default: 3,
    }),
    choice('merge', 'Merge rule', param('merge'), {
      options: { 'last writer wins': 'Last writer wins', siblings: 'Union' },
      help: 'What a phone does with a list that differs from its own: keep the later list, or every item of both.',
      default: 'last writer wins',
    }),
    slider('retry', 'Retry every', param('resendUs'), range(0.2, 2, 0.2, 's'), {
      help: 'How long a phone waits before it sends its list again.',
      default: 1,
    }),
  ],
  primaryKnobs: ['offline', 'sam', 'merge'],
  actions: [
    { id: 'basil', label: 'Sam adds basil', command: { verb: 'invoke', node: 'sam', op: add('basil') } },
    { id: 'oil', label: 'Kim adds oil', command: { verb: 'invoke', node: 'kim', op: add('oil') } },
  ],
  faultDefaults: { atUs: 2 * second, downtimeUs: 2 * second, delayUs: second },
  explore: {
    depth: 60,
    states: 50_000,
    // Disables timeouts and resends, so each list is sent once.
    params: { timeoutUs: 0, peerTimeoutUs: 0, resendUs: 0, versions: 'counter' },
  },
});
