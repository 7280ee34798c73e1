/** What the replicas of an account decided, and the sentence that explains a run from those decisions. */

import { findFault, formatFault } from '#/engine/contracts/find-fault';
import { getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects, isErased, type RunSnapshot } from '#/engine/contracts/spec';
import type { Micros, NodeId, RequestRecord } from '#/engine/sim';
import { capitalize } from '#/engine/text';
import { usesBallots } from './ballots';
import { createCell, getLatestVersion } from './cell';
import { formatClients, isAnswered } from './spec-facts';
import type { ReplicaRecord } from './types';

/** Returns the amount that a call withdraws: negative for a deposit, and 0 for a read. */
export const getDebit = ({ f, value }: Pick<RequestRecord, 'f' | 'value'>): number =>
  f === 'cas' && Array.isArray(value) ? Number(value[0]) - Number(value[1]) : 0;
export const sumDebits = (calls: readonly RequestRecord[]): number =>
  calls.reduce((sum, call) => sum + getDebit(call), 0);

/** True if the client has received cash. */
export const isPayout = (request: RequestRecord): boolean =>
  request.observation?.value === true && getDebit(request) > 0;

/** A replica's stored decision about a withdrawal. The client may never hear of it. */
export interface Decision {
  readonly request: RequestRecord;
  readonly replica: NodeId;
  readonly at: Micros;
  readonly isApproved: boolean;
  /** True for an approval that waited for no other replica. The policy may have changed since. */
  readonly isApprovedAlone: boolean;
  /** The balance that the replica went by. */
  readonly balance: number;
}

/** Returns the first decision about each withdrawal, oldest first. */
export function getDecisions(run: RunSnapshot, initial: number): readonly Decision[] {
  const decisions = new Map<RequestRecord, Decision>();
  const changeCounts = new Map<NodeId, number>();
  for (const { node: replica, at, value } of getEffects<ReplicaRecord>(run, 'register')) {
    // Only asynchronous replication counts its changes.
    const isAsynchronous = value.changes !== (changeCounts.get(replica) ?? 0);
    changeCounts.set(replica, value.changes);
    for (const [client, { serial, answer }] of Object.entries(value.served)) {
      const request = run.requests.find(({ id }) => id === `${client}/${serial}`);
      if (!request || answer === undefined || getDebit(request) <= 0 || decisions.has(request)) continue;
      const isApproved = answer === true;
      const stored = Number(getLatestVersion(value.cells[''] ?? createCell(initial)).value);
      const balance = stored + (isApproved ? getDebit(request) : 0);
      decisions.set(request, {
        request,
        replica,
        at,
        isApproved,
        isApprovedAlone: isApproved && isAsynchronous,
        balance,
      });
    }
  }
  return [...decisions.values()];
}

/** Says how many of the bank's three replicas must agree, under a policy that asks the others. */
export const formatQuorum = (policy: unknown): string => (policy === 'unanimous' ? '3 of 3' : '2 of 3');

/** Whether replicas that decide alone have approved more than the account held, whether or not the cash arrived. */
export function isOverApproved(run: RunSnapshot, initial: number): boolean {
  if (run.view.params.policy !== 'available' || run.requests.some((call) => getDebit(call) < 0)) return false;
  const approvals = getDecisions(run, initial).filter(({ isApproved }) => isApproved);
  return sumDebits(approvals.map(({ request }) => request)) > initial;
}

/** Returns the replica that a client sends its calls to. */
export const getHomeReplica = ({ view }: Pick<RunSnapshot, 'view'>, client: string): NodeId | undefined =>
  view.links.find(({ from }) => from === client)?.to;

/** Whether a node was down at any time while a request was open. */
export const wasDownDuring = (
  { outages }: RunSnapshot,
  node: string | undefined,
  { startedAt, endedAt }: RequestRecord,
): boolean =>
  outages.some(
    ({ node: other, from, to }) =>
      other === node && from <= (endedAt ?? from) && startedAt <= (to ?? startedAt),
  );

/** Explains a call that went unanswered because of the link between its client and its replica. */
export function explainClientLink(run: RunSnapshot, request: RequestRecord): string | null {
  const faults = run.faults.filter(({ nodes }) => nodes.length > 1);
  const fault = findFault({ faults }, [request.node, getHomeReplica(run, request.node) ?? ''], request);
  if (!fault) return null;
  const [cause, client] = [capitalize(formatFault(run, fault)), formatClients(run, [request])];
  return fault.kind === 'delay'
    ? `${cause}, and ${client} got no answer in time.`
    : `${cause}, and ${client} doesn’t retry.`;
}

function explainSecondPayout(run: RunSnapshot, { replica, at, balance }: Decision): string | null {
  if (run.view.params.policy !== 'available') return null;
  const name = run.getName(replica);
  const earlierRun = { ...run, outages: run.outages.filter(({ from }) => from <= at) };
  const hasForgotten = getEffects<ReplicaRecord>(run, 'register').some(
    (write) => write.node === replica && write.at < at && isErased(earlierRun, write),
  );
  return hasForgotten
    ? `Replica ${name} lost its disk, so its copy said $${balance} again.`
    : `Replica ${name}’s copy still said $${balance}.`;
}

/** Explains a run in which no withdrawal was answered, because the leader was down or cut off from a majority. */
function explainLostLeader(run: RunSnapshot): string | null {
  const { view, requests, shortfall, getName } = run;
  const [leader, ...followers] = getRoleNodes(view, 'replica');
  const rejected = shortfall.find(({ observation }) => observation?.value === 'the leader does not answer');
  if (!leader || !rejected || requests.some((call) => getDebit(call) > 0 && isAnswered(call))) return null;
  const isCut = (a: NodeId, b: NodeId) =>
    view.links.some(({ from, to, cut }) => cut && from === a && to === b);
  const isMajorityLeaderless = followers.every(
    ({ id, status }) =>
      status === 'running' && isCut(id, leader.id) && !followers.some((other) => isCut(id, other.id)),
  );
  if (view.params.policy === 'majority' && isMajorityLeaderless)
    return `Even a majority needs its leader: ${getName(leader.id)} is cut off, and this bank has no failover.`;
  return shortfall.every((call) => wasDownDuring(run, leader.id, call))
    ? `Every withdrawal goes through ${getName(leader.id)}, which was down.`
    : null;
}

function explainFailure(run: RunSnapshot, request: RequestRecord, decision?: Decision): string | null {
  const { view, getName } = run;
  const client = formatClients(run, [request]);
  const [home, leader] = [getHomeReplica(run, request.node), getRoleNodes(view, 'replica')[0]?.id];
  if (request.id === null || !home || !leader) return null;
  const reason = request.observation?.value;
  if (reason === 'closed') return `Replica ${getName(home)} refuses every request.`;
  if (reason === 'unavailable' && usesBallots(view.params.policy))
    return `Replica ${getName(home)} didn’t get ${formatQuorum(view.params.policy)} approvals in time.`;
  if (reason === 'unavailable') return `Replica ${getName(leader)} didn’t hear from a majority in time.`;
  if (reason === 'the leader does not answer')
    // The timeout is long, so a crash in the middle of it may come after the request was lost.
    return wasDownDuring(run, leader, { ...request, endedAt: request.startedAt })
      ? `Every withdrawal goes through ${getName(leader)}, which was down.`
      : `Only the leader can decide, and ${getName(home)} got no reply from ${getName(leader)} in time.`;
  if (decision)
    return `Replica ${getName(decision.replica)} ${decision.isApproved ? 'approved' : 'declined'}, but no answer reached ${client} in time.`;
  return wasDownDuring(run, home, request)
    ? `${client} can only ask ${getName(home)}, which was down. CAP asks only working replicas to answer.`
    : explainClientLink(run, request);
}

/** Explains a second payout, or else the first failed withdrawal, or else a declined one. */
export function explainWithdrawals(run: RunSnapshot, initial: number): string | null {
  // A deposit could make a second payout right.
  if (run.requests.some((request) => getDebit(request) < 0)) return null;
  const decisions = getDecisions(run, initial);
  const [, secondPayout] = decisions.filter(({ request }) => isPayout(request));
  if (secondPayout) return explainSecondPayout(run, secondPayout);
  const failed = run.shortfall.find((request) => getDebit(request) > 0);
  const unseen = decisions.find(({ request, isApproved }) => isApproved && run.shortfall.includes(request));
  if (unseen && isOverApproved(run, initial))
    return `Both were approved, but no customer can tell yet: no cash reached ${formatClients(run, [unseen.request])}.`;
  if (failed)
    return (
      explainLostLeader(run) ??
      explainFailure(
        run,
        failed,
        decisions.find(({ request }) => request === failed),
      )
    );
  const [abandoned] = run.abandoned;
  const [, secondApproval] = decisions.filter(({ isApproved }) => isApproved);
  if (abandoned && secondApproval && !usesBallots(run.view.params.policy))
    return `Two withdrawals were approved, but ${formatClients(run, [abandoned])} crashed before the cash came.`;
  if (abandoned?.id === null) return `${formatClients(run, [abandoned])} crashed before asking.`;
  if (abandoned) return `${formatClients(run, [abandoned])} crashed, and never got an answer.`;
  const refusal = decisions.findLast(({ request, isApproved }) => !isApproved && isAnswered(request));
  if (!refusal || run.outages.some(({ isDiskLost }) => isDiskLost)) return null;
  const name = run.getName(refusal.replica);
  if (run.view.params.policy === 'declining') return `Replica ${name} declines without knowing the balance.`;
  return run.view.params.policy === 'majority' || usesBallots(run.view.params.policy)
    ? `Replica ${name} checked the balance with a majority.`
    : `Replica ${name}’s copy already said $${refusal.balance}.`;
}
