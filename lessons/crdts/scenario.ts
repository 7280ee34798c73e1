/** Two phones merge their lists by union, so a deleted item reappears. */

import { ms, type Variant } from '#/course/author';

export { default } from '#/protocols/or-set/scenarios/crdts';

type Operation = NonNullable<Variant['workload']>[number]['op'];

const orSet = { merge: 'observed-remove set' };
const latestList = { merge: 'last writer wins' };

export const observedRemove: Variant = { knobs: orSet };
export const growOnly: Variant = {};
const observedRemoveOnline: Variant = { knobs: { ...orSet, offline: 0 } };

/** Kim's deletion is the latest change. */
export const kimLast: Variant = { knobs: { ...latestList, sam: 0.6 } };

const addCheese = { f: 'add', value: 'cheese' } satisfies Operation;

/** Kim adds cheese again, with both phones online. */
export const cheeseAgain: Variant = {
  ...observedRemoveOnline,
  script: [{ at: 1500 * ms, command: { verb: 'invoke', node: 'kim', op: addCheese } }],
};
export const twoPhaseSet: Variant = {
  ...cheeseAgain,
  params: { merge: 'two-phase set' },
  knobs: { offline: 0 },
};
