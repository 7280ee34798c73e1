/** Nora orders through a router that is yours: the café's Wi-Fi. */

import { cut, link, ms, second, steady, ways } from '#/course/author';
import { orders } from '../defaults';
import { attack, certificate, encrypt, lineKinds, seal } from '../words';

export default {
  ...orders,
  name: 'pizza-flipped',
  title: 'An order through somebody else’s router',
  summary:
    'Nora orders one pizza over a café’s Wi-Fi. You control the router: it can read her order, change it, send it twice, or pose as the shop. Messages take 50 ms on each link. The cipher is a toy.',
  seed: 1,
  nodes: [
    { id: 'phone', role: 'app', label: 'Nora’s phone', x: 15, y: 50 },
    { id: 'router', role: 'router', label: 'Your router', x: 50, y: 50 },
    { id: 'kitchen', role: 'kitchen', label: 'Sam’s kitchen', x: 85, y: 50 },
  ],
  links: [link('phone', 'router', steady(50 * ms)), link('router', 'kitchen', steady(50 * ms))],
  params: { memory: 'with the work' },
  workload: [{ at: 10 * ms, node: 'phone', op: { f: 'order', value: 1 } }],
  stop: { atUs: 5 * second },
  knobs: [encrypt, seal, certificate, attack],
  front: ['encrypt', 'seal', 'certificate'],
  actions: [
    { id: 'read', label: 'Read it', turn: { attack: 'read' } },
    { id: 'flip', label: 'Flip one bit', turn: { attack: 'flip' } },
    { id: 'pose', label: 'Pose as the shop', turn: { attack: 'pose' } },
    { id: 'cut', label: 'Cut the Wi-Fi', command: cut(ways('phone', 'router')) },
  ],
  press: ['read', 'flip', 'pose'],
  kinds: lineKinds,
  moments: {
    ordered: { label: 'the order leaves', when: { type: 'sent', kind: 'order', from: 'phone' } },
    passed: { label: 'the order leaves your router', when: { type: 'sent', kind: 'order', from: 'router' } },
  },
  teller: 'robbery',
  checks: ['no order is baked twice'],
} as const;
