/** An election in detail, for puzzles: the term on each message, the vote on each disk, and a leader's first write. */

import type { Mark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { getTermAndVote } from '../disk';
import type { ServerState } from '../state';
import type { RaftDisk, RaftMessages } from '../types';
import { describeElection, type ServerEvent, toServerEvent } from './describe-election';
import { electionScene } from './election-scene';
import { drawVote } from './server-marks';
import { CORNERS, drawCornerServer, TRIANGLE_SIZE } from './triangle';

const isWriteSaved = ({ commitIndex, noOpIndex }: ServerState) => commitIndex >= noOpIndex;

/** Places a line of text beside a server, clear of its links. */
function placeBeside({ at }: SceneRun, node: string, line: number) {
  if (node === 'S1') return { at: at(node, 50, 22 * line - 20), align: 'start' } as const;
  const [dx, dy] = [42, 60 + 22 * line];
  return node === 'S2'
    ? ({ at: at(node, -dx, dy), align: 'start' } as const)
    : ({ at: at(node, dx, dy), align: 'end' } as const);
}

function drawServer(run: SceneRun, server: NodeView): Mark[] {
  const node = server.id;
  const state = getNodeState<ServerState>(server);
  const { votedFor } = getTermAndVote(getNodeDisk<RaftDisk>(server));
  const lastWrite = getNodeDisk<RaftDisk>(server).log?.at(-1);
  const label = { type: 'text', node, size: 16 } as const;
  const marks: Mark[] = [
    ...drawCornerServer(run, server),
    {
      ...label,
      ...placeBeside(run, node, 0),
      text: votedFor ? `disk: voted ${votedFor}` : 'disk: no vote',
      isLight: !votedFor,
    },
  ];
  if (state?.role === 'leader' && state.noOpIndex > 0) {
    const isSaved = isWriteSaved(state);
    marks.push({
      ...label,
      ...placeBeside(run, node, 1),
      text: isSaved ? 'write saved' : 'write pending',
      tone: isSaved ? 'ok' : 'waiting',
    });
  } else if (lastWrite) {
    marks.push({
      ...label,
      ...placeBeside(run, node, 1),
      text: `has write T${lastWrite.term}`,
      tone: 'stored',
    });
  }
  return marks;
}

function describeReplication({ trigger, name, previous, state }: ServerEvent): string | null {
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<RaftMessages>(trigger);
  if (kind === 'AppendEntries')
    return body.entries.length > 0
      ? `${name} copies ${trigger.from}’s write, and restarts its timer.`
      : `${name} hears that ${trigger.from} leads, and follows it.`;
  if (state.noOpIndex === 0) return null;
  if (previous?.role !== 'leader') return `${name} no longer leads, and ignores this answer.`;
  return isWriteSaved(previous)
    ? `${name}’s write was already saved.`
    : `${name}’s write is saved: two of three servers have it.`;
}

export const voteScene: Scene = {
  size: TRIANGLE_SIZE,
  place: () => CORNERS,

  draw: (run) => [
    ...run.view.nodes.flatMap((server) => drawServer(run, server)),
    {
      type: 'text',
      at: [12, 18],
      text: 'T1 = term 1',
      size: 15,
      align: 'start',
      isLight: true,
    },
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<RaftMessages>(message);
    const size = 15;
    switch (kind) {
      case 'RequestVote':
        return { text: `vote? T${body.term}`, tone: 'waiting', size };
      case 'Vote':
        return {
          ...drawVote(body.voteGranted, size),
          text: `${body.voteGranted ? 'yes' : 'no'} T${body.term}`,
        };
      case 'AppendEntries':
        return {
          text: `${body.entries.length > 0 ? 'write' : 'I lead'} T${body.term}`,
          tone: 'stored',
          size,
        };
      case 'Appended':
        if (!body.success) return { text: `refused: T${body.term}`, size };
        return body.matchIndex > 0 ? { text: 'copied', tone: 'stored', look: 'solid', size } : null;
      default:
        return null;
    }
  },

  describeEvent(event) {
    const serverEvent = toServerEvent(event);
    return serverEvent && describeElection(serverEvent, describeReplication);
  },

  summarize: electionScene.summarize,
};
