/** Judges elections that keep running. Two winners of one term are harm. Leaders of different terms are allowed. */

import { greatest } from 'd3-array';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { LEADERSHIPS } from '../disk';
import type { RaftMessages } from '../types';
import {
  countNeeded,
  ElectionLog,
  type ElectionMessage,
  getTerm,
  isYes,
  type Leadership,
} from './election-log';
import {
  type Answer,
  type Arrival,
  explainAnswer,
  explainFailure,
  explainSavedVote,
  explainTwoWinners,
} from './explain-election';

/**
 * `forgotten vote`: a term has two winners, because a server voted for both.
 * `no leader`: no server led when the request arrived.
 */
export type ElectionTag = Status | 'forgotten vote' | 'no leader';

export interface ElectionFacts {
  /** The servers that believe that they lead. */
  readonly leaders: readonly { readonly node: string; readonly term: number }[];
  readonly lastWonTerm: number;
  /** The terms that more than one server has won. */
  readonly doubleTermCount: number;
  /** Since the first election, the time without a leader that a majority could follow, up to `leaderlessFromUs` if there is none now. */
  readonly leaderlessUs: Micros;
  readonly leaderlessFromUs: Micros | null;
  /** How the latest request ended, and the server that answered it. */
  readonly latest: { readonly status: Status; readonly server: string | null } | null;
}

/** The entries that can change a role, a term or a link. */
const CHANGES: readonly Entry['type'][] = ['persisted', 'crashed', 'restarted', 'command'];

const getRound = ({ sent }: ElectionMessage): number => (sent.body as RaftMessages['Appended']).round;

export function createElectionJudge(
  servers: readonly string[],
  report: (outcome: Outcome<ElectionTag>) => void,
): RunningJudge<ElectionFacts> {
  const log = new ElectionLog(servers);
  const cuts = new Set<string>();
  let facts: ElectionFacts = {
    leaders: [],
    lastWonTerm: 0,
    doubleTermCount: 0,
    leaderlessUs: 0,
    leaderlessFromUs: null,
    latest: null,
  };
  /** Of the open request. */
  let arrival: Arrival | null = null;
  let answer: Answer | null = null;

  /** Whether a leader has links to enough running servers that are in no later term. */
  const hasMajority = ({ node, term }: ElectionFacts['leaders'][number]) =>
    log.servers.filter(
      (other) =>
        other.node !== node && other.isUp && other.term <= term && !cuts.has(`${node} ${other.node}`),
    ).length >= countNeeded(servers.length);

  function onLinkCommand({ command }: EntryOf<'command'>): void {
    if (command.verb !== 'cut' && command.verb !== 'heal') return;
    for (const { from, to } of command.links)
      if (command.verb === 'cut') cuts.add(`${from} ${to}`);
      else cuts.delete(`${from} ${to}`);
  }

  function updateLeaders({ at }: Entry): void {
    const leaders = log.listLeaders().map(({ node, term }) => ({ node, term }));
    if (facts.lastWonTerm === 0 && leaders.length === 0) return;
    facts = {
      ...facts,
      leaders,
      lastWonTerm: Math.max(facts.lastWonTerm, ...leaders.map(({ term }) => term)),
      leaderlessUs: facts.leaderlessUs + at - (facts.leaderlessFromUs ?? at),
      leaderlessFromUs: leaders.some(hasMajority) ? null : at,
    };
  }

  function onWin(leadership: Leadership): void {
    const { term, win } = leadership;
    if (arrival) arrival.lateWinner ??= leadership;
    const [first, second] = log.winners.get(term) ?? [];
    if (!first || second !== leadership) return;
    facts = { ...facts, doubleTermCount: facts.doubleTermCount + 1 };
    report({
      id: `term/${term}`,
      node: null,
      startUs: win.at,
      endUs: win.at,
      status: 'wrong',
      listTags: () => (second.granted.length > 0 ? ['wrong', 'forgotten vote'] : ['wrong']),
      explain: () => explainTwoWinners(first, second),
    });
  }

  /** A vote that outlasted a restart has the id of its term, so that it stands beside another design's harm. */
  function onRefusal(request: ElectionMessage, { at }: Entry): void {
    const { vote } = request.subject;
    if (!vote?.restart || Number(log.winners.get(vote.candidacy.term)?.length) > 1) return;
    report({
      id: `term/${vote.candidacy.term}`,
      node: null,
      startUs: at,
      endUs: at,
      status: 'right',
      listTags: () => ['right'],
      explain: () => explainSavedVote(request),
    });
  }

  function onInvoked(invoked: EntryOf<'invoked'>): void {
    answer = null;
    arrival = { invoked, servers: [], lastEnded: null, attempts: [] };
  }

  /** All copies of a request arrive at one moment, so the first shows the roles that the request met. */
  function onRequestEnded(request: Arrival): void {
    if (request.servers.length > 0) return;
    request.servers = log.servers.map((server) => ({ ...server }));
    request.lastEnded = log.lastEnded;
    request.lateWinner = undefined;
  }

  function onSent(message: ElectionMessage, { attempts, invoked }: Arrival): void {
    const { kind, from, body } = message.sent;
    const leadership = log.getServer(from)?.leadership;
    const { delivered } = log;
    if (!leadership || !delivered) return;
    const attempt = attempts.find((other) => other.leadership === leadership);
    if (kind === 'AppendEntries' && delivered.sent.kind === 'request') {
      if (attempt) attempt.heartbeats.push(message);
      else attempts.push({ leadership, request: delivered, heartbeats: [message], confirmations: [] });
    }
    if (kind === 'AppendEntries' || !attempt || (body as { call?: string }).call !== invoked.op) return;
    const others = log.listLeaders().filter((other) => other !== leadership);
    answer ??= { attempt, message, others };
  }

  /** A reply to a later heartbeat confirms a leader too. */
  function onHeartbeatReply(reply: ElectionMessage, { attempts }: Arrival): void {
    const { from, to } = reply.sent;
    const attempt = attempts.find(({ leadership }) => leadership === log.getServer(to)?.leadership);
    if (!attempt || getTerm(reply) !== attempt.leadership.term) return;
    const isNew = attempt.confirmations.every(({ sent }) => sent.from !== from);
    if (isNew && getRound(reply) >= getRound(attempt.heartbeats[0] as ElectionMessage))
      attempt.confirmations.push(reply);
  }

  function onCompleted(end: EntryOf<'completed' | 'late'>, request: Arrival): void {
    const given = end.outcome === 'ok' ? answer : null;
    const leadership = given?.attempt.leadership;
    const newest = greatest(request.attempts, (attempt) => attempt.leadership.term);
    const hasRivals = given
      ? given.others.some(({ term }) => term === leadership?.term)
      : request.attempts.filter((attempt) => attempt.leadership.term === newest?.leadership.term).length > 1;
    let status: Status = given ? 'right' : 'error';
    if (hasRivals) status = 'wrong';
    arrival = null;
    facts = { ...facts, latest: { status, server: leadership?.node ?? null } };
    report({
      id: end.op,
      node: end.node,
      startUs: request.invoked.at,
      endUs: end.at,
      status,
      listTags: () => (newest ? [status] : [status, 'no leader']),
      explain: () => (given ? explainAnswer(request, given) : explainFailure(request, newest, end)),
    });
  }

  return {
    onEntry(entry) {
      const sent = log.add(entry);
      if (sent?.sent.kind === 'Vote' && !isYes(sent)) onRefusal(log.delivered as ElectionMessage, entry);
      if (entry.type === 'command') onLinkCommand(entry);
      if (CHANGES.includes(entry.type)) updateLeaders(entry);
      if (entry.type === 'persisted' && entry.key === LEADERSHIPS && entry.append)
        onWin(log.getServer(entry.node)?.leadership as Leadership);
      else if (entry.type === 'invoked') onInvoked(entry);
      else if (!arrival) return;
      else if (sent) onSent(sent, arrival);
      else if (entry.type === 'delivered' && entry.kind === 'Appended')
        onHeartbeatReply(log.delivered as ElectionMessage, arrival);
      else if (entry.type === 'completed') onCompleted(entry, arrival);
      else if ((entry.type === 'delivered' || entry.type === 'dropped') && entry.kind === 'request')
        onRequestEnded(arrival);
    },
    getFacts: () => facts,
  };
}
