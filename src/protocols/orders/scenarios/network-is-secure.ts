/**
 * A man-in-the-middle attack. A pizza order passes through a router that can read it, flip a bit, replay it
 * or impersonate the shop.
 */

import { bothWays, constantLatency, defineScenario, link, ms, second } from '#/engine/scenario/builders';
import { attackKnob, certificateKnob, encryptKnob, lossKnob, macKnob } from '../knobs';
import { getPrivateKey, getPublicKey } from '../toy-cipher';
import { SERVER_ROLE } from '../types';

export const ROUTER_PUBLIC_KEY = getPublicKey(getPrivateKey('router'));

export default defineScenario({
  protocol: 'orders',
  name: 'network-is-secure',
  title: 'A pizza order through your router',
  summary:
    'Nora orders one pizza over a café’s Wi-Fi, and pays by card. Her order is encrypted, but you control the router, which flips one bit of it. Messages take 50 ms on each link. The cipher is a toy.',
  seed: 1,
  scene: 'attack',
  playbackUsPerSecond: 50 * ms,
  nodes: [
    { id: 'phone', role: 'app', label: 'Nora' },
    { id: 'router', role: 'router', label: 'Router' },
    { id: 'kitchen', role: SERVER_ROLE, label: 'Sam' },
  ],
  links: [
    link('phone', 'router', constantLatency(50 * ms)),
    link('router', 'kitchen', constantLatency(50 * ms)),
  ],
  params: { timeoutUs: 500 * ms, deduplication: 'with the work' },
  workload: [{ id: 'nora-orders', at: 10 * ms, node: 'phone', op: { f: 'order', value: 1 } }],
  stop: { atUs: 5 * second },
  knobs: [
    encryptKnob,
    macKnob,
    certificateKnob,
    attackKnob,
    { ...lossKnob(bothWays('phone', 'router')), label: 'Wi-Fi loss', default: 0 },
  ],
  primaryKnobs: ['attack', 'mac', 'certificate'],
  faultDefaults: { atUs: 240 * ms, downtimeUs: 100 * ms, delayUs: 100 * ms },
  spec: 'attack',
});
