/** What the replicas of an account decided, and the sentence that explains a run from those decisions. */

import { getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects, isErased, type RunSnapshot } from '#/engine/contracts/spec';
import type { Micros, NodeId, RequestRecord } from '#/engine/sim';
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
  /** The balance that the replica went by. */
  readonly balance: number;
}

/** Returns the first decision about each withdrawal, oldest first. */
export function getDecisions(run: RunSnapshot, initial: number): readonly Decision[] {
  const decisions = new Map<RequestRecord, Decision>();
  for (const { node: replica, at, value } of getEffects<ReplicaRecord>(run, 'register'))
    for (const [client, { serial, answer }] of Object.entries(value.served)) {
      const request = run.requests.find(({ id }) => id === `${client}/${serial}`);
      if (!request || answer === undefined || getDebit(request) <= 0 || decisions.has(request)) continue;
      const isApproved = answer === true;
      const stored = Number(getLatestVersion(value.cells[''] ?? createCell(initial)).value);
      const balance = stored + (isApproved ? getDebit(request) : 0);
      decisions.set(request, { request, replica, at, isApproved, balance });
    }
  return [...decisions.values()];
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

function explainSecondPayout(run: RunSnapshot, { replica, at, balance }: Decision): string | null {
  if (run.view.params.policy !== 'available') return null;
  const name = run.getName(replica);
  const earlierRun = { ...run, outages: run.outages.filter(({ from }) => from <= at) };
  const hasForgotten = getEffects<ReplicaRecord>(run, 'register').some(
    (write) => write.node === replica && write.at < at && isErased(earlierRun, write),
  );
  return hasForgotten
    ? `${name} lost its disk, so its copy said $${balance} again.`
    : `${name}’s copy still said $${balance}.`;
}

/** Whether withdrawals need a majority, and no other replica can reach the leader. */
const isCutOffFromMajority = ({ view }: RunSnapshot, leader: string): boolean =>
  view.params.policy === 'majority' &&
  getRoleNodes(view, 'replica').every(
    ({ id }) => id === leader || view.links.some(({ from, to, cut }) => cut && from === id && to === leader),
  );

function explainFailure(run: RunSnapshot, request: RequestRecord, decision?: Decision): string | null {
  const { view, getName } = run;
  const client = formatClients(run, [request]);
  const [home, leader] = [getHomeReplica(run, request.node), getRoleNodes(view, 'replica')[0]?.id];
  if (request.id === null || !home || !leader) return null;
  const reason = request.observation?.value;
  if (
    ['unavailable', 'the leader does not answer'].includes(String(reason)) &&
    isCutOffFromMajority(run, leader)
  )
    return `Even a majority needs its leader: ${getName(leader)} is cut off, and this bank has no failover.`;
  if (reason === 'unavailable') return `${getName(leader)} didn’t hear from a majority in time.`;
  if (reason === 'the leader does not answer')
    return wasDownDuring(run, leader, request)
      ? `Every withdrawal goes through ${getName(leader)}, which was down.`
      : `Only the leader can decide, and ${getName(home)} got no reply from ${getName(leader)} in time.`;
  if (decision)
    return `${getName(decision.replica)} ${decision.isApproved ? 'approved' : 'declined'}, but no answer reached ${client} in time.`;
  return wasDownDuring(run, home, request)
    ? `${client} can only ask ${getName(home)}, which was down. CAP asks only working replicas to answer.`
    : null;
}

/** Explains a second payout, or else the first failed withdrawal, or else a declined one. */
export function explainWithdrawals(run: RunSnapshot, initial: number): string | null {
  // A deposit could make a second payout right.
  if (run.requests.some((request) => getDebit(request) < 0)) return null;
  const decisions = getDecisions(run, initial);
  const [, secondPayout] = decisions.filter(({ request }) => isPayout(request));
  if (secondPayout) return explainSecondPayout(run, secondPayout);
  const failed = run.shortfall.find((request) => getDebit(request) > 0);
  if (failed)
    return explainFailure(
      run,
      failed,
      decisions.find(({ request }) => request === failed),
    );
  const [abandoned] = run.abandoned;
  if (abandoned) return `${formatClients(run, [abandoned])} crashed, and never got an answer.`;
  const refusal = decisions.findLast(({ request, isApproved }) => !isApproved && isAnswered(request));
  if (!refusal || run.outages.some(({ isDiskLost }) => isDiskLost)) return null;
  const name = run.getName(refusal.replica);
  return run.view.params.policy === 'majority'
    ? `Replica ${name} checked the balance with a majority.`
    : `${name}’s copy already said $${refusal.balance}.`;
}
