/** Three servers, each with the end of its log, and what Alice and Bob have heard last. */

import type { Mark, Point, SceneRun } from '#/engine/contracts';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { NodeView } from '#/engine/sim';
import { drawRole, drawVote } from '../scenes/server-marks';
import type { ServerState } from '../state';
import type { OrderFacts } from './order-judge';
import { getLast, type OrderDisk, type OrderLog, type OrderMessages } from './order-roles';

const size = 14;
const BODY = { shape: 'circle', size: [58, 58] } as const;
const CELL_WIDTH = 46;
/** The centre of each log's first cell. */
const LOG_POINTS: Readonly<Record<string, Point>> = { S1: [280, 30], S2: [26, 194], S3: [278, 194] };

const formatEntry = ({ isNoOp, order }: OrderLog['entries'][number]) => (isNoOp ? 'no-op' : `#${order}`);

/** Names the last entry of a leader's message, unless that is committed. */
export function nameCopy(log: OrderLog): string | undefined {
  return getLast(log).index > log.commitIndex ? formatEntry(getLast(log)) : undefined;
}

function drawServer({ lastWonTerm }: OrderFacts, run: SceneRun, server: NodeView): Mark[] {
  const node = server.id;
  const state = getNodeState<ServerState>(server);
  const { log, 'term and vote': vote } = getNodeDisk<OrderDisk>(server);
  const term = vote?.currentTerm ?? 0;
  const tone = term < lastWonTerm ? 'plain' : 'stored';
  const ink = state?.role === 'leader' ? ({ tone, isInverse: true } as const) : {};
  const [x = 0, y = 0] = LOG_POINTS[node] ?? [];
  const cells = (log?.entries ?? [])
    .filter(({ index }) => index > 0)
    .slice(-3)
    .map((entry, place): Mark => {
      const isCommitted = entry.index <= (log?.commitIndex ?? 0);
      const text = formatEntry(entry);
      return {
        type: 'token',
        at: [x + place * (CELL_WIDTH + 2), y],
        text,
        size,
        width: CELL_WIDTH,
        height: 22,
        tone: 'stored',
        look: isCommitted ? 'solid' : 'outline',
        alt: `${node} has ${text}${isCommitted ? ', committed' : ''}`,
      };
    });
  return [
    ...drawRole(run, server, state, { dy: -33, size: 26 }, tone),
    { type: 'text', node, at: run.at(node, 0, -10), text: node, size: 16, ...ink },
    { type: 'text', node, at: run.at(node, 0, 8), text: `term ${term}`, size, ...ink },
    ...cells,
  ];
}

function drawClient({ answers }: OrderFacts, { at, getName }: SceneRun, node: string): Mark[] {
  const answer = answers[node];
  const name = getName(node);
  const verb = node === 'bob' ? 'sees' : 'saved';
  const tone = answer?.isStale ? 'failed' : 'ok';
  const line = { type: 'text', node, size, align: 'start' } as const;
  return [
    {
      type: 'person',
      node,
      at: at(node),
      name,
      mood: answer && !answer.isStale ? 'calm' : 'annoyed',
      size: 36,
    },
    { ...line, at: at(node, 21, -8), text: name },
    answer
      ? {
          ...line,
          at: at(node, 21, 9),
          text: `${verb} ${answer.order > 0 ? `#${answer.order}` : 'none'}`,
          tone,
        }
      : { ...line, at: at(node, 21, 9), text: 'no answer', tone: 'waiting' },
  ];
}

export const ordersScene: RunningSystem<OrderFacts>['scene'] = {
  size: [400, 208],
  place: () => ({
    S1: { at: [210, 46], ...BODY },
    S2: { at: [100, 144], ...BODY },
    S3: { at: [320, 144], ...BODY },
    alice: { at: [20, 22], shape: 'none', size: [36, 36] },
    bob: { at: [20, 66], shape: 'none', size: [36, 36] },
  }),
  isQuietLink: (a, b) => !a.startsWith('S') || !b.startsWith('S'),
  draw: (facts, run) => [
    ...getRoleNodes(run.view, 'server').flatMap((server) => drawServer(facts, run, server)),
    ...['alice', 'bob'].flatMap((node) => drawClient(facts, run, node)),
  ],
  drawMessage(message) {
    const { kind, body } = asMessage<OrderMessages>(message);
    if (kind === 'RequestVote') return { text: 'vote?', tone: 'waiting', size };
    if (kind === 'Vote') return drawVote(body.voteGranted, size);
    if (kind === 'Appended') return { tone: body.round > 0 ? 'ok' : 'plain', size: 8 };
    if (kind !== 'AppendEntries') return null;
    const text = nameCopy(body.log);
    return text
      ? { text, tone: 'stored', look: 'solid', size }
      : { glyph: 'heart', tone: 'stored', size: 20 };
  },
};
