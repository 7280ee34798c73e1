import { crash, cut, ms, restart, type Variant } from '#/course/author';

export { default } from '#/protocols/raft/scenarios/raft-log';

/** S4 and S5 miss the write. S1 crashes just after Alice gets her reply. */
export const storedOnThree: Variant = {};
export const faultFree: Variant = { knobs: { cut: 0, down: 0 } };
export const votesForAnyLog: Variant = { knobs: { voters: 'votes-for-any-log' } };
export const threeDown: Variant = {
  script: ['S2', 'S3'].map((id) => ({ at: 445 * ms, command: crash(id) })),
};

/** S2 also misses the write, so it is never committed. */
export const storedOnTwo: Variant = { script: [{ at: 395 * ms, command: cut([{ from: 'S1', to: 'S2' }]) }] };

/** Only S3 and S5 are running when Bob asks. S4 returns while he waits. */
export const majorityReturns: Variant = {
  script: [
    ...['S2', 'S4'].map((id) => ({ at: 445 * ms, command: crash(id) })),
    { at: 1150 * ms, command: restart('S4') },
  ],
};
