import { cut, latency, ms, range, slider, type Variant } from '#/course/author';
import scenario, { add, phoneLinks } from '#/protocols/register/scenarios/eventual';

export default scenario;

const delaySlider = slider('latency', 'Message delay', latency(phoneLinks), range(0.5, 3.1, 0.2, 's'), {
  default: 0.5,
});
/** The lesson's phones, on a link whose delay can be set. */
export const phones = { ...scenario, knobs: [...scenario.knobs, delaySlider], playbackUsPerSecond: 780 * ms };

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

/** The outage starts at 0.5 s. Kim's phone sends the cheese at 1.2 s, 3.2 s, 5.2 s and so on. */
export const withOutageUntil = (endS: number): Variant => ({
  knobs: { offline: endS - 0.5, retry: 2, sam: 5 },
  workload: [
    { id: 'kim-adds', at: 1200 * ms, node: 'kim', op: add('cheese') },
    { id: 'sam-adds', at: 5000 * ms, node: 'sam', op: add('ham') },
  ],
});
