/** Two phones that keep the latest list: an item that was deleted is back. */

import phones from '#/catalogue/or-set/scenarios/two-phones';
import { adapt, ms, second, type World } from '#/course/author';

export default adapt(phones, {
  name: 'crdts',
  knobs: { merge: { default: 'last writer wins' } },
  // It opens with what goes wrong.
  checks: ['the lists agree'],
});

type Call = NonNullable<World['workload']>[number]['op'];

const changes = { merge: 'observed-remove set' };
const bothLists = { merge: 'grow-only set' };

export const latest: World = {};
export const remembered: World = { knobs: changes };
export const joined: World = { knobs: bothLists };
export const joinedOnline: World = { knobs: { ...bothLists, offline: 0 } };
export const rememberedOnline: World = { knobs: { ...changes, offline: 0 } };
export const online: World = { knobs: { offline: 0 } };

/** Kim's deletion is the last change. */
export const kimLast: World = { knobs: { sam: 0.6 } };
export const kimLastRemembered: World = { knobs: { ...changes, sam: 0.6 } };

const cheese = { f: 'add', value: 'cheese' } satisfies Call;

/** Kim needs cheese again, and nobody is offline. */
export const cheeseAgain: World = {
  ...rememberedOnline,
  script: [{ at: 1500 * ms, command: { verb: 'invoke', node: 'kim', op: cheese } }],
};
export const cheeseForEver: World = {
  ...cheeseAgain,
  params: { merge: 'two-phase set' },
  knobs: { offline: 0 },
};

/** Sam adds cheese instead of ham: after Kim's deletion, or before it, and then she has seen it or not. */
const samAddsCheese = (knobs: NonNullable<World['knobs']>): World => ({
  knobs: { ...changes, ...knobs },
  workload: [
    { id: 'kim-deletes', at: second, node: 'kim', op: { f: 'remove', value: 'cheese' } },
    { id: 'sam-adds', at: 2 * second, node: 'sam', op: cheese },
  ],
});
export const twoCheeses: World = samAddsCheese({ offline: 0 });
export const unseen: World = samAddsCheese({ offline: 2, sam: 0.6 });
export const seen: World = samAddsCheese({ offline: 0, sam: 0.6 });
export const tooLate: World = samAddsCheese({ offline: 2, sam: 2 });
export const unseenLatest: World = samAddsCheese({ offline: 2, sam: 0.6, merge: 'last writer wins' });
