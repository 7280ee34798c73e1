/** Says why a run has ended as it has, in the terms of the lesson on the log. */

import { findFault, formatFault } from '#/engine/contracts/find-fault';
import { getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects, type RunSnapshot } from '#/engine/contracts/spec';
import type { Micros, RequestRecord } from '#/engine/sim';
import { formatDuration, formatList } from '#/engine/text';
import { getLog } from './cluster-state';
import { LOG, TERM_AND_VOTE } from './disk';
import { getServers, reachesMajority } from './election-state';
import { formatRequest, spellNumber } from './progress';
import { type Commit, findIncompleteLeader, findStaleRead, type Leader } from './safety';
import type { LogEntry, RaftParams, TermAndVote } from './types';

/** Returns for how much of a request's wait crashes, pauses and cuts left no server with a majority. */
function getTimeWithoutMajority(
  { view, faults }: RunSnapshot,
  { startedAt, endedAt }: RequestRecord,
): Micros {
  const servers = getRoleNodes(view, 'server').map(({ id }) => id);
  const outages = faults.filter(({ kind }) => kind !== 'delay' && kind !== 'loss');
  function hasMajority(at: Micros): boolean {
    const current = { faults: outages.filter(({ from, to }) => from <= at && (to === null || at < to)) };
    return servers.some(
      (a) => 2 * servers.filter((b) => !findFault(current, [a, b])).length > servers.length,
    );
  }
  const end = endedAt ?? view.at;
  const changes = outages
    .flatMap(({ from, to }) => [from, to ?? end])
    .filter((at) => startedAt < at && at < end);
  const times = [...new Set([startedAt, ...changes])].sort((a, b) => a - b);
  return times.reduce((sum, at, i) => (hasMajority(at) ? sum : sum + (times[i + 1] ?? end) - at), 0);
}

/** Explains a request without an answer, if there was no majority while it waited, or none is connected now. */
function explainSilence(run: RunSnapshot): string | null {
  const { view, outages, shortfall } = run;
  const servers = getRoleNodes(view, 'server');
  for (const { startedAt, endedAt } of shortfall) {
    const down = servers.filter(({ id }) =>
      outages.some(
        ({ node, from, to }) =>
          node === id && from <= startedAt && (to === null || to >= (endedAt ?? view.at)),
      ),
    );
    if (2 * down.length >= servers.length)
      return `With ${spellNumber(down.length)} of ${spellNumber(servers.length)} servers down, there was no majority.`;
  }
  const up = getServers(view);
  if (shortfall.length > 0 && !up.some((server) => reachesMajority(view, server, up)))
    return 'No server can reach a majority.';
  for (const request of shortfall) {
    const lostUs = getTimeWithoutMajority(run, request);
    if (lostUs > 0)
      return `For ${formatDuration(lostUs)} of ${run.getName(request.node)}’s wait, no server could reach a majority.`;
  }
  return null;
}

/** Explains why the latest read may lack a write that began before it, and is done by now. */
export function explainOverlap(run: RunSnapshot, commits: readonly Commit[]): string | null {
  const [write, read] = run.requests.slice(-2);
  if (write?.f !== 'write' || read?.f !== 'read' || write.outcome !== 'ok' || read.outcome !== 'ok')
    return null;
  if (
    write.node === read.node ||
    read.observation?.value === write.value ||
    Number(write.endedAt) <= read.startedAt
  )
    return null;
  const [writer, reader] = [write, read].map(({ node }) => run.getName(node));
  const committedTerm = commits.find(({ value }) => value.entry.call === write.id)?.value.entry.term ?? 0;
  const wasDiscarded = getEffects<LogEntry | readonly LogEntry[]>(run, LOG).some(({ value }) =>
    [value].flat().some(({ call, term }) => call === write.id && term < committedTerm),
  );
  return wasDiscarded && Number(write.endedAt) > Number(read.endedAt)
    ? `${writer}’s first entry was discarded, and the retry finished after ${reader}’s read.`
    : `${writer}’s write finished after ${reader}’s read began, so the old value is allowed.`;
}

/** Formats “: the link Bob–S3 is cut” for a fault between a request's client and its leader, or else nothing. */
function formatClientFault(run: RunSnapshot, leaders: readonly Leader[], request: RequestRecord): string {
  const leader = leaders.findLast(({ at }) => at <= request.startedAt);
  const faults = run.faults.filter(({ nodes }) => nodes.length === 2);
  const fault = leader && findFault({ faults }, [request.node, leader.node], request);
  return fault ? `: ${formatFault(run, fault)}` : '';
}

/** Names the last deposed leader that has lost a client's write from its log. */
function explainOverwrite(
  run: RunSnapshot,
  leaders: readonly Leader[],
  commits: readonly Commit[],
): string | null {
  for (const { node, value } of getEffects<LogEntry | readonly LogEntry[]>(run, LOG).toReversed()) {
    if (!('index' in value) || value.f !== 'write') continue;
    const { index, term, call } = value;
    const wasLeader = leaders.some((leader) => leader.node === node && leader.value.term === term);
    const isOverwritten = commits.some(
      (commit) =>
        commit.node === node && commit.value.entry.index === index && commit.value.entry.term > term,
    );
    const request = run.requests.find(({ id }) => id === call);
    if (!wasLeader || !isOverwritten || !request) continue;
    const text = `${run.getName(node)} stepped down, and ${run.getName(request.node)}’s entry on it was overwritten.`;
    const isRetried = commits.some(({ value: { entry } }) => entry.call === call && entry.term > term);
    return isRetried ? `${text} A retry committed.` : text;
  }
  return null;
}

const MAX_LISTED_WRITES = 3;

/** A write that a client has retried may be in the log twice, and takes effect at its first entry. */
function listCommittedWrites(commits: readonly Commit[]): string | null {
  const entries = commits.map(({ value }) => value.entry).filter(({ f }) => f === 'write');
  const values = [...new Map(entries.map(({ call, value }) => [call, `“${String(value)}”`])).values()];
  if (values.length === 0) return null;
  const listed = formatList(values.slice(-MAX_LISTED_WRITES));
  return values.length === 1
    ? `Only ${listed} is committed.`
    : `The last committed writes are ${listed}, in that order.`;
}

export function explain(
  run: RunSnapshot,
  leaders: readonly Leader[],
  commits: readonly Commit[],
): string | null {
  const { getName, view } = run;
  const servers = getRoleNodes(view, 'server');
  if (run.outages.some(({ node, isDiskLost }) => isDiskLost && servers.some(({ id }) => id === node)))
    return null;
  const { mutant, logOrder } = getRunParams<RaftParams>(view);
  if (findIncompleteLeader(leaders, commits)) {
    if (mutant === 'votes-for-any-log') return 'The voters didn’t compare its log with their own.';
    return logOrder === 'term, length' ? null : 'The voters’ rule for comparing logs let an older log win.';
  }
  if (mutant === 'reads-without-quorum' && findStaleRead(run.requests))
    return 'A leader answered from its own copy, without asking a majority.';
  const silence = explainSilence(run);
  if (silence) return silence;

  const [current, stale] = getServers(view).filter(({ role }) => role === 'leader');
  if (stale && current && stale.currentTerm < current.currentTerm && run.shortfall.length === 0)
    return `${getName(stale.id)} still thinks that it leads: it hasn’t heard that ${getName(current.id)} won term ${current.currentTerm}.`;

  const [write, ...others] = run.requests.filter(({ f }) => f === 'write');
  if (others.length > 0) return explainOverwrite(run, leaders, commits) ?? listCommittedWrites(commits);
  if (!write?.id) return null;
  const name = formatRequest(write);
  const copies = getEffects<LogEntry | readonly LogEntry[]>(run, LOG).filter(({ value }) =>
    [value].flat().some(({ call }) => call === write.id),
  );
  const commit = commits.find(({ value }) => value.entry.call === write.id);
  if (!commit) {
    if (copies.length === 0) return `No leader stored ${name}${formatClientFault(run, leaders, write)}.`;
    return servers.some((server) => getLog(server).some(({ call }) => call === write.id))
      ? `${name} was stored, but never committed.`
      : `${name} was never committed, so a new leader could replace it.`;
  }
  const [unanswered] = run.shortfall;
  const lastLeader = unanswered && leaders.findLast(({ at }) => at <= (unanswered.endedAt ?? view.at));
  if (
    lastLeader &&
    run.outages.some(
      ({ node, from }) => node === lastLeader.node && from >= lastLeader.at && from <= unanswered.startedAt,
    )
  )
    return `${getName(lastLeader.node)} crashed, and no new leader was elected in time.`;
  if (unanswered)
    return `No leader’s answer reached ${getName(unanswered.node)} in time${formatClientFault(run, leaders, unanswered)}.`;

  const successor = leaders.find(({ value }) => value.term > commit.value.entry.term);
  if (!successor) return `A majority stored it before ${getName(commit.node)} answered.`;
  const hadCopy = (node: string, event: number) =>
    copies.some((copy) => copy.node === node && copy.event < event);
  if (!hadCopy(successor.node, successor.event)) return null;
  const loser = getEffects<TermAndVote>(run, TERM_AND_VOTE).find(
    ({ node, event, value }) =>
      value.votedFor === node &&
      commit.event < event &&
      event < successor.event &&
      value.currentTerm <= successor.value.term &&
      node !== successor.node &&
      !hadCopy(node, event),
  );
  const win = `${getName(successor.node)} had it, and won term ${successor.value.term}.`;
  return loser ? `${getName(loser.node)} lacked it, and didn’t win. ${win}` : win;
}
