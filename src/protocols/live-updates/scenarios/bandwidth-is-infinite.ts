/**
 * Bandwidth and queueing delay: an oven camera streams pictures to a tablet, over a link with just enough
 * bandwidth.
 */

import { defineScenario, link, loss, ms, param, range, second, slider } from '#/engine/scenario/builders';

const uplink = [{ from: 'camera', to: 'tablet' }] as const;

export default defineScenario({
  protocol: 'live-updates',
  name: 'bandwidth-is-infinite',
  title: 'A camera over the oven',
  summary:
    'A camera sends one picture of 150 kB per second over a link that carries 125 kB per second. Pictures that can’t leave yet wait in a buffer. The pizza is done after 80 s and burnt after 90 s.',
  seed: 1,
  scene: 'oven',
  playbackUsPerSecond: 4 * second,
  nodes: [
    { id: 'camera', role: 'source', label: 'Camera' },
    { id: 'tablet', role: 'screen', label: 'Tablet' },
  ],
  links: [link('camera', 'tablet', { latency: { profile: 'constant', us: 20 * ms }, fifo: true })],
  params: { pictureIntervalUs: 1_000_000, doneAtUs: 80_000_000, burntAtUs: 90_000_000 },
  stop: { atUs: 120 * second },
  faultDefaults: { atUs: 70 * second, downtimeUs: 10 * second, delayUs: 5 * second },
  knobs: [
    slider('picture', 'Picture size', param('pictureBytes'), range(50, 300, 5, 'kB'), {
      default: 150,
      help: 'The camera sends one picture per second.',
    }),
    slider(
      'link',
      'Bandwidth',
      { bandwidth: 'bytes-per-second', queueLimit: 100, links: uplink },
      range(50, 500, 5, 'kB/s'),
      { default: 125, help: 'How much data the link carries per second.' },
    ),
    slider('buffer', 'Buffer size', { queue: 'messages', links: uplink }, range(1, 100, 1), {
      help: 'How many pictures can wait for the link. If one more comes, it is dropped.',
      default: 100,
    }),
    slider('lost', 'Messages lost', loss(uplink), range(0, 100, 10, '%'), { default: 0 }),
  ],
  primaryKnobs: ['picture', 'link', 'buffer'],
  spec: 'oven',
});
