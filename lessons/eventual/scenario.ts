import {
  bothWays,
  constantLatency,
  cut,
  defineScenario,
  latency,
  link,
  ms,
  range,
  second,
  slider,
  type Variant,
} from '#/course/author';
import scenario, { add, phoneLinks } from '#/protocols/register/scenarios/eventual';

export default scenario;

const delaySlider = slider('latency', 'Message delay', latency(phoneLinks), range(0.5, 3.1, 0.2, 's'), {
  default: 0.5,
});
/** The lesson's phones, on a link whose delay can be set. */
export const phones = { ...scenario, knobs: [...scenario.knobs, delaySlider], playbackUsPerSecond: 620 * ms };

export const PEOPLE = [
  { name: 'Kim', phone: 'K', item: 'cheese' },
  { name: 'Sam', phone: 'S', item: 'ham' },
];

/** Both phones stay online, and a list takes 400 ms to reach the other phone. */
const addOnline = (
  ...additions: readonly (readonly [node: string, item: string, atMs: number])[]
): Variant => ({
  knobs: { offline: 0 },
  workload: additions.map(([node, item, atMs]) => ({ id: item, at: atMs * ms, node, op: add(item) })),
});
export const listsCross = addOnline(['sam', 'ham', 1000], ['kim', 'tea', 1200]);
export const neverSynced: Variant = { ...listsCross, script: [{ at: 500 * ms, command: cut(phoneLinks) }] };
export const teaAfterSync = addOnline(['sam', 'ham', 1000], ['kim', 'tea', 2000]);
export const teaFirst = addOnline(['kim', 'tea', 800], ['sam', 'ham', 1000]);
export const secondListsCross = addOnline(['kim', 'tea', 1000], ['kim', 'oil', 2000], ['sam', 'pizza', 2200]);

const deviceLink = constantLatency(20 * ms);

/** Kim writes through one replica, and reads through the other. */
export const website = defineScenario({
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
