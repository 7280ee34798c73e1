/** The scene of an election: three servers, each with its term inside the ring of its election timeout. */

import type { Mark, Point, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import type { Entry, NodeView } from '#/engine/sim';
import { getTermAndVote } from '../disk';
import { findLeader, getHighestTerm, isVoting, RECENT_TERMS } from '../election-state';
import { getLeaders } from '../safety';
import type { ServerState } from '../state';
import type { RaftDisk, RaftMessages } from '../types';
import { drawRole, drawVote, drawVotes, isCampaigning } from './server-marks';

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

/** Places a bubble on the outer side of its server, clear of the crown and the links. */
function placeSpeech({ at, pick }: SceneRun, node: string, hasCrown: boolean) {
  const place = (offset: Point, align: 'start' | 'end', tail: Point) =>
    ({ at: at(node, ...offset), align, tail: at(node, ...tail) }) as const;
  if (node === 'S1')
    return pick(place([86, -14], 'start', [0, -14]), place([hasCrown ? 28 : 4, -80], 'start', [30, 0]));
  const side = node === 'S2' ? -1 : 1;
  return pick(
    place([22 * side, -96], side < 0 ? 'end' : 'start', [44 * side, 0]),
    place([64 * side, 84], side < 0 ? 'start' : 'end', [0, 0]),
  );
}

function drawServer(run: SceneRun, server: NodeView, recent: readonly Entry[]): Mark[] {
  const { at, pick } = run;
  const node = server.id;
  const state = getNodeState<ServerState>(server);
  const { currentTerm } = getTermAndVote(getNodeDisk<RaftDisk>(server));
  const ink = state?.role === 'leader' ? ({ tone: 'stored', isInverse: true } as const) : {};
  const lastLine = at(node, 0, pick(31, 27));
  const speech = state && getSpeech(run, node, state, recent);
  const marks: (Mark | null)[] = [
    ...drawRole(run, server, state, pick({ dy: -76, size: 54 }, { dy: -64, size: 44 })),
    {
      type: 'text',
      node,
      at: at(node, 0, pick(-30, -25)),
      text: run.getName(node),
      size: pick(21, 18),
      ...ink,
    },
    { type: 'text', node, at: at(node), text: `term ${currentTerm}`, size: pick(26, 22), ...ink },
    state &&
      (isCampaigning(state)
        ? drawVotes(node, state, lastLine, pick(17, 14))
        : { type: 'text', node, at: lastLine, text: state.role, size: pick(16, 14), isLight: true, ...ink }),
    speech
      ? {
          type: 'token',
          node,
          text: speech,
          size: pick(16, 14),
          ...placeSpeech(run, node, state.role === 'leader'),
        }
      : null,
  ];
  return marks.filter((mark) => mark !== null);
}

export const electionScene: Scene = {
  place(pick) {
    const body = { shape: 'circle', size: pick<Point>([124, 124], [102, 102]) } as const;
    return {
      S1: { at: pick([380, 106], [180, 98]), ...body },
      S2: { at: pick([212, 300], [66, 298]), ...body },
      S3: { at: pick([548, 300], [294, 298]), ...body },
    };
  },

  draw(run) {
    const recent = run.getRecentEntries(SPEECH_US);
    return run.view.nodes.flatMap((server) => drawServer(run, server, recent));
  },

  drawMessage(message) {
    const { kind, body } = asMessage<RaftMessages>(message);
    if (kind === 'AppendEntries') return { glyph: 'heart', tone: 'stored', size: 36 };
    if (kind === 'RequestVote') return { text: 'vote?', tone: 'waiting', size: 17 };
    if (kind === 'PreVote') return { text: 'pre-vote?', tone: 'waiting' };
    if (kind === 'Vote' || kind === 'PreVoted') return drawVote(body.voteGranted, 17);
    // Of the replies to a heartbeat, only the one that deposes an old leader is shown.
    return kind === 'Appended' && !body.success && body.conflictIndex === 0
      ? { text: `no, term ${body.term}`, look: 'solid' }
      : null;
  },

  drawStrip({ view, history, getName, mark }) {
    const leaders = getLeaders(history);
    const current = findLeader(view);
    const highest = getHighestTerm(view, leaders);
    const length = Math.min(RECENT_TERMS, highest);
    const items = Array.from({ length }, (_, i): Token => {
      const term = highest - length + 1 + i;
      const winners = leaders.filter(({ value }) => value.term === term);
      if (winners.length === 0)
        return isVoting(view, term)
          ? { text: `${term}: voting`, tone: 'waiting', size: 15 }
          : { text: `${term}: no winner`, tone: 'plain', look: 'ghost', size: 15 };
      return {
        text: `${term}: ${winners.map(({ node }) => getName(node)).join(' and ')}`,
        glyph: 'crown',
        tone: mark(winners, 'stored'),
        look: current?.term === term ? 'solid' : 'tint',
        size: 15,
      };
    });
    if (items.length === 0) items.push({ text: 'none yet', tone: 'plain', look: 'ghost', size: 15 });
    return { label: 'Terms', alt: items.map(({ text }) => text).join(', '), items };
  },
};
