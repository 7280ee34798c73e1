/** No confirmed comment is lost, a move ends, and no shard has to reject a comment. */

import { findFault } from '#/engine/contracts/find-fault';
import { describeFault, formatCauses, rankCauses } from '#/engine/contracts/rank-causes';
import { getNodeDisk, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, hasLostDisk, isErased, type RunSnapshot } from '#/engine/contracts/spec';
import type { Effect, Micros, NodeId, RequestRecord } from '#/engine/sim';
import { capitalize, formatCount, formatList } from '#/engine/text';
import { second } from '#/engine/units';
import { TIMEOUT_US } from './app';
import { placeKey } from './placement';
import { REJECTION_EFFECT, WRITES_PER_SECOND } from './shard';
import { COMMENTS_PER_SECOND, isViral, listKeys, VIRAL_FROM_ID } from './traffic';
import type { Comment, KeyOwner, ShardingDisk, ShardingParams } from './types';

/** Holds a whole number of rounds over all videos, so that steady traffic has a steady rate. */
const RATE_WINDOW_US = 600_000;

const getTarget = ({ value }: RequestRecord) => value as KeyOwner;
const isAboutViral = (request: RequestRecord) => isViral(getTarget(request).key);

/** Returns the number of requests for each shard that has any. */
function countByShard(requests: readonly RequestRecord[]): ReadonlyMap<NodeId, number> {
  const counts = new Map<NodeId, number>();
  for (const { shard } of requests.map(getTarget)) counts.set(shard, (counts.get(shard) ?? 0) + 1);
  return counts;
}

/** Returns the comments per second that were sent to each shard shortly before a time. Idle shards are absent. */
export function getRates(requests: readonly RequestRecord[], at: Micros): ReadonlyMap<NodeId, number> {
  const recent = requests.filter(
    ({ f, startedAt }) => f === 'comment' && startedAt <= at && startedAt > at - RATE_WINDOW_US,
  );
  return new Map(
    [...countByShard(recent)].map(([shard, count]) => [shard, Math.round((count * second) / RATE_WINDOW_US)]),
  );
}

/** Returns the confirmed comments that their owner doesn't have: after a move, that is the new shard. */
function findLost(run: RunSnapshot, confirmed: readonly RequestRecord[], moves: readonly Effect<KeyOwner>[]) {
  const writes = new Map<unknown, Effect<Comment>[]>();
  for (const write of getEffects<Comment>(run, 'comments'))
    if (!isErased(run, write)) writes.set(write.value.id, [...(writes.get(write.value.id) ?? []), write]);
  // A duplicate that arrives later doesn't undo a loss.
  return confirmed.filter((request) => {
    const endedAt = request.endedAt ?? 0;
    const move = moves.findLast(({ value }) => value.key === getTarget(request).key);
    return !writes
      .get(request.id)
      ?.some(({ node, at }) =>
        move ? node === move.value.shard && at <= Math.max(endedAt, move.at) : at <= endedAt,
      );
  });
}

/** With the link's own latency, a round trip with this delay each way misses the timeout. */
const FATAL_DELAY_US = 0.45 * TIMEOUT_US;

/** Says why a comment got no answer, as a clause. */
function findSilenceCause(run: RunSnapshot, request: RequestRecord): string | null {
  const { key, shard } = getTarget(request);
  const shards = getRoleNodes(run.view, 'shard').map(({ id }) => id);
  const findOnPath = (node: string) => findFault(run, ['app', node], request, FATAL_DELAY_US);
  const fault = findOnPath(shard);
  if (fault?.kind === 'cut' && shards.every((node) => findOnPath(node)?.kind === 'cut'))
    return 'the app couldn’t reach any shard';
  if (fault) return describeFault(run, fault);
  const fence = getEffects<number>(run, 'fences').find(({ value }) => value === key);
  const move = getEffects<KeyOwner>(run, 'moves').find(({ value }) => value.key === key);
  if (fence && fence.at <= (request.endedAt ?? run.view.at) && (!move || move.at >= request.startedAt))
    return 'a moving video was fenced too long';
  const delay = findFault(run, ['app', shard], request);
  return delay && describeFault(run, delay);
}

/** Merges the crashes of several shards into one clause, because a reason has room for only two. */
function rankSilenceCauses(run: RunSnapshot, causes: readonly (string | null)[]): string[] {
  const crashes = getRoleNodes(run.view, 'shard').flatMap(({ id }) => {
    const fault = run.faults.find(({ kind, nodes }) => kind === 'crash' && nodes[0] === id);
    const clause = fault && describeFault(run, fault);
    return clause && causes.includes(clause) ? { name: run.getName(id), clause } : [];
  });
  if (crashes.length < 2) return rankCauses(causes);
  const merged = `${formatList(crashes.map(({ name }) => name))} crashed`;
  return rankCauses(causes.map((cause) => (crashes.some(({ clause }) => clause === cause) ? merged : cause)));
}

/** Finds the main causes of the comments that were rejected, and of those that got no answer. */
function findCauses(run: RunSnapshot, rejections: readonly Effect<Comment>[]) {
  // A burst after a fault fills a queue too, but the app hasn't sent more than the shard can write.
  const overloads = rejections.filter(({ at, node }) =>
    [at - RATE_WINDOW_US, at].some(
      (time) => Number(getRates(run.requests, time).get(node)) > WRITES_PER_SECOND,
    ),
  );
  const hotShards = [...new Set(overloads.map(({ node }) => run.getName(node)))];
  const isHot = 2 * overloads.length > rejections.length && run.requests.some(isAboutViral);
  const burst = rejections.length > 0 ? 'too many comments arrived at once' : null;
  const appFault = findFault(run, ['app']);
  return {
    isHot,
    rejection: isHot ? `the viral video overloaded ${formatShards(hotShards)}` : burst,
    silence: rankSilenceCauses(run, [
      ...run.shortfall
        .filter(({ outcome }) => outcome !== 'failed')
        .map((request) => findSilenceCause(run, request)),
      ...Array.from({ length: run.unstarted }, () => appFault && describeFault(run, appFault)),
    ]),
  };
}

const formatShards = (names: readonly string[]) => (names.length === 1 ? names[0] : `${names.length} shards`);

/** Returns the old and the new shard of each key that has yet to move since a shard was added, the next one first. */
function findPendingMoves({ view }: RunSnapshot): (readonly string[])[] {
  const params = getRunParams<ShardingParams>(view);
  const { shardCount, moves = [] } = getNodeDisk<ShardingDisk>(getRoleNodes(view, 'app')[0]);
  if (shardCount === undefined) return [];
  const shards = getRoleNodes(view, 'shard');
  return listKeys(params)
    .filter((key) => !moves.some((move) => move.key === key))
    .map((key) =>
      [params.shards, shardCount].map((count) => String(shards[placeKey(key, count, params.placement)]?.id)),
    )
    .filter(([from, to]) => from !== to);
}

function measure(run: RunSnapshot) {
  const { parts } = getRunParams<ShardingParams>(run.view);
  const { requests } = run;
  const confirmed = requests.filter(({ outcome }) => outcome === 'ok');
  const rejectedRequests = requests.filter(({ outcome }) => outcome === 'failed');
  const moves = getEffects<KeyOwner>(run, 'moves');
  const lostRequests = findLost(run, confirmed, moves);
  const viralPeriod = requests.filter(({ id }) => Number(id) >= VIRAL_FROM_ID);
  const rejectedIds = new Set(rejectedRequests.map(({ id }) => id));
  const rejections = getEffects<Comment>(run, REJECTION_EFFECT).filter(({ value }) =>
    rejectedIds.has(value.id),
  );
  const rejecting = [...new Set(rejections.map(({ node }) => node))];
  const fences = getEffects<number>(run, 'fences').filter((fence) => !isErased(run, fence));
  const openFences = fences.filter((fence) => !moves.some(({ value }) => value.key === fence.value));
  const viralRequests = requests.filter(isAboutViral);
  const hotKeys = viralRequests.map(getTarget).filter(({ shard }) => shard === rejecting[0]);
  const pendingMoves = findPendingMoves(run);
  const moveFault =
    pendingMoves[0] && findFault(run, ['app', ...pendingMoves[0]], { startedAt: run.view.at, endedAt: null });
  const savedIds = new Set<unknown>(getEffects<Comment>(run, 'comments').map(({ value }) => value.id));
  return {
    parts,
    confirmed: confirmed.length,
    rejected: rejectedRequests.length,
    /** Comments that found a full queue, whether or not the app heard of it in time. */
    overflowed: getEffects(run, REJECTION_EFFECT).length,
    /** Rejected comments on videos other than the viral one. */
    rejectedOthers: rejectedRequests.filter((request) => !isAboutViral(request)).length,
    rejectingShards: rejecting.length,
    /** Comments that were rejected after the last key had moved. */
    rejectedAfterMoves: rejections.filter(({ at }) => at > (moves.at(-1)?.at ?? Number.POSITIVE_INFINITY))
      .length,
    unanswered: run.counts.unanswered + run.unstarted,
    lost: lostRequests.length,
    /** Comments that got no answer, although a shard has written them. */
    savedUnanswered: run.shortfall.filter(({ id, outcome }) => outcome !== 'failed' && savedIds.has(id))
      .length,
    moved: moves.length,
    unmoved: pendingMoves.length,
    /** What stands in the way of the next key's move, as a clause. */
    moveBlocker: moveFault ? describeFault(run, moveFault) : null,
    resizes: getEffects(run, 'shardCount'),
    /** Keys that their old shard refuses, and that no other has yet. */
    stranded: openFences.length,
    /** The busiest shard's share of the comments after the first second. */
    busiestPercent: Math.round(
      (100 * Math.max(0, ...countByShard(viralPeriod).values())) / (viralPeriod.length || 1),
    ),
    /** How many shards a reader of the viral video's comments must ask, if no key has moved. */
    viralShards: countByShard(viralRequests).size,
    /** How many of the viral video's keys were sent to the first shard that rejected a comment. */
    hotKeyCount: new Set(hotKeys.map(({ key }) => key)).size,
    rejectingNames: rejecting.map(run.getName),
    causes: run.hasEnded ? findCauses(run, rejections) : null,
    /** Comments without an answer whose video is still fenced. */
    fencedOut: run.shortfall.filter(
      (request) =>
        request.outcome !== 'failed' && openFences.some(({ value }) => value === getTarget(request).key),
    ).length,
    unstarted: run.unstarted,
    hasLostDisk: hasLostDisk(run, 'shard'),
    rejectedRequests,
    lostRequests,
    fences,
    openFences,
  };
}

type Facts = ReturnType<typeof measure>;

function describeRejections({ rejected, rejectingNames }: Facts): string {
  return `${formatShards(rejectingNames)} rejected ${formatCount(rejected, 'comment')}.`;
}

const describeMoves = ({ moved, parts }: Facts): string =>
  moved > 0 ? ` ${formatCount(moved, parts > 1 ? 'key' : 'video')} moved.` : '';

function explain(facts: Facts, property: string | null): string | null {
  const { causes, openFences, rejected, unanswered, hotKeyCount, parts, rejectingShards } = facts;
  if (property === 'confirmed comments are kept')
    return facts.hasLostDisk ? 'A shard has no replica, so its disk held the only copy.' : null;
  if (!causes) return null;
  const { isHot, rejection, silence } = causes;
  const [fence] = openFences;
  if (facts.moveBlocker && !fence)
    return `${capitalize(facts.moveBlocker)}, so the app can’t move ${formatCount(facts.unmoved, parts > 1 ? 'key' : 'video')}.`;
  if (fence) {
    const video = isViral(fence.value) ? 'The viral video' : `Video ${fence.value}`;
    const cause = rejected > unanswered - facts.fencedOut ? rejection : silence[0];
    if (cause && 2 * facts.fencedOut < rejected + unanswered)
      return formatCauses(`${video} is still fenced`, cause);
    return `${video} is fenced: its old shard refuses it, and no other has it yet.`;
  }
  const [cause, otherCause] = rejection ? [rejection, ...silence] : silence;
  if (!cause) return null;
  if (otherCause) return formatCauses(cause, otherCause);
  if (!rejection && facts.savedUnanswered > 0 && facts.unstarted === 0)
    return `${capitalize(cause)}. ${formatCount(facts.savedUnanswered, 'of them was', 'of them were')} saved anyway.`;
  if (!rejection)
    return 2 * facts.unstarted > unanswered
      ? 'While the app was down, it took no comments.'
      : `${capitalize(cause)}, and comments can’t go anywhere else.`;
  if (!isHot || rejectingShards > 1) return formatCauses(cause);
  if (parts === 1) return 'The viral video is one key, so all of its comments go to one shard.';
  return `It got ${hotKeyCount} of the viral video’s ${parts} parts, which was too much.`;
}

export const commentsSpec = defineSpec({
  requests: {
    noun: ['comment', 'comments'],
    ignoredOps: ['add-shard', 'look-up', 'write', 'copy', 'switch'],
    serverRoles: ['app'],
    countUnstarted({ requests, outages }, view, untilUs) {
      if (!outages.some(({ node }) => node === 'app')) return 0;
      const { comments } = getRunParams<ShardingParams>(view);
      const due = Math.min(comments, Math.floor((untilUs * COMMENTS_PER_SECOND) / second));
      return Math.max(0, due - requests.length);
    },
  },
  effect: 'comments',
  measure,
  safety: {
    'confirmed comments are kept': {
      findViolation: ({ lost, lostRequests }) =>
        lost > 0
          ? {
              text: `${formatCount(lost, 'confirmed comment is', 'confirmed comments are')} lost.`,
              involved: lostRequests,
            }
          : null,
    },
  },
  liveness: {
    'a move ends': {
      label: 'every move to another shard finishes',
      harm: 'stuck',
      findViolation({ openFences, unmoved, resizes, rejected, unanswered }, isPermanent) {
        if (openFences.length + unmoved === 0) return null;
        const failed = rejected + unanswered;
        const failures = failed > 0 ? ` ${formatCount(failed, 'comment')} went unconfirmed.` : '';
        const text =
          isPermanent && openFences.length > 0
            ? 'The move stopped halfway. No shard takes the video’s writes.'
            : `The move is unfinished.${failures}`;
        return { text, involved: openFences.length > 0 ? openFences : resizes };
      },
      isExercised: ({ fences }) => fences.length > 0,
    },
    'no comment is rejected': {
      findViolation(facts) {
        const { rejected, unanswered, rejectedRequests } = facts;
        if (rejected === 0) return null;
        const text =
          unanswered > 0
            ? `${formatCount(rejected, 'comment was', 'comments were')} rejected, and ${unanswered} got no answer.`
            : describeRejections(facts) + describeMoves(facts);
        return { text, involved: rejectedRequests };
      },
    },
  },
  describeProgress: (facts) =>
    facts.rejected > 0
      ? describeRejections(facts)
      : `${formatCount(facts.confirmed, 'comment')} saved so far.`,
  describeSuccess: (facts) =>
    `${formatCount(facts.confirmed, 'comment')} saved, and none rejected.${describeMoves(facts)}`,
  explain,
});
