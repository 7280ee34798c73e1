/** The scene of an election: three servers, each with its term inside the ring of its election timeout. */

import type { Mark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeState } from '#/engine/contracts/selectors';
import type { Entry, NodeView } from '#/engine/sim';
import { getLeaders } from '../safety';
import type { ServerState } from '../state';
import type { RaftMessages } from '../types';
import { drawVote } from './server-marks';
import { drawCornerServer, SERVER_BODY } from './triangle';

/** How long a server talks about something that it has done. */
const SPEECH_US = 1_000_000;

/** Returns what a server says about its vote or its leadership, if anything. */
function getSpeech(run: SceneRun, node: string, state: ServerState, recent: readonly Entry[]): string | null {
  const { role, currentTerm, votedFor, leader } = state;
  const own = recent.filter((entry) => entry.node === node);
  const sent = own
    .slice(own.findLastIndex(({ type }) => type === 'restarted') + 1)
    .flatMap((entry) => (entry.type === 'sent' ? asMessage<RaftMessages>(entry) : []));
  if (role === 'leader')
    return getLeaders(run.history).some(({ value }) => value.term > currentTerm) ? 'I still lead' : null;
  if (role === 'pre-candidate') return 'Could I win?';
  if (role === 'follower' && sent.some(({ kind }) => kind === 'AppendEntries')) return 'I step down';
  if (leader !== '' || votedFor === '') return null;
  const hasRefused = sent.some(
    ({ kind, body }) => kind === 'Vote' && body.term === currentTerm && !body.voteGranted,
  );
  const choice = votedFor === node ? 'myself' : run.getName(votedFor);
  if (hasRefused) return `No, I voted for ${choice}`;
  return role === 'candidate' || sent.some(({ kind }) => kind === 'Vote') ? `I vote for ${choice}` : null;
}

/** Places a server's role and its speech bubble, clear of the crown and the links. */
function placeLabels({ at }: SceneRun, node: string, isLeader: boolean) {
  if (node === 'S1')
    return {
      role: { at: at(node, 48, -26), align: 'start' },
      speech: { at: at(node, -24, -47), align: 'end', tail: at(node) },
    } as const;
  const side = node === 'S2' ? -1 : 1;
  const align = side < 0 ? 'start' : 'end';
  return {
    role: { at: at(node, 0, isLeader ? -66 : -54) },
    speech: { at: at(node, 44 * side, 61), align, tail: at(node) },
  } as const;
}

function drawServer(run: SceneRun, server: NodeView, recent: readonly Entry[]): Mark[] {
  const node = server.id;
  const state = getNodeState<ServerState>(server);
  const marks = drawCornerServer(run, server);
  if (!state) return marks;
  const places = placeLabels(run, node, state.role === 'leader');
  const speech = getSpeech(run, node, state, recent);
  const role = state.role === 'pre-candidate' ? 'pre-vote' : state.role;
  marks.push({ type: 'text', node, text: role, size: 15, isLight: true, ...places.role });
  if (speech) marks.push({ type: 'token', node, text: speech, size: 14, height: 24, ...places.speech });
  return marks;
}

export const electionScene: Scene = {
  size: [380, 220],
  maxBend: 7,
  place: () => ({
    S1: { at: [190, 60], ...SERVER_BODY },
    S2: { at: [48, 146], ...SERVER_BODY },
    S3: { at: [332, 146], ...SERVER_BODY },
  }),

  draw(run) {
    const recent = run.getRecentEntries(SPEECH_US);
    return run.view.nodes.flatMap((server) => drawServer(run, server, recent));
  },

  drawMessage(message) {
    const { kind, body } = asMessage<RaftMessages>(message);
    if (kind === 'AppendEntries') return { glyph: 'heart', tone: 'stored', size: 24 };
    if (kind === 'RequestVote') return { text: 'vote?', tone: 'waiting' };
    if (kind === 'PreVote') return { text: 'pre-vote?', tone: 'waiting' };
    if (kind === 'Vote' || kind === 'PreVoted') return drawVote(body.voteGranted, 16);
    // Of the replies to a heartbeat, only the one that deposes an old leader is shown.
    return kind === 'Appended' && !body.success && body.conflictIndex === 0
      ? { text: `no, term ${body.term}`, look: 'solid' }
      : null;
  },
};
