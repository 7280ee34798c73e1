/** A bank account on Raft, for puzzles: who voted for whom, which payouts have two copies, and who holds cash. */

import type { Mark, Mood, Point, Scene, SceneRun, SceneTone, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView, RequestRecord } from '#/engine/sim';
import { formatOrdinal } from '#/engine/text';
import { getLog } from '../cluster-state';
import { getTermAndVote, TERM_AND_VOTE } from '../disk';
import { getLeaders } from '../safety';
import { OPENING_BALANCE, PAYOUT } from '../scenarios/puzzles/account';
import type { ServerState } from '../state';
import type { RaftDisk, RaftMessages, TermAndVote } from '../types';
import { describeAccountEvent, findPayee, formatBalance } from './describe-account-event';
import { drawCornerServer, drawServerMessage, SERVER_BODY } from './triangle';

type LinePlace = Pick<Extract<Mark, { type: 'text' }>, 'at' | 'align'>;

interface Line {
  readonly text: string;
  readonly tone?: SceneTone;
  readonly isLight?: boolean;
}

/** Returns the requests that have brought cash, in the order of payment. */
const getPayouts = ({ history }: SceneRun) =>
  history.requests
    .filter(({ observation }) => observation?.value === true)
    .toSorted((a, b) => Number(a.endedAt) - Number(b.endedAt));

/** Returns a server's votes in a term, oldest first. Only a lost disk allows more than one. */
const listVotes = ({ history }: SceneRun, server: string, term: number) =>
  getEffects<TermAndVote>(history, TERM_AND_VOTE)
    .filter(({ node, value }) => node === server && value.currentTerm === term && value.votedFor !== '')
    .map(({ value }) => value.votedFor);

/** Returns red if the result blames an election, as when a term has two leaders. */
const markElections = (run: SceneRun, otherwise: SceneTone) => run.mark(getLeaders(run.history), otherwise);

function listLeaderLines(run: SceneRun, server: NodeView, state: ServerState): Line[] {
  const isReplaced = getLeaders(run.history).some(({ value }) => value.term > state.currentTerm);
  const voters = [server.id, ...state.votes.filter((voter) => voter !== server.id)];
  const title: Line = isReplaced
    ? { text: 'Old leader', tone: 'waiting' }
    : { text: `Leader of term ${state.currentTerm}`, tone: markElections(run, 'stored') };
  const log = getLog(server);
  const pendingPayee = findPayee(log.slice(state.commitIndex), run);
  if (pendingPayee)
    return [
      title,
      { text: `${pendingPayee}’s payout:`, isLight: true },
      { text: '1 copy, needs 2', tone: 'waiting' },
    ];
  const hasPaid = log.find(({ f }) => f === 'cas')?.term === state.currentTerm;
  return [
    title,
    { text: `votes: ${voters.join(' + ')}`, isLight: true },
    hasPaid
      ? { text: `had $${OPENING_BALANCE}, paid $${PAYOUT}`, tone: markElections(run, 'ok') }
      : { text: `its copy says ${formatBalance(state.machine.value)}` },
  ];
}

function listDiskLines(run: SceneRun, server: NodeView): Line[] {
  const { currentTerm, votedFor } = getTermAndVote(getNodeDisk<RaftDisk>(server));
  const vote = votedFor ? `voted ${votedFor}` : 'no vote';
  const payee = findPayee(getLog(server), run);
  const payout: Line[] = payee ? [{ text: `has ${payee}’s payout`, tone: 'stored' }] : [];
  if (!run.history.outages.some(({ node, isDiskLost }) => node === server.id && isDiskLost))
    return [{ text: `disk: ${vote}`, isLight: !votedFor }, ...payout];
  // An empty disk says term 0, in which no server votes.
  const lostVote = listVotes(run, server.id, Math.max(currentTerm, 1)).find((other) => other !== votedFor);
  return [
    { text: lostVote ? `lost disk: voted ${lostVote}` : 'lost disk: no vote', isLight: true },
    { text: `new disk: ${vote}`, tone: markElections(run, 'waiting') },
    ...payout,
  ];
}

/** Places a line of text beside a server, clear of its links. */
function placeLine({ at }: SceneRun, node: string, line: number, lineCount: number): LinePlace {
  if (node === 'S1') return { at: at(node, 0, 17 * (line - lineCount) - 35) };
  const dy = 53 + 17 * line;
  return node === 'S2' ? { at: at(node, -42, dy), align: 'start' } : { at: at(node, 42, dy), align: 'end' };
}

/** Draws the vote that elected a leader, while its voter is still in that term and no message needs the link. */
function drawWinningVote(run: SceneRun, leader: string, { votes, currentTerm }: ServerState): Mark[] {
  const voter = run.view.nodes.find(({ id }) => id !== leader && votes.includes(id));
  if (!voter || getTermAndVote(getNodeDisk<RaftDisk>(voter)).currentTerm > currentTerm) return [];
  const ends: readonly string[] = [voter.id, leader];
  if (run.view.messages.some(({ from, to }) => ends.includes(from) && ends.includes(to))) return [];
  const [[x, y], [toX, toY]] = [run.at(voter.id), run.at(leader)];
  const getPoint = (share: number): Point => [x + share * (toX - x), y + share * (toY - y)];
  const given = listVotes(run, voter.id, currentTerm);
  const tone = given.indexOf(leader) > 0 ? markElections(run, 'waiting') : 'stored';
  const text = given.length > 1 ? `${formatOrdinal(given.indexOf(leader) + 1)} vote` : 'voted';
  const [middleX, middleY] = getPoint(0.46);
  const isLeft = toX < x;
  return [
    { type: 'arrow', at: getPoint(0.21), to: getPoint(0.77), tone },
    {
      type: 'text',
      at: [middleX + (isLeft ? -10 : 10), middleY - 12],
      align: isLeft ? 'end' : 'start',
      text,
      alt: `${voter.id} voted for ${leader}`,
      size: 15,
      tone,
    },
  ];
}

function drawServer(run: SceneRun, server: NodeView): Mark[] {
  const node = server.id;
  const state = getNodeState<ServerState>(server);
  const isLeader = state?.role === 'leader';
  const lines = isLeader ? listLeaderLines(run, server, state) : listDiskLines(run, server);
  return [
    ...(isLeader ? drawWinningVote(run, node, state) : []),
    ...drawCornerServer(run, server),
    ...lines.map(
      (line, i): Mark => ({
        type: 'text',
        node,
        size: 15,
        ...line,
        ...placeLine(run, node, i, lines.length),
      }),
    ),
  ];
}

/** Whether a client's last event is a “not the leader” that it couldn't follow up. */
function isRefused(run: SceneRun, client: string): boolean {
  const last = run
    .getRecentEntries(run.now + 1)
    .findLast(({ type, node }) => node === client && (type === 'sent' || type === 'delivered'));
  return last?.type === 'delivered' && last.kind === 'redirect';
}

function getClientLook(run: SceneRun, request: RequestRecord | undefined): readonly [Mood, Token] {
  const note = { width: 56, height: 28, size: 17 };
  const noCash = { ...note, text: '$0', look: 'ghost' } as const;
  if (!request) return ['calm', noCash];
  if (request.outcome !== 'ok')
    return isRefused(run, request.node)
      ? ['annoyed', { text: 'refused', tone: 'failed' }]
      : ['waiting', noCash];
  const answer = request.observation?.value ?? null;
  if (request.f === 'read')
    return ['calm', { text: `saw ${formatBalance(answer)}`, tone: run.mark(request, 'stored') }];
  if (!answer) return ['calm', { text: 'declined' }];
  // The first payout was right, so only a later one is red.
  const tone = getPayouts(run)[0] === request ? 'ok' : markElections(run, 'ok');
  return ['pleased', { ...note, text: `$${PAYOUT}`, look: 'banknote', tone }];
}

/** Draws a client, and beside it a token for what it has received. */
function drawCornerPerson(run: SceneRun, node: string, mood: Mood, token: Token): Mark[] {
  const { at } = run;
  const name = run.getName(node);
  return [
    { type: 'text', node, at: at(node, 0, -35), text: name, size: 15 },
    { type: 'person', node, at: at(node), name, mood, size: 52 },
    { type: 'token', node, at: at(node, node === 'alice' ? 66 : -66, -22), size: 15, ...token },
  ];
}

/** Expects the nodes of `accountScenario`, and one call per client. */
export const accountScene: Scene = {
  size: [416, 304],
  place: () => ({
    S1: { at: [208, 94], ...SERVER_BODY },
    S2: { at: [46, 208], ...SERVER_BODY },
    S3: { at: [370, 208], ...SERVER_BODY },
    alice: { at: [30, 44], shape: 'none', size: [48, 48] },
    bob: { at: [386, 44], shape: 'none', size: [48, 48] },
  }),
  isQuietLink: (...ends) => ends.includes('alice') || ends.includes('bob'),

  draw: (run) => [
    ...getRoleNodes(run.view, 'server').flatMap((server) => drawServer(run, server)),
    ...getRoleNodes(run.view, 'client').flatMap(({ id }) => {
      const request = run.history.requests.findLast(({ node }) => node === id);
      return drawCornerPerson(run, id, ...getClientLook(run, request));
    }),
  ],

  drawMessage(message, run) {
    const { kind, body } = asMessage<RaftMessages>(message);
    if (kind === 'request') return { text: body.f === 'read' ? 'balance?' : `$${PAYOUT}?` };
    if (kind === 'redirect') return { text: body.leader ? `ask ${body.leader}` : 'not the leader', size: 14 };
    if (kind === 'answer') {
      if (body.value === true) return { glyph: 'banknote', size: 32 };
      return { text: body.value === false ? 'no' : formatBalance(body.value) };
    }
    const payee = kind === 'AppendEntries' && findPayee(body.entries, run);
    return kind === 'AppendEntries' && payee
      ? { text: `pay ${payee}, term ${body.term}`, tone: 'stored', look: 'solid', size: 15 }
      : drawServerMessage(message);
  },

  describeEvent: describeAccountEvent,
};
