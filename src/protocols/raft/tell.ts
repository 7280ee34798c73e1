/**
 * What a run of Raft has come to: who leads or asks for votes, and what has become of the latest call. A call is said
 * to be stored or committed by what the servers have, whether or not anybody was told.
 */

import type { OperationRecord, View } from '#/sim';
import { of } from '../by-role';
import type { Moment, Reading, Teller } from '../telling';
import { commandText } from './describe';
import { type LogEntry, ledIn } from './disk';
import { leaderCompleteness, logOf, serverState } from './judge';
import type { ServerState } from './state';

type Numbers = Readonly<Record<string, number | string>>;
type Standing = readonly [id: string, state: ServerState];

const words = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
const inWords = (n: number): string => words[n] ?? String(n);
const named = (id: string): string => id.charAt(0).toUpperCase() + id.slice(1);
const quoted = (value: unknown): string => (typeof value === 'string' ? `“${value}”` : JSON.stringify(value));

/** What has become of the latest call, while somebody leads. */
function readCall(view: View, { id, node, f, value, outcome, seen }: OperationRecord, led: Numbers): Reading {
  const who = named(node);
  if (outcome === 'unknown') return { outcome: 'gave up', numbers: { ...led, who } };
  if (outcome === 'failed') return { outcome: 'refused', numbers: { ...led, who } };
  if (f === 'read') {
    if (outcome === 'open') return { outcome: 'reading', numbers: { ...led, who } };
    return { outcome: 'read', numbers: { ...led, who, value: quoted(seen?.value ?? null) } };
  }
  const isIt = ({ call }: LogEntry) => call === id;
  const servers = of(view, 'server');
  const stored = servers.filter((n) => logOf(n).some(isIt)).length;
  const isCommitted = servers.some((n) =>
    logOf(n).some((entry) => isIt(entry) && entry.index <= (serverState(n)?.commitIndex ?? 0)),
  );
  const what = f === 'write' || f === 'cas' ? commandText({ f, value }) : `${f} ${value}`;
  const numbers = { ...led, who, what: `“${what}”`, stored, on: inWords(stored) };
  if (outcome === 'ok') return { outcome: 'committed and known', numbers };
  if (isCommitted) return { outcome: 'committed', numbers };
  return { outcome: stored > 0 ? 'stored' : 'asked', numbers };
}

/** Nobody leads, and nobody asks to. */
function readSilence(view: View, numbers: Numbers): Reading {
  const reigns = of(view, 'server').flatMap((n) => ledIn(n.durable).map(({ term }) => ({ n, term })));
  const last = reigns.sort((a, b) => b.term - a.term)[0];
  if (!last) return { outcome: 'nobody yet', numbers };
  const isDown = last.n.status === 'crashed';
  return {
    outcome: isDown ? 'leader crashed' : 'nobody now',
    numbers: { ...numbers, leader: last.n.id, term: last.term },
  };
}

/** Votes that are asked for or given, and not yet counted. */
const votesOnTheirWay = ({ messages }: View, candidate: string): boolean =>
  messages.some(
    ({ kind, from, to }) =>
      (kind === 'RequestVote' && from === candidate) || (kind === 'Vote' && to === candidate),
  );

function readElection(view: View, [[id, state], ...others]: readonly [Standing, ...Standing[]], all: number) {
  const votes = state.votes.length;
  const has = inWords(votes);
  const given = `${has} ${votes === 1 ? 'vote' : 'votes'}`;
  const numbers = { leader: id, term: state.currentTerm, votes, has, given, all: inWords(all) };
  if ([id, ...others.map(([other]) => other)].some((one) => votesOnTheirWay(view, one))) {
    return { outcome: others.length > 0 ? 'several ask' : 'asks for votes', numbers };
  }
  return { outcome: others.length > 0 ? 'split vote' : 'not elected', numbers };
}

function read({ view, operations }: Moment): Reading {
  const up = of(view, 'server').flatMap((n): Standing[] => {
    const state = serverState(n);
    return state ? [[n.id, state]] : [];
  });
  const all = up[0]?.[1].members.length ?? of(view, 'server').length;
  const count = { up: inWords(up.length), all: inWords(all) };
  if (!leaderCompleteness.holds(view, operations)) return { outcome: 'lost', numbers: count };
  if (2 * up.length <= all) return { outcome: 'too few', numbers: count };
  const newest = Math.max(...up.map(([, { currentTerm }]) => currentTerm));
  const leaders = up.filter(([, { role }]) => role === 'leader');
  leaders.sort(([, a], [, b]) => b.currentTerm - a.currentTerm);
  const [leader, old] = leaders;
  const standing = up.filter(([, { role, currentTerm }]) => role === 'candidate' && currentTerm === newest);
  standing.sort(([, a], [, b]) => b.votes.length - a.votes.length);
  const [first, ...others] = standing;
  if (first && (leader?.[1].currentTerm ?? 0) < newest) return readElection(view, [first, ...others], all);
  if (!leader) return readSilence(view, count);
  const led = { ...count, leader: leader[0], term: leader[1].currentTerm };
  if (old) return { outcome: 'two lead', numbers: { ...led, old: old[0], before: old[1].currentTerm } };
  const call = operations.at(-1);
  return call ? readCall(view, call, led) : { outcome: 'leads', numbers: led };
}

export const elected: Teller = {
  outcomes: {
    'nobody yet': { says: 'Nobody leads yet. Each server waits for its timeout.', tone: 'plain' },
    'nobody now': { says: '{leader} no longer leads, and nobody else does.', tone: 'waiting' },
    'leader crashed': { says: '{leader} led term {term} and crashed. Nobody leads now.', tone: 'waiting' },
    'too few': { says: 'Only {up} of {all} servers are up. Nobody can be elected.', tone: 'bad' },
    'asks for votes': { says: '{leader} asks for votes. It has {has} of {all}.', tone: 'waiting' },
    'several ask': { says: 'Several servers ask for votes. Nobody leads term {term}.', tone: 'waiting' },
    'not elected': { says: '{leader} has {given} of {all}. Nobody leads term {term}.', tone: 'bad' },
    'split vote': { says: 'The votes are split. Nobody leads term {term}.', tone: 'bad' },
    'two lead': { says: '{leader} leads term {term}. {old} doesn’t know, and still leads.', tone: 'apart' },
    leads: { says: '{leader} leads term {term}. Nobody has asked for anything.', tone: 'good' },
    asked: { says: '{who} asks for {what}. No server has stored it yet.', tone: 'waiting' },
    stored: { says: '{what} is on {on} of {all} servers. {who} has no answer yet.', tone: 'waiting' },
    committed: { says: '{what} is committed. {who} doesn’t know yet.', tone: 'waiting' },
    'committed and known': { says: '{what} is committed, and {who} knows.', tone: 'good' },
    reading: { says: '{leader} leads term {term}. {who} waits for the value.', tone: 'waiting' },
    read: { says: '{leader} leads term {term}. {who} reads {value}.', tone: 'good' },
    refused: { says: '{leader} leads term {term}. {who}’s request was refused.', tone: 'plain' },
    'gave up': { says: '{who} gave up, and doesn’t know what happened.', tone: 'apart' },
    lost: { says: 'A committed entry is lost.', tone: 'bad' },
  },
  read,
};
