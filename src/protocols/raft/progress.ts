/** Describes a Raft run while it plays: the state of the election, or of the latest request. */

import { getRoleNodes } from '#/engine/contracts/selectors';
import type { RunSnapshot } from '#/engine/contracts/spec';
import type { Json, RequestRecord, View } from '#/engine/sim';
import { capitalize } from '#/engine/text';
import { getLog } from './cluster-state';
import { formatCommand } from './describe';
import { getServers, type Server } from './election-state';
import { type Commit, getLeaders, type Leader } from './safety';

const NUMBER_WORDS = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
export const spellNumber = (count: number): string => NUMBER_WORDS[count] ?? String(count);

export const quote = (value: Json = null): string =>
  typeof value === 'string' ? `“${value}”` : JSON.stringify(value);

/** Formats the command of a request other than a read, in quotation marks. */
export const formatRequest = ({ f, value }: RequestRecord): string =>
  `“${f === 'write' || f === 'cas' ? formatCommand({ f, value }) : `${f} ${value}`}”`;

/** @param leaderText The sentence that names the current leader. */
function describeRequest(run: RunSnapshot, commits: readonly Commit[], leaderText: string): string {
  const request = run.requests.findLast(({ id }) => id !== null);
  if (!request) return `${leaderText} No request has been sent.`;
  const { id, node, f, outcome, observation } = request;
  const client = capitalize(run.getName(node));
  if (observation?.as === 'error') return `${leaderText} ${client}’s request was refused.`;
  if (outcome === 'unknown') return `${leaderText} ${client} got no answer.`;
  if (f === 'read')
    return `${leaderText} ${client} ${outcome === 'ok' ? `reads ${quote(observation?.value)}` : 'waits for the value'}.`;
  const command = formatRequest(request);
  if (outcome === 'ok') {
    const isFromEarlierTerm = getLeaders(run).some(({ at }) => at > Number(request.endedAt));
    return isFromEarlierTerm
      ? `${leaderText} ${command} was committed earlier.`
      : `${command} is committed, and ${client} knows.`;
  }
  if (commits.some(({ value }) => value.entry.call === id))
    return `${command} is committed. ${client} doesn’t know yet.`;
  const servers = getRoleNodes(run.view, 'server');
  const stored = servers.filter((server) => getLog(server).some(({ call }) => call === id)).length;
  if (stored === 0) return `${client} sends ${command}. No server has it yet.`;
  return `${command} is on ${spellNumber(stored)} of ${spellNumber(servers.length)} servers. ${client} is waiting.`;
}

/** Says that too few servers are up for a majority, or returns null if enough are. */
export function describeMinority(view: View): string | null {
  const servers = getServers(view);
  const total = servers[0]?.members.length;
  if (total === undefined) return 'No server is up.';
  return 2 * servers.length <= total
    ? `Only ${spellNumber(servers.length)} of ${spellNumber(total)} servers ${servers.length === 1 ? 'is' : 'are'} up. That is no majority.`
    : null;
}

export function describeProgress(
  run: RunSnapshot,
  elected: readonly Leader[],
  commits: readonly Commit[],
): string {
  const getName = (id: string) => capitalize(run.getName(id));
  const minority = describeMinority(run.view);
  if (minority) return minority;
  const states = getServers(run.view).toSorted(
    (a, b) => b.currentTerm - a.currentTerm || b.votes.length - a.votes.length,
  );
  const { currentTerm: latestTerm, members } = states[0] as Server;
  const total = spellNumber(members.length);

  const [leader, staleLeader] = states.filter(({ role }) => role === 'leader');
  const candidates = states.filter(
    ({ role, currentTerm }) => role === 'candidate' && currentTerm === latestTerm,
  );
  const [candidate, rival] = candidates;
  // A server that is cut off starts elections without end, while the others go on following their leader.
  const isFollowed = 2 * states.filter((state) => state.leader === leader?.id).length > members.length;
  if (candidate && !isFollowed && leader?.currentTerm !== latestTerm) {
    const isVoting = run.view.messages.some(({ kind, from, to }) =>
      candidates.some(({ id }) => (kind === 'RequestVote' && from === id) || (kind === 'Vote' && to === id)),
    );
    const noLeader = `Nobody leads term ${latestTerm}.`;
    if (rival)
      return `${isVoting ? 'Several servers ask for votes' : 'No candidate has a majority'}. ${noLeader}`;
    const votes = spellNumber(candidate.votes.length);
    return isVoting
      ? `${getName(candidate.id)} asks for votes. It has ${votes} of ${total}.`
      : `${getName(candidate.id)} has ${votes} of ${total} votes. ${noLeader}`;
  }
  if (!leader) {
    const last = elected.at(-1);
    if (!last) return 'Nobody leads yet. Each server waits for its timeout.';
    const hasCrashed = !states.some(({ id }) => id === last.node);
    return `${getName(last.node)} led term ${last.value.term}${hasCrashed ? ' and crashed' : ''}. Nobody leads now.`;
  }
  const leaderText = `${getName(leader.id)} leads term ${leader.currentTerm}.`;
  return staleLeader
    ? `${leaderText} ${getName(staleLeader.id)} still acts as leader of term ${staleLeader.currentTerm}.`
    : describeRequest(run, commits, leaderText);
}
