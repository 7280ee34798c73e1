import { bothWays, crash, cut, lose, message, ms, type Variant } from '#/course/author';

export { default } from '#/protocols/raft/scenarios/raft';

/** S1 leads and crashes. S2 and S3 split the vote in term 2, S2 wins term 3, and S1 returns. */
export const splitVote: Variant = {};
export const sameTimeouts: Variant = { knobs: { 'election-max': 1000, down: 0 } };
export const noCrash: Variant = { knobs: { down: 0 } };
export const tolerableNetwork: Variant = { knobs: { down: 0, latency: 300 } };
export const slowNetwork: Variant = { knobs: { down: 0, latency: 1000 } };

/** S1 sends three heartbeats before it crashes. */
const loseHeartbeat = (to: string, nth: number): Variant => ({
  script: [lose(message('S1', to, 'AppendEntries', nth), 50 * ms)],
});
export const s2MissesLastHeartbeat = loseHeartbeat('S2', 3);
export const s3MissesLastHeartbeat = loseHeartbeat('S3', 3);

const crashForGood = (node: string) => ({ at: 2500 * ms, command: crash(node) });
export const twoDown: Variant = { ...noCrash, script: ['S1', 'S2'].map(crashForGood) };
export const followerDown: Variant = { ...noCrash, script: [crashForGood('S2')] };
export const s3TimesOutFirst: Variant = {
  ...noCrash,
  script: [...(s3MissesLastHeartbeat.script ?? []), crashForGood('S1')],
};
export const followerCutOff: Variant = {
  ...noCrash,
  script: [{ at: 2500 * ms, command: cut(bothWays('S3', 'S1', 'S2')) }],
};
