/** Says why a run with one write has ended as it has, in the terms of the lesson on the log. */

import { findFault, formatFault } from '#/engine/contracts/find-fault';
import { getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects, type RunSnapshot } from '#/engine/contracts/spec';
import type { RequestRecord } from '#/engine/sim';
import { getLog } from './cluster-state';
import { LOG, TERM_AND_VOTE } from './disk';
import { getServers, reachesMajority } from './election-state';
import { formatRequest, spellNumber } from './progress';
import { type Commit, findIncompleteLeader, type Leader } from './safety';
import type { LogEntry, RaftParams, TermAndVote } from './types';

/** Explains a request without an answer, if no majority was up while it waited, or none is connected now. */
function explainSilence({ view, outages, shortfall }: RunSnapshot): string | null {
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
  return shortfall.length > 0 && !up.some((server) => reachesMajority(view, server, up))
    ? 'No server can reach a majority.'
    : null;
}

/** Formats “: the link Bob–S3 is cut” for a fault between a request's client and its leader, or else nothing. */
function formatClientFault(run: RunSnapshot, leaders: readonly Leader[], request: RequestRecord): string {
  const leader = leaders.findLast(({ at }) => at <= request.startedAt);
  const faults = run.faults.filter(({ nodes }) => nodes.length === 2);
  const fault = leader && findFault({ faults }, [request.node, leader.node], request);
  return fault ? `: ${formatFault(run, fault)}` : '';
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
  const { mutant } = getRunParams<RaftParams>(view);
  if (findIncompleteLeader(leaders, commits))
    return mutant === 'votes-for-any-log' ? 'The voters didn’t compare its log with their own.' : null;
  const silence = explainSilence(run);
  if (silence) return silence;

  const [write, ...others] = run.requests.filter(({ f }) => f === 'write');
  if (!write?.id || others.length > 0) return null;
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
