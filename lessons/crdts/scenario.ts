/** Two phones merge their lists by union, so a deleted item reappears. */

import { bothWays, latency, ms, range, slider, type Variant } from '#/course/author';
import scenario from '#/protocols/or-set/scenarios/crdts';

export default scenario;

const delaySlider = slider(
  'latency',
  'Message delay',
  latency(bothWays('kim', 'sam')),
  range(0.4, 2, 0.2, 's'),
  { default: 0.4 },
);
/** The lesson's phones, on a link whose delay can be set. */
export const phones = { ...scenario, knobs: [...scenario.knobs, delaySlider], playbackUsPerSecond: 500 * ms };

const orSet = { merge: 'observed-remove set' };

export const observedRemove: Variant = { knobs: orSet };

const createEdit = (atMs: number, node: string, f: 'add' | 'remove', value: string) => ({
  at: atMs * ms,
  node,
  op: { f, value },
});

/** The ham reaches Kim before the phones go offline, but Sam's second cheese doesn't. */
export const unseenCheese: Variant = {
  knobs: orSet,
  workload: [
    createEdit(0, 'sam', 'add', 'ham'),
    createEdit(600, 'sam', 'add', 'cheese'),
    createEdit(1500, 'kim', 'remove', 'cheese'),
    createEdit(1800, 'kim', 'remove', 'ham'),
  ],
};
export const unseenCheeseByUnion: Variant = { ...unseenCheese, knobs: {} };
export const seenCheese: Variant = { ...unseenCheese, knobs: { ...orSet, offline: 0 } };

export const unseenHam: Variant = {
  knobs: orSet,
  workload: [
    createEdit(800, 'kim', 'add', 'ham'),
    createEdit(1200, 'sam', 'add', 'ham'),
    createEdit(1600, 'sam', 'remove', 'ham'),
    createEdit(2000, 'sam', 'remove', 'cheese'),
  ],
};

/** Kim edits before and after Sam, so a long outage loses his edit instead of undoing hers. */
export const editsInTurn = [
  createEdit(500, 'kim', 'remove', 'cheese'),
  { ...createEdit(1400, 'sam', 'add', 'ham'), id: 'sam-adds' },
  createEdit(2900, 'kim', 'add', 'tea'),
];

/** Online, Kim deletes the cheese. After that has reached Sam, he adds cheese again. */
export const cheeseAgain: Variant = {
  workload: [createEdit(500, 'kim', 'remove', 'cheese'), createEdit(1600, 'sam', 'add', 'cheese')],
};

/** Both add ham while they are offline, from 0.5 s to 2.5 s. */
export const withHamDeletedAt = (atMs: number): Variant => ({
  knobs: orSet,
  workload: [
    createEdit(800, 'kim', 'add', 'ham'),
    createEdit(1200, 'sam', 'add', 'ham'),
    createEdit(atMs, 'kim', 'remove', 'ham'),
  ],
});
