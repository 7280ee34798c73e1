/** The layout of the puzzles: three servers far apart, so that several messages can wait on each link. */

import type { Mark, Point, SceneRun } from '#/engine/contracts/scene';
import { getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { getTermAndVote } from '../disk';
import type { ServerState } from '../state';
import type { RaftDisk } from '../types';
import { drawRole, drawVotes, isCampaigning } from './server-marks';

export const TRIANGLE_SIZE: Point = [430, 370];

const body = { shape: 'circle', size: [72, 72] } as const;
export const CORNERS = {
  S1: { at: [215, 62], ...body },
  S2: { at: [52, 274], ...body },
  S3: { at: [378, 274], ...body },
} as const;

/** Draws a server with its term and a candidate's votes. */
export function drawCornerServer(run: SceneRun, server: NodeView): Mark[] {
  const { at } = run;
  const node = server.id;
  const state = getNodeState<ServerState>(server);
  const { currentTerm } = getTermAndVote(getNodeDisk<RaftDisk>(server));
  const ink = state?.role === 'leader' ? ({ tone: 'stored', isInverse: true } as const) : {};
  return [
    ...drawRole(run, server, state, { dy: -44, size: 34 }),
    {
      type: 'text',
      node,
      at: at(node, 0, -15),
      text: run.getName(node),
      size: 19,
      ...ink,
    },
    { type: 'text', node, at: at(node, 0, 5), text: `term ${currentTerm}`, size: 16, ...ink },
    ...(state && isCampaigning(state) ? [drawVotes(node, state, at(node, 0, 22), 9)] : []),
  ];
}
