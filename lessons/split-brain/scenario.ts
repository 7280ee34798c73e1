/** A partition leaves a leader on each side, and each gives away the last table. */

import { bothWays, crash, cut, ms, second, type Variant } from '#/course/author';

export { default } from '#/protocols/lease/scenarios/split-brain';

export const splitBrain: Variant = {};
export const noPartition: Variant = { knobs: { partition: 0 } };
export const majority: Variant = { knobs: { majority: true } };
export const slowTakeover: Variant = { knobs: { takeover: 5 } };

const aroundB = { at: second, command: cut(bothWays('B', 'A', 'C')) };
export const followerCutOff: Variant = { knobs: { partition: 0 }, script: [aroundB] };
export const followerCutOffWithMajority: Variant = {
  knobs: { partition: 0, majority: true },
  script: [aroundB],
};
export const majorityAndCrash: Variant = { ...majority, script: [{ at: 500 * ms, command: crash('C') }] };

export const followerCutOffAndCrash: Variant = {
  ...followerCutOffWithMajority,
  script: [aroundB, { at: second, command: crash('C') }],
};
