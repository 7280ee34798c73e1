/** Two phones merge their lists by union, so a deleted item reappears. */

import { bothWays, cut, ms, type Variant } from '#/course/author';

export { default } from '#/protocols/or-set/scenarios/crdts';

const orSet = { merge: 'observed-remove set' };
const latestList = { merge: 'last writer wins' };

export const observedRemove: Variant = { knobs: orSet };
export const growOnly: Variant = {};
export const staysOffline: Variant = { script: [{ at: 2600 * ms, command: cut(bothWays('kim', 'sam')) }] };

/** Kim's deletion is the latest change. */
export const kimLast: Variant = { knobs: { ...latestList, sam: 0.6 } };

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
    createEdit(800, 'sam', 'add', 'cheese'),
    createEdit(1400, 'kim', 'remove', 'cheese'),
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
