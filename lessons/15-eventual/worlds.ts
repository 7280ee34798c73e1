import { cut, ms, second } from '#/author';
import { add, between } from '#/protocols/register/systems/two-lists';
import type { World } from '#/scenarios';

const join = { merge: 'siblings' };

export const offline: World = {};
export const joined: World = { knobs: join };
export const joinedOnline: World = { knobs: { ...join, offline: 0 } };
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
