/** Says why a request was answered or not, and how a term got two winners. Each cause is read from messages. */

import { greatest, groups } from 'd3-array';
import type { Tone } from '#/engine/contracts';
import { listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { Entry, EntryOf } from '#/engine/sim';
import { formatCount, formatDuration, formatList } from '#/engine/text';
import { second } from '#/engine/units';
import {
  type Candidacy,
  countNeeded,
  type ElectionMessage,
  getTerm,
  isYes,
  type Leadership,
  type LoggedServer,
  type Vote,
} from './election-log';

/** An event is told only to the requests that begin at most this long after it. */
const RECENT_US = 1.5 * second;

/** A leader's work on a request: the heartbeats with which it checks that it still leads. */
export interface Attempt {
  readonly leadership: Leadership;
  readonly request: ElectionMessage;
  readonly heartbeats: ElectionMessage[];
  /** Each server's first reply that counted, while the client waited. */
  readonly confirmations: ElectionMessage[];
}

/** A request, and what it met at the servers. */
export interface Arrival {
  readonly invoked: EntryOf<'invoked'>;
  servers: readonly LoggedServer[];
  lastEnded: Leadership | null;
  readonly attempts: Attempt[];
  /** The first server that won an election while the client waited. */
  lateWinner?: Leadership | undefined;
}

export interface Answer {
  readonly attempt: Attempt;
  readonly message: ElectionMessage;
  /** The other leaders at that moment. */
  readonly others: readonly Leadership[];
}

/** Some sentences, with their part of the lanes. */
interface Part {
  readonly text: string;
  readonly messages?: readonly (ElectionMessage | undefined)[];
  readonly marks?: Explanation['marks'];
}

const mark = ({ node, at }: Pick<Entry, 'at'> & { node: string | null }, label: string, tone: Tone) => ({
  node: node ?? '',
  at,
  label,
  tone,
});

const markTimeout = ({ timeout }: Candidacy) => mark(timeout, 'times out', 'waiting');
const markLead = ({ node, term }: Leadership, at: number, tone: Tone = 'stored') =>
  mark({ node, at }, `leads term ${term}`, tone);
const withReply = (message: ElectionMessage | undefined) => [message, message?.reply];
const listNodes = (servers: readonly Candidacy[]) => formatList(servers.map(({ node }) => node).sort());

function join(parts: readonly Part[]): Explanation {
  const messages = parts.flatMap((part) => part.messages ?? []);
  const marks = parts.flatMap((part) => part.marks ?? []);
  return {
    text: parts.map(({ text }) => text).join(' '),
    entries: listEntries(messages),
    marks: [...new Map(marks.map((one) => [`${one.node} ${one.at} ${one.label}`, one])).values()],
  };
}

/** Returns what had become of a message by a later entry, so that a text never changes. */
function getFate(message: ElectionMessage | undefined, until: Entry) {
  const end = message?.end;
  if (!end || end.id > until.id) return 'under way';
  return end.type === 'dropped' ? end.reason : 'delivered';
}

/** A server, and what is said of it alone and together with others. `#` stands for the names. */
type Obstacle = readonly [node: string, ofOne: string, ofSeveral?: string];

/** Finds why a heartbeat or a vote request brought its sender no support. */
function findObstacle(request: ElectionMessage, until: Entry): Obstacle {
  const { from, to, kind } = request.sent;
  const { reply } = request;
  const { vote } = request.subject;
  const isDelivered = getFate(request, until) === 'delivered';
  if (isDelivered && !reply) return [to, '# ignored it as a leader', '# ignored it as leaders'];
  const fate = getFate(isDelivered ? reply : request, until);
  const noun = kind === 'RequestVote' ? 'request' : 'heartbeat';
  if (fate === 'cut') return [to, 'the link to # was cut', 'the links to # were cut'];
  if (fate === 'receiver down') return [isDelivered ? from : to, '# was down', '# were down'];
  if (fate === 'lost' && isDelivered) return [to, '#’s reply was lost', 'the replies of # were lost'];
  if (fate === 'lost') return [to, `the ${noun} to # was lost`, `the ${noun}s to # were lost`];
  if (fate !== 'delivered' || !reply) return [to, 'no reply from # had come yet'];
  if (kind !== 'RequestVote' || isYes(reply))
    return [to, '#’s reply was too late', 'the replies of # were too late'];
  if (!vote)
    return [to, `# was already in term ${getTerm(reply)}`, `# were already in term ${getTerm(reply)}`];
  if (vote.candidacy.node === to) return [to, '# had voted for itself', '# had voted for themselves'];
  return [to, `# had voted for ${vote.candidacy.node}`];
}

/** Two obstacles are told one by one. Of more, those that are alike are told together. */
function describeObstacles(requests: readonly ElectionMessage[], until: Entry): string {
  const obstacles = requests.map((request) => findObstacle(request, until));
  return groups(obstacles, ([node, ofOne]) => (requests.length > 2 ? ofOne : node + ofOne))
    .map(([, alike]) => {
      const [, ofOne, ofSeveral = ofOne] = alike[0] as Obstacle;
      const nodes = [...new Set(alike.map(([node]) => node))];
      return (nodes.length > 1 ? ofSeveral : ofOne).replace('#', formatList(nodes));
    })
    .join(', and ');
}

/** Says who supported a server, although too few did, and what kept the others from it. */
function describeSupport(
  requests: readonly ElectionMessage[],
  supporters: readonly string[],
  verb: string,
  until: Entry,
): string {
  const others = requests.filter(({ sent }) => !supporters.includes(sent.to));
  const support = supporters.length > 0 ? `, and ${formatList(supporters)} ${verb}` : '';
  return `${support}, but ${describeObstacles(others, until)}`;
}

/** Any two majorities share a server, so one voted for both winners, unless they needed no majority. */
function describeTwoWinners(first: Leadership, second: Leadership): Part {
  const wins = [first, second].map((leader) => markLead(leader, leader.win.at, 'failed'));
  if (second.granted.length === 0)
    return {
      text: 'Each timed out before it had heard of that term, and needed only its own vote.',
      marks: wins,
    };
  const findVote = ({ granted }: Leadership, voter: string) => granted.find(({ sent }) => sent.to === voter);
  const ownVote = findVote(second, first.node);
  if (ownVote)
    return {
      text: `${first.node} restarted after its win, and forgot its vote for itself. So it voted for ${second.node} too.`,
      messages: [...first.granted, ownVote].flatMap(withReply),
      marks: [mark(first.end?.entry as Entry, 'crashes', 'fault'), ...wins],
    };
  const voter = first.granted.find(({ sent }) => findVote(second, sent.to))?.sent.to ?? '';
  const [earlier, later] = [first, second]
    .flatMap((leader) => findVote(leader, voter) ?? [])
    .sort((a, b) => Number(a.reply?.sent.id) - Number(b.reply?.sent.id)) as [
    ElectionMessage,
    ElectionMessage,
  ];
  return {
    text: `${voter} voted for ${earlier.sent.from}, restarted, and forgot that vote. So it voted for ${later.sent.from} too.`,
    messages: [earlier, later].flatMap(withReply),
    marks: [markRestart(earlier.subject.vote?.restart as Entry, earlier), ...wins],
  };
}

export const explainTwoWinners = (first: Leadership, second: Leadership): Explanation =>
  join([
    { text: `${listNodes([first, second])} both won term ${first.term}.` },
    describeTwoWinners(first, second),
  ]);

const markRestart = (restart: Entry, vote: ElectionMessage | undefined) =>
  mark(restart, restart.at === vote?.reply?.sent.at ? 'votes, then restarts' : 'restarts', 'fault');

/** @param refused A request that its receiver refused after a restart, because it had voted in that term. */
export function explainSavedVote(refused: ElectionMessage): Explanation {
  const { candidacy, restart } = refused.subject.vote as Vote;
  const { from, to } = refused.sent;
  const granted = candidacy.requests.find(({ sent }) => sent.to === to);
  const winner = candidacy.node === to ? 'itself' : candidacy.node;
  return join([
    {
      text: `${to} voted for ${winner} in term ${candidacy.term}, and restarted. It found that vote on disk, so it refused ${from}.`,
      messages: [granted, refused].flatMap(withReply),
      marks: [markRestart(restart as Entry, granted)],
    },
  ]);
}

export function explainAnswer(arrival: Arrival, answer: Answer): Explanation {
  const { attempt, message, others } = answer;
  const { leadership, request, heartbeats } = attempt;
  const { node, term } = leadership;
  const rivals = others.filter((other) => other.term === term);
  const tone = rivals.length > 0 ? 'failed' : 'stored';
  const startUs = arrival.invoked.at;
  const confirmations = attempt.confirmations.filter(({ end }) => Number(end?.id) < message.sent.id);
  const helpers = formatList(confirmations.map(({ sent }) => sent.from).sort());
  const exchanges = confirmations.flatMap((one) => [heartbeats.find(({ reply }) => reply === one), one]);
  const served: Part = {
    text: `${node} led term ${term}, and answered once ${helpers} had confirmed that.`,
    messages: [request, ...exchanges, message],
    marks: [markLead(leadership, startUs, tone)],
  };
  const markOthers = (leaders: readonly Leadership[]) =>
    leaders.map((other) => markLead(other, Math.max(startUs, other.win.at), tone));
  if (rivals.length > 0)
    return join([
      served,
      {
        text: `But ${listNodes(rivals)} led term ${term} too. Only a higher term makes a leader step down.`,
        marks: markOthers(rivals),
      },
    ]);
  const [other] = others;
  const meanwhile = other && {
    text: `${other.node} believed that it led term ${other.term}: leaders of different terms are allowed.`,
    marks: markOthers([other]),
  };
  return join([served, ...(meanwhile ? [meanwhile] : [])]);
}

/** Says how a leadership ended. */
function describeEnd({ node, term, end }: Leadership): Part {
  const { entry, news, origin } = end as NonNullable<Leadership['end']>;
  if (!origin)
    return {
      text: `The leader ${node} crashed.`,
      marks: [mark(entry, 'crashes', 'fault')],
    };
  const missed = origin.missed.filter(
    (heartbeat) => heartbeat.sent.from === node && getTerm(heartbeat) === term,
  );
  const areAll = (fate: string) =>
    missed.length > 0 && missed.every((heartbeat) => getFate(heartbeat, origin.timeout) === fate);
  const isLost = areAll('lost');
  let cause = '';
  if (isLost) cause = ` after ${formatCount(missed.length, 'lost heartbeat')}`;
  else if (areAll('cut')) cause = ` while its link to ${node} was cut`;
  const earlier = origin.term > term + 1 ? `, already in term ${origin.term - 1},` : '';
  const isRecent = entry.at - origin.timeout.at <= RECENT_US;
  return {
    text: `${origin.node}${earlier} timed out${cause} and started term ${origin.term}, so ${node} stepped down.`,
    messages: [...(isLost && isRecent ? missed : []), news],
    marks: [...(isRecent ? [markTimeout(origin)] : []), mark(entry, 'steps down', 'waiting')],
  };
}

function listLeaderFailure({ attempts, invoked, servers }: Arrival, attempt: Attempt, end: Entry): Part[] {
  const { leadership, request, heartbeats, confirmations } = attempt;
  const needed = countNeeded(servers.length);
  const { node, term } = leadership;
  const rivals = attempts.map((other) => other.leadership).filter((other) => other.term === term);
  const hasRivals = rivals.length > 1;
  const lead: Part = {
    text: `${listNodes(rivals)} ${hasRivals ? 'each ' : ''}led term ${term}, but needed ${needed > 1 ? `${needed} more servers` : 'a second server'} to confirm that.`,
    messages: [request],
    marks: [
      ...rivals.map((rival) => markLead(rival, invoked.at, hasRivals ? 'failed' : 'stored')),
      mark(end, 'gives up', 'waiting'),
    ],
  };
  if (leadership.end && leadership.end.entry.id < end.id) return [lead, describeEnd(leadership)];
  const supporters = confirmations.slice(0, needed - 1).map(({ sent }) => sent.from);
  const text = `${node} sent heartbeats${describeSupport(heartbeats, supporters, 'confirmed', end)}.`;
  return [
    lead,
    { text, messages: [...heartbeats.flatMap(withReply), ...confirmations.slice(0, needed - 1)] },
  ];
}

const listYesVoters = ({ requests }: Candidacy, until: Entry): string[] =>
  requests.flatMap((one) => (getFate(one, until) === 'delivered' && isYes(one.reply) ? one.sent.to : []));

/** Whether a candidate lacks a majority, even if every request that is under way brings a vote. */
function hasLost(candidacy: Candidacy, needed: number, until: Entry): boolean {
  const open = candidacy.requests.filter((request) => getFate(request, until) === 'under way');
  return listYesVoters(candidacy, until).length + open.length < needed;
}

function listElectionFailure(candidacy: Candidacy, needed: number, end: Entry): Part[] {
  const { node, term, requests, granted, timeout } = candidacy;
  const supporters = granted.flatMap(({ sent, reply }) =>
    getFate(reply, end) === 'delivered' ? sent.to : [],
  );
  const asked: Part = {
    text: `${node} asked for votes in term ${term}${describeSupport(requests, supporters, 'voted for it', end)}.`,
    messages: requests
      .filter(({ end }) => end?.type !== 'dropped' || end.reason !== 'receiver down')
      .flatMap(withReply),
    marks: [markTimeout(candidacy)],
  };
  const rivals = requests.flatMap(({ sent, reply, subject: { vote } }) =>
    vote?.candidacy.node === sent.to && getFate(reply, end) === 'delivered' ? vote.candidacy : [],
  );
  const all = [candidacy, ...rivals];
  // Unless they have used up a majority of the votes, another server can still win this term.
  const voters = new Set(all.flatMap((one) => [one.node, ...listYesVoters(one, end)]));
  const isSplit = rivals.length > 0 && voters.size > needed && all.every((one) => hasLost(one, needed, end));
  if (!isSplit) return [asked];
  const isTie = rivals.every((rival) => rival.timeout.at === timeout.at);
  const how = isTie ? 'timed out at the same moment' : 'each started that term';
  const split: Part = {
    text: `${listNodes(all)} ${how}: a split vote, so they must try again in a later term.`,
    messages: rivals.flatMap((rival) =>
      rival.requests.filter(({ sent }) => sent.to === node).flatMap(withReply),
    ),
    marks: rivals.map(markTimeout),
  };
  return [asked, split];
}

function listElectionParts({ servers, lateWinner, invoked }: Arrival, end: Entry): Part[] {
  if (lateWinner) {
    const { node, term, win, granted } = lateWinner;
    return [
      {
        text: `${node} won term ${term} only ${formatDuration(win.at - invoked.at)} after her request, and she doesn’t retry.`,
        messages: granted.flatMap(withReply),
        marks: [...(granted.length > 0 ? [markTimeout(lateWinner)] : []), markLead(lateWinner, win.at)],
      },
    ];
  }
  if (servers.every(({ isUp }) => !isUp))
    return [{ text: `All ${servers.length === 3 ? 'three' : servers.length} servers were down.` }];
  // A candidate that reaches another server says more than one that is cut off.
  const candidacy = greatest(
    servers.flatMap((server) => server.candidacy ?? []),
    ({ requests }) => requests.filter(({ reply }) => getFate(reply, end) === 'delivered').length,
  );
  if (candidacy) return listElectionFailure(candidacy, countNeeded(servers.length), end);
  const waiting = servers.filter(({ isUp }) => isUp).map(({ node }) => node);
  return [
    {
      text: `${formatList(waiting)} ${waiting.length > 1 ? 'were' : 'was'} still waiting for an election timeout.`,
      marks: waiting.map((node) => mark({ node, at: invoked.at }, 'follower', 'plain')),
    },
  ];
}

function listFailureParts(arrival: Arrival, attempt: Attempt | undefined, end: Entry): Part[] {
  if (attempt) return listLeaderFailure(arrival, attempt, end);
  const { invoked, lastEnded, servers } = arrival;
  const election = listElectionParts(arrival, end);
  const isRecent = invoked.at - (lastEnded?.end?.entry.at ?? -Infinity) <= RECENT_US;
  const down = servers.filter(({ isUp }) => !isUp);
  const cause = lastEnded && isRecent ? [describeEnd(lastEnded)] : [];
  const start: Part = {
    text: 'No server led when Alice asked.',
    marks: [
      mark(invoked, 'asks', 'plain'),
      ...(cause.length > 0 ? [] : down.map(({ node }) => mark({ node, at: invoked.at }, 'down', 'fault'))),
    ],
  };
  return [start, ...cause, ...election].slice(0, 3);
}

/** @param attempt That of the leader with the highest term, if the request met a leader. */
export const explainFailure = (arrival: Arrival, attempt: Attempt | undefined, end: Entry): Explanation =>
  join(listFailureParts(arrival, attempt, end));
