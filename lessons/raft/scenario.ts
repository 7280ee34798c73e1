import { bothWays, constantLatency, crash, cut, heal, ms, type Variant } from '#/course/author';

export { default } from '#/protocols/raft/scenarios/raft';

/** S1 leads and crashes. S2 and S3 split the vote in term 2, S2 wins term 3, and S1 returns. */
export const splitVote: Variant = {};
export const sameTimeouts: Variant = { knobs: { 'election-max': 1000, down: 0 } };
export const noCrash: Variant = { knobs: { down: 0 } };
export const tolerableNetwork: Variant = { knobs: { down: 0, latency: 300 } };
export const slowNetwork: Variant = { knobs: { down: 0, latency: 1000 } };

const aroundS3 = bothWays('S3', 'S1', 'S2');
const isolateS3 = { at: 2500 * ms, command: cut(aroundS3) };
const reconnectS3 = (at: number): Variant => ({
  ...noCrash,
  script: [isolateS3, { at, command: heal(aroundS3) }],
});
export const followerReturns = reconnectS3(6200 * ms);
export const followerReturnsSoon = reconnectS3(3000 * ms);
/** S3 gets its link to the other follower back, but not the one to the leader. */
export const followerReachesS2: Variant = {
  ...noCrash,
  script: [isolateS3, { at: 6200 * ms, command: heal(bothWays('S3', 'S2')) }],
};

/** S1 leads, and crashes for good. With this seed, S2 times out 455 ms before S3. */
export const withFollowersApart = (delayMs: number): Variant => ({
  ...noCrash,
  seed: 431,
  rules: bothWays('S2', 'S3').map((way) => ({ ...way, rules: constantLatency(delayMs * ms) })),
  script: [{ at: 2000 * ms, command: crash('S1') }],
});
