/**
 * Summarizes a Raft run: the state of the election, or of the latest call. "Stored" and "committed" reflect
 * the servers' state, whether or not the client has been notified.
 */

import type { OperationRecord, View } from '#/sim';
import { getNodeDisk, getNodeState, getRoleNodes } from '../selectors';
import type { RunSnapshot, Summarizer, Summary } from '../summarizer';
import { formatCommand } from './describe';
import { getLeaderships } from './disk';
import { getLog } from './observers';
import { leaderCompleteness } from './properties';
import type { ServerState } from './state';
import type { LogEntry, RaftDisk } from './types';

type Placeholders = Readonly<Record<string, number | string>>;
type RunningServer = readonly [id: string, state: ServerState];

const NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
const spellNumber = (server: number): string => NUMBER_WORDS[server] ?? String(server);
const capitalize = (id: string): string => id.charAt(0).toUpperCase() + id.slice(1);
const quote = (value: unknown): string => (typeof value === 'string' ? `“${value}”` : JSON.stringify(value));

/** Summarizes the latest call while there is a leader. */
function summarizeCall(
  view: View,
  { id, node, f, value, outcome, observation }: OperationRecord,
  leaderValues: Placeholders,
): Summary {
  const clientName = capitalize(node);
  if (outcome === 'unknown') return { outcome: 'unknown', values: { ...leaderValues, client: clientName } };
  if (outcome === 'failed') return { outcome: 'rejected', values: { ...leaderValues, client: clientName } };
  if (f === 'read') {
    if (outcome === 'open') return { outcome: 'reading', values: { ...leaderValues, client: clientName } };
    return {
      outcome: 'read',
      values: { ...leaderValues, client: clientName, value: quote(observation?.value ?? null) },
    };
  }
  const isCallEntry = ({ call }: LogEntry) => call === id;
  const servers = getRoleNodes(view, 'server');
  const stored = servers.filter((server) => getLog(server).some(isCallEntry)).length;
  const isCommitted = servers.some((server) =>
    getLog(server).some(
      (entry) => isCallEntry(entry) && entry.index <= (getNodeState<ServerState>(server)?.commitIndex ?? 0),
    ),
  );
  const command = f === 'write' || f === 'cas' ? formatCommand({ f, value }) : `${f} ${value}`;
  const values = {
    ...leaderValues,
    client: clientName,
    command: `“${command}”`,
    stored,
    storedText: spellNumber(stored),
  };
  if (outcome === 'ok') return { outcome: 'acknowledged', values };
  if (isCommitted) return { outcome: 'committed', values };
  return { outcome: stored > 0 ? 'stored' : 'requested', values };
}

/** Summarizes a cluster with no leader and no candidate. */
function summarizeLeaderless(view: View, values: Placeholders): Summary {
  const leaderships = getRoleNodes(view, 'server').flatMap((server) =>
    getLeaderships(getNodeDisk<RaftDisk>(server)).map(({ term }) => ({ node: server, term })),
  );
  const lastLeadership = leaderships.sort((a, b) => b.term - a.term)[0];
  if (!lastLeadership) return { outcome: 'no leader yet', values };
  const isDown = lastLeadership.node.status === 'crashed';
  return {
    outcome: isDown ? 'leader crashed' : 'no leader',
    values: { ...values, leader: lastLeadership.node.id, term: lastLeadership.term },
  };
}

/** True if the candidate has vote requests or replies in flight. */
const hasVotesInFlight = ({ messages }: View, candidate: string): boolean =>
  messages.some(
    ({ kind, from, to }) =>
      (kind === 'RequestVote' && from === candidate) || (kind === 'Vote' && to === candidate),
  );

function summarizeElection(
  view: View,
  [[id, state], ...others]: readonly [RunningServer, ...RunningServer[]],
  clusterSize: number,
) {
  const votes = state.votes.length;
  const spelledVotes = spellNumber(votes);
  const voteCount = `${spelledVotes} ${votes === 1 ? 'vote' : 'votes'}`;
  const values = {
    leader: id,
    term: state.currentTerm,
    votes,
    votesText: spelledVotes,
    votesWithUnit: voteCount,
    total: spellNumber(clusterSize),
  };
  if ([id, ...others.map(([other]) => other)].some((candidate) => hasVotesInFlight(view, candidate))) {
    return { outcome: others.length > 0 ? 'several candidates' : 'campaigning', values };
  }
  return { outcome: others.length > 0 ? 'split vote' : 'not elected', values };
}

function summarize({ view, operations }: RunSnapshot): Summary {
  const running = getRoleNodes(view, 'server').flatMap((server): RunningServer[] => {
    const state = getNodeState<ServerState>(server);
    return state ? [[server.id, state]] : [];
  });
  const clusterSize = running[0]?.[1].members.length ?? getRoleNodes(view, 'server').length;
  const serverCounts = { up: spellNumber(running.length), total: spellNumber(clusterSize) };
  if (!leaderCompleteness.holds(view, operations)) return { outcome: 'lost', values: serverCounts };
  if (2 * running.length <= clusterSize) return { outcome: 'no quorum', values: serverCounts };
  const latestTerm = Math.max(...running.map(([, { currentTerm }]) => currentTerm));
  const leaders = running.filter(([, { role }]) => role === 'leader');
  leaders.sort(([, a], [, b]) => b.currentTerm - a.currentTerm);
  const [leader, staleLeader] = leaders;
  const candidates = running.filter(
    ([, { role, currentTerm }]) => role === 'candidate' && currentTerm === latestTerm,
  );
  candidates.sort(([, a], [, b]) => b.votes.length - a.votes.length);
  const [first, ...others] = candidates;
  if (first && (leader?.[1].currentTerm ?? 0) < latestTerm)
    return summarizeElection(view, [first, ...others], clusterSize);
  if (!leader) return summarizeLeaderless(view, serverCounts);
  const leaderValues = { ...serverCounts, leader: leader[0], term: leader[1].currentTerm };
  if (staleLeader)
    return {
      outcome: 'stale leader',
      values: { ...leaderValues, staleLeader: staleLeader[0], staleTerm: staleLeader[1].currentTerm },
    };
  const call = operations.at(-1);
  return call ? summarizeCall(view, call, leaderValues) : { outcome: 'idle', values: leaderValues };
}

export const raftSummary: Summarizer = {
  outcomes: {
    'no leader yet': { text: 'Nobody leads yet. Each server waits for its timeout.', tone: 'plain' },
    'no leader': { text: '{leader} no longer leads, and nobody else does.', tone: 'waiting' },
    'leader crashed': { text: '{leader} led term {term} and crashed. Nobody leads now.', tone: 'waiting' },
    'no quorum': { text: 'Only {up} of {total} servers are up. Nobody can be elected.', tone: 'bad' },
    campaigning: { text: '{leader} asks for votes. It has {votesText} of {total}.', tone: 'waiting' },
    'several candidates': {
      text: 'Several servers ask for votes. Nobody leads term {term}.',
      tone: 'waiting',
    },
    'not elected': {
      text: '{leader} has {votesWithUnit} of {total}. Nobody leads term {term}.',
      tone: 'bad',
    },
    'split vote': { text: 'The votes are split. Nobody leads term {term}.', tone: 'bad' },
    'stale leader': {
      text: '{leader} leads term {term}. {staleLeader} doesn’t know, and still leads.',
      tone: 'apart',
    },
    idle: { text: '{leader} leads term {term}. Nobody has asked for anything.', tone: 'good' },
    requested: { text: '{client} asks for {command}. No server has stored it yet.', tone: 'waiting' },
    stored: {
      text: '{command} is on {storedText} of {total} servers. {client} has no answer yet.',
      tone: 'waiting',
    },
    committed: { text: '{command} is committed. {client} doesn’t know yet.', tone: 'waiting' },
    acknowledged: { text: '{command} is committed, and {client} knows.', tone: 'good' },
    reading: { text: '{leader} leads term {term}. {client} waits for the value.', tone: 'waiting' },
    read: { text: '{leader} leads term {term}. {client} reads {value}.', tone: 'good' },
    rejected: { text: '{leader} leads term {term}. {client}’s request was refused.', tone: 'plain' },
    unknown: { text: '{client} gave up, and doesn’t know what happened.', tone: 'apart' },
    lost: { text: 'A committed entry is lost.', tone: 'bad' },
  },
  summarize,
};
