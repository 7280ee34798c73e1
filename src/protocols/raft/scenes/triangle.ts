/** The layout of the bank's puzzles: three servers far apart, so that several messages can wait on each link. */

import type { Mark, Point, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { getTermAndVote } from '../disk';
import { getLeaders } from '../safety';
import type { ServerState } from '../state';
import type { RaftDisk, RaftMessages } from '../types';
import { drawRole, drawVote, drawVotes, isCampaigning } from './server-marks';

const CLIENTS = ['alice', 'bob'];

/** One layout serves all screens: under a puzzle's rules, even a phone's stage is wider than it is high. */
export const TRIANGLE_SIZE: Point = [416, 304];

export const SERVER_BODY = { shape: 'circle', size: [70, 70] } as const;
const PERSON_BODY = { shape: 'none', size: [48, 48] } as const;

export const placeTriangle: Scene['place'] = () => ({
  S1: { at: [208, 94], ...SERVER_BODY },
  S2: { at: [46, 208], ...SERVER_BODY },
  S3: { at: [370, 208], ...SERVER_BODY },
  alice: { at: [30, 44], ...PERSON_BODY },
  bob: { at: [386, 44], ...PERSON_BODY },
});

export const isQuietLink = (a: string, b: string): boolean => CLIENTS.includes(a) || CLIENTS.includes(b);

/** Draws a server with its term and a candidate's votes. A leader that has been replaced keeps only its crown. */
export function drawCornerServer(run: SceneRun, server: NodeView): Mark[] {
  const { at } = run;
  const node = server.id;
  const state = getNodeState<ServerState>(server);
  const { currentTerm } = getTermAndVote(getNodeDisk<RaftDisk>(server));
  const leaders = getLeaders(run.history);
  const isLatestLeader = state?.role === 'leader' && leaders.every(({ value }) => value.term <= currentTerm);
  const tone = run.mark(
    leaders.filter((leader) => leader.node === node),
    'stored' as const,
  );
  const body: Mark = isLatestLeader
    ? { type: 'body', node, tone, isSolid: true }
    : { type: 'body', node, tone: 'waiting' };
  // A former leader that has broken a rule stays red.
  const plainInk = tone === 'wrong' ? { tone } : {};
  const ink = isLatestLeader ? { tone, isInverse: true } : plainInk;
  return [
    ...drawRole(run, server, state, { dy: -42, size: 34 }).map((mark) =>
      mark.type === 'body' ? body : mark,
    ),
    { type: 'text', node, at: at(node, 0, -14), text: run.getName(node), size: 19, ...ink },
    { type: 'text', node, at: at(node, 0, 6), text: `term ${currentTerm}`, size: 16, ...ink },
    ...(state && isCampaigning(state) ? [drawVotes(node, state, at(node, 0, 22), 9)] : []),
  ];
}

/** Draws a message between servers, without its entries. */
export function drawServerMessage(message: Parameters<Scene['drawMessage']>[0]): Token | null {
  const { kind, body } = asMessage<RaftMessages>(message);
  const size = 15;
  switch (kind) {
    case 'RequestVote':
      return { text: `vote? term ${body.term}`, tone: 'waiting', size };
    case 'Vote':
      return drawVote(body.voteGranted, 16);
    case 'AppendEntries':
      return { text: `I lead term ${body.term}`, tone: 'stored', size };
    case 'Appended':
      if (!body.success) return { text: body.conflictIndex > 0 ? 'no' : `no: it’s term ${body.term}`, size };
      return body.matchIndex > 0 ? { text: 'copied', tone: 'stored', look: 'solid', size } : null;
    default:
      return null;
  }
}
