import type { Variant } from '#/course/author';

export { default } from '#/protocols/register/scenarios/pacelc';

/** Sets how many replicas a write waits for, and how many a read queries. */
export const withQuorums = (writeQuorum: number, readQuorum: number): Variant => ({
  knobs: { 'write-quorum': writeQuorum, 'read-quorum': readQuorum },
});

const SLOW_LATENCY_MS = 400;
/** Like `withQuorums`, with a slow link between Singapore and New York. */
export const withQuorumsAndSlowLink = (writeQuorum: number, readQuorum: number): Variant => ({
  knobs: { 'write-quorum': writeQuorum, 'read-quorum': readQuorum, link: SLOW_LATENCY_MS },
});

export const writeOneReadOne = withQuorums(1, 1);
export const writeAll = withQuorums(3, 1);
export const writeTwoReadTwo = withQuorums(2, 2);

/** A write waits for two replicas, and a read for one. */
export const withDelayToNewYork = (link: number): Variant => ({
  knobs: { ...withQuorums(2, 1).knobs, link },
});
