/** The sentences that say why the reads and writes of a register or a price ended as they did. */

import { getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { RunSnapshot } from '#/engine/contracts/spec';
import type { Json, OperationRecord } from '#/engine/sim';
import { formatDuration, formatList, formatNamed } from '#/engine/text';
import { explainClientLink, getHomeReplica, wasDownDuring } from './bank-facts';
import { isEqual } from './cell';
import { explainAbandoned, explainLostDisk, formatClients } from './spec-facts';
import { getCellWrites } from './stored-cells';
import type { ReplicaState } from './types';

interface Reads {
  readonly run: RunSnapshot;
  readonly writes: readonly OperationRecord[];
  /** In the order in which they ended. */
  readonly answeredReads: readonly OperationRecord[];
  readonly staleReads: readonly OperationRecord[];
  readonly lostWrite: OperationRecord | undefined;
}

const getHomeName = (run: RunSnapshot, { node }: Pick<OperationRecord, 'node'>) =>
  run.getName(getHomeReplica(run, node) ?? node);

function hasStoredWrite(run: RunSnapshot, replica: string, requestId: string | number): boolean {
  const write = run.operations.find(({ id, f }) => id === requestId && f === 'write');
  return (
    write !== undefined &&
    getCellWrites(run).some(
      ({ node, at, value: { versions } }) =>
        node === replica &&
        at >= write.invokedAt &&
        versions.some(({ value }) => isEqual(value, write.value)),
    )
  );
}

/** Explains the first request that got no value. */
function explainFailure(run: RunSnapshot): string | null {
  const [request] = run.shortfall;
  if (!request) return explainAbandoned(run);
  const replicas = getRoleNodes(run.view, 'replica');
  const home = replicas.find(({ id }) => id === getHomeReplica(run, request.node));
  if (request.id === null || !home) return null;
  const [client, name] = [formatClients(run, [request]), run.getName(home.id)];
  const server = formatNamed('Server', name);
  const reason = request.observation?.value;
  if (reason === 'the leader does not answer')
    return `${server} must ask ${run.getName(replicas[0]?.id ?? '')}, and got no reply in time.`;
  if (reason === 'unavailable') return `${server} didn’t hear from enough replicas in time.`;
  if (wasDownDuring(run, home.id, request))
    return hasStoredWrite(run, home.id, request.id)
      ? `${server} stored the write, but was down while ${client} waited for the answer.`
      : `${client} can only ask ${name}, which was down.`;
  const round = getNodeState<ReplicaState>(home)?.rounds[request.id];
  if (!round)
    return (
      explainClientLink(run, request) ??
      `No answer from ${name} reached ${client}${request.endedAt === null ? '' : ' in time'}.`
    );
  const silent = replicas.filter(({ id }) => !round.responders.includes(id)).map(({ id }) => run.getName(id));
  return `${server} lacks a quorum: it has no reply from ${formatList(silent, 'or')}.`;
}

const returned = ({ observation }: OperationRecord, value: Json) =>
  isEqual(observation?.value ?? null, value);

function explainReversal({ writes, answeredReads }: Reads, initial: Json): string | null {
  const firstNew = answeredReads.find((read) => !returned(read, initial));
  const isReversed = answeredReads.some(
    (read) =>
      returned(read, initial) && read.invokedEntry > (firstNew?.completedEntry ?? Number.POSITIVE_INFINITY),
  );
  return isReversed && !writes.some(({ value }) => isEqual(value, initial))
    ? 'One read returned the new value, and a later read the old value.'
    : null;
}

export function explainReads(facts: Reads, initial: Json): string | null {
  const { run, writes, answeredReads, staleReads, lostWrite } = facts;
  const { policy, followerReads } = run.view.params;
  const [stale] = staleReads;
  const read = stale ?? answeredReads.at(-1);
  const isLocal = policy === 'available' || (policy === 'leader' && followerReads === true);
  if (stale && isLocal)
    return (
      explainLostDisk(run, getHomeReplica(run, stale.node)) ??
      `${formatNamed('Server', getHomeName(run, stale))} answered from its own copy, which didn’t have the write.`
    );
  if (stale || lostWrite) return explainLostDisk(run);
  if (run.findInconsistency('linearizable')) return explainReversal(facts, initial);
  if (run.counts.answered < run.counts.total) return explainFailure(run);
  if (!read || writes.length === 0) return null;
  if (returned(read, initial))
    return writes.some(({ value }) => isEqual(value, initial))
      ? null
      : 'No write had ended when the read began, so the old value is allowed.';
  if (isLocal) return `${formatNamed('Server', getHomeName(run, read))} already had the write.`;
  const [home, leader] = [
    getHomeName(run, read),
    run.getName(getRoleNodes(run.view, 'replica')[0]?.id ?? ''),
  ];
  const wait = formatDuration(Number(read.completedAt) - read.invokedAt);
  return policy === 'leader' && home !== leader
    ? `${formatNamed('Server', home)} asked ${leader}, and ${formatClients(run, [read])} waited ${wait}.`
    : null;
}

export function explainQuorums(facts: Reads, initial: Json): string | null {
  const { run, answeredReads, staleReads, lostWrite } = facts;
  const { writeQuorum, readQuorum } = run.view.params;
  const sum = Number(writeQuorum) + Number(readQuorum);
  const mustOverlap = sum > getRoleNodes(run.view, 'replica').length;
  if (staleReads.length > 0 && !mustOverlap) {
    const homes = formatList([...new Set(staleReads.map((read) => getHomeName(run, read)))]);
    return `R + W is only ${sum}, and ${homes} answered without the update.`;
  }
  if (staleReads.length > 0 || lostWrite) return explainLostDisk(run);
  if (run.findInconsistency('linearizable')) return explainReversal(facts, initial);
  if (run.counts.answered < run.counts.total) return explainFailure(run);
  if (answeredReads.length === 0) return null;
  return mustOverlap
    ? `R + W is ${sum}, so each read quorum overlaps the write quorum.`
    : `That was luck: R + W is only ${sum}, but the update arrived in time.`;
}
