/**
 * Summarizes a Raft run: the state of the election, or of the latest call. "Stored" and "committed" reflect
 * the servers' state, whether or not the client has been notified.
 */

import type { OperationRecord, View } from '#/sim';
import { diskOf, nodesOf, stateOf } from '../selectors';
import type { RunSnapshot, Summarizer, Summary } from '../summarizer';
import { formatCommand } from './describe';
import { getLeaderships } from './disk';
import { getLog, leaderCompleteness } from './properties';
import type { ServerState } from './state';
import type { LogEntry, RaftDisk } from './types';

type Placeholders = Readonly<Record<string, number | string>>;
type ServerEntry = readonly [id: string, state: ServerState];

const NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
const spellNumber = (n: number): string => NUMBER_WORDS[n] ?? String(n);
const capitalize = (id: string): string => id.charAt(0).toUpperCase() + id.slice(1);
const quote = (value: unknown): string => (typeof value === 'string' ? `“${value}”` : JSON.stringify(value));

/** Summarizes the latest call while there is a leader. */
function summarizeCall(
  view: View,
  { id, node, f, value, outcome, seen }: OperationRecord,
  leaderInfo: Placeholders,
): Summary {
  const clientName = capitalize(node);
  if (outcome === 'unknown') return { outcome: 'gave up', numbers: { ...leaderInfo, who: clientName } };
  if (outcome === 'failed') return { outcome: 'refused', numbers: { ...leaderInfo, who: clientName } };
  if (f === 'read') {
    if (outcome === 'open') return { outcome: 'reading', numbers: { ...leaderInfo, who: clientName } };
    return {
      outcome: 'read',
      numbers: { ...leaderInfo, who: clientName, value: quote(seen?.value ?? null) },
    };
  }
  const isCallEntry = ({ call }: LogEntry) => call === id;
  const servers = nodesOf(view, 'server');
  const stored = servers.filter((n) => getLog(n).some(isCallEntry)).length;
  const isCommitted = servers.some((n) =>
    getLog(n).some(
      (entry) => isCallEntry(entry) && entry.index <= (stateOf<ServerState>(n)?.commitIndex ?? 0),
    ),
  );
  const command = f === 'write' || f === 'cas' ? formatCommand({ f, value }) : `${f} ${value}`;
  const numbers = { ...leaderInfo, who: clientName, what: `“${command}”`, stored, on: spellNumber(stored) };
  if (outcome === 'ok') return { outcome: 'committed and known', numbers };
  if (isCommitted) return { outcome: 'committed', numbers };
  return { outcome: stored > 0 ? 'stored' : 'asked', numbers };
}

/** Summarizes a cluster with no leader and no candidate. */
function summarizeLeaderless(view: View, numbers: Placeholders): Summary {
  const leaderships = nodesOf(view, 'server').flatMap((n) =>
    getLeaderships(diskOf<RaftDisk>(n)).map(({ term }) => ({ n, term })),
  );
  const last = leaderships.sort((a, b) => b.term - a.term)[0];
  if (!last) return { outcome: 'nobody yet', numbers };
  const isDown = last.n.status === 'crashed';
  return {
    outcome: isDown ? 'leader crashed' : 'nobody now',
    numbers: { ...numbers, leader: last.n.id, term: last.term },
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
  [[id, state], ...others]: readonly [ServerEntry, ...ServerEntry[]],
  clusterSize: number,
) {
  const votes = state.votes.length;
  const spelledVotes = spellNumber(votes);
  const voteCount = `${spelledVotes} ${votes === 1 ? 'vote' : 'votes'}`;
  const numbers = {
    leader: id,
    term: state.currentTerm,
    votes,
    has: spelledVotes,
    given: voteCount,
    all: spellNumber(clusterSize),
  };
  if ([id, ...others.map(([other]) => other)].some((candidate) => hasVotesInFlight(view, candidate))) {
    return { outcome: others.length > 0 ? 'several ask' : 'asks for votes', numbers };
  }
  return { outcome: others.length > 0 ? 'split vote' : 'not elected', numbers };
}

function summarize({ view, operations }: RunSnapshot): Summary {
  const running = nodesOf(view, 'server').flatMap((n): ServerEntry[] => {
    const state = stateOf<ServerState>(n);
    return state ? [[n.id, state]] : [];
  });
  const clusterSize = running[0]?.[1].members.length ?? nodesOf(view, 'server').length;
  const count = { up: spellNumber(running.length), all: spellNumber(clusterSize) };
  if (!leaderCompleteness.holds(view, operations)) return { outcome: 'lost', numbers: count };
  if (2 * running.length <= clusterSize) return { outcome: 'too few', numbers: count };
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
  if (!leader) return summarizeLeaderless(view, count);
  const leaderInfo = { ...count, leader: leader[0], term: leader[1].currentTerm };
  if (staleLeader)
    return {
      outcome: 'two lead',
      numbers: { ...leaderInfo, old: staleLeader[0], before: staleLeader[1].currentTerm },
    };
  const call = operations.at(-1);
  return call ? summarizeCall(view, call, leaderInfo) : { outcome: 'leads', numbers: leaderInfo };
}

export const raftSummary: Summarizer = {
  outcomes: {
    'nobody yet': { text: 'Nobody leads yet. Each server waits for its timeout.', tone: 'plain' },
    'nobody now': { text: '{leader} no longer leads, and nobody else does.', tone: 'waiting' },
    'leader crashed': { text: '{leader} led term {term} and crashed. Nobody leads now.', tone: 'waiting' },
    'too few': { text: 'Only {up} of {all} servers are up. Nobody can be elected.', tone: 'bad' },
    'asks for votes': { text: '{leader} asks for votes. It has {has} of {all}.', tone: 'waiting' },
    'several ask': { text: 'Several servers ask for votes. Nobody leads term {term}.', tone: 'waiting' },
    'not elected': { text: '{leader} has {given} of {all}. Nobody leads term {term}.', tone: 'bad' },
    'split vote': { text: 'The votes are split. Nobody leads term {term}.', tone: 'bad' },
    'two lead': { text: '{leader} leads term {term}. {old} doesn’t know, and still leads.', tone: 'apart' },
    leads: { text: '{leader} leads term {term}. Nobody has asked for anything.', tone: 'good' },
    asked: { text: '{who} asks for {what}. No server has stored it yet.', tone: 'waiting' },
    stored: { text: '{what} is on {on} of {all} servers. {who} has no answer yet.', tone: 'waiting' },
    committed: { text: '{what} is committed. {who} doesn’t know yet.', tone: 'waiting' },
    'committed and known': { text: '{what} is committed, and {who} knows.', tone: 'good' },
    reading: { text: '{leader} leads term {term}. {who} waits for the value.', tone: 'waiting' },
    read: { text: '{leader} leads term {term}. {who} reads {value}.', tone: 'good' },
    refused: { text: '{leader} leads term {term}. {who}’s request was refused.', tone: 'plain' },
    'gave up': { text: '{who} gave up, and doesn’t know what happened.', tone: 'apart' },
    lost: { text: 'A committed entry is lost.', tone: 'bad' },
  },
  summarize,
};
