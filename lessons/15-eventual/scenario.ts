import { add, between, twoLists } from '#/catalogue/register/systems/two-lists';
import { adapt, cut, ms, second, type World } from '#/course/author';

export default adapt(twoLists, {
  name: 'eventual',
  title: 'A shopping list on two phones',
  summary:
    'Kim and Sam share a shopping list. Her phone K and his phone S each keep a copy. Kim’s phone is offline from 0.5 s to 4.5 s. She adds cheese after 1 s, and Sam adds ham after 3 s.',
  front: ['offline', 'sam', 'merge'],
  opening: { atUs: 100 * ms },
  explore: {
    depth: 60,
    states: 50_000,
    // Each list is sent once, and nobody gives up.
    params: { timeoutUs: 0, giveUpUs: 0, resendUs: 0, versions: 'counter' },
  },
});

const join = { merge: 'siblings' };

export const offline: World = {};
export const joined: World = { knobs: join };
export const brieflyOffline: World = { knobs: { offline: 1 } };
export const onlyJustOffline: World = { knobs: { offline: 0 } };
/** Longer than the run lasts. */
export const neverBack: World = { script: [{ at: 4600 * ms, command: cut(between) }] };
export const samWaits: World = { knobs: { sam: 6 } };
export const samFirst: World = { knobs: { sam: 0.5 } };
export const samFirstJoined: World = { knobs: { ...join, sam: 0.5 } };

const sam = { id: 'sam-adds', at: 3 * second, node: 'sam', op: add('ham') };
/** Kim adds nothing. */
export const samAlone: World = { workload: [sam] };
