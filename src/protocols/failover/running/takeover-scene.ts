/** The shop and three databases, each with its latest orders. */

import type { Mark, NodePlace, Point, SceneRun, SceneTone } from '#/engine/contracts';
import { asMessage, getNodeDisk, getRoleNodes } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { NodeView } from '#/engine/sim';
import { getCustomer } from '../labels';
import { FIRST_LOG, type TakeoverDisk, type TakeoverMessages } from './roles';
import type { TakeoverFacts } from './takeover-judge';

const WIDTH = 400;
const HEIGHT = 212;
const CELL_COUNT = 4;
const CELL_WIDTH = 38;

const isLeft = ({ at }: SceneRun, node: string) => at(node)[0] < WIDTH / 2;
const isTop = ({ at }: SceneRun, node: string) => at(node)[1] < HEIGHT / 2;

/** Draws a node's latest orders at the top or bottom of the stage. */
function drawOrders(run: SceneRun, node: string, orders: readonly { id: number; tone: SceneTone }[]): Mark[] {
  const x = isLeft(run, node) ? 23 : 263;
  const y = isTop(run, node) ? 13 : HEIGHT - 12;
  return orders.slice(-CELL_COUNT).map(({ id, tone }, index) => ({
    type: 'token',
    at: [x + CELL_WIDTH * index, y],
    text: getCustomer(id),
    alt: `${run.getName(node)}: ${getCustomer(id)}${tone === 'failed' ? ', lost' : ''}`,
    tone,
    look: tone === 'failed' ? 'solid' : 'tint',
    size: 14,
    width: CELL_WIDTH - 2,
    height: 22,
  }));
}

/** Writes two lines beside a node, towards the nearer side of the stage. */
function drawCaption(run: SceneRun, node: string, lines: readonly string[], tone?: SceneTone): Mark[] {
  const onLeft = isLeft(run, node);
  // A’s crash button stands between it and its caption.
  const distance = node === 'A' ? 52 : 31;
  return lines.map((text, index) => ({
    type: 'text',
    node,
    at: run.at(node, onLeft ? -distance : distance, 18 * index - 9),
    align: onLeft ? 'end' : 'start',
    size: 14,
    text,
    isLight: !tone,
    tone,
  }));
}

function drawDatabase({ primary }: TakeoverFacts, run: SceneRun, database: NodeView): Mark[] {
  const node = database.id;
  const log = getNodeDisk<TakeoverDisk>(database).log ?? FIRST_LOG;
  const isPrimary = node === primary;
  const otherRole = log.primary === node ? 'replaced' : 'replica';
  return [
    ...(isPrimary ? [{ type: 'body', node, tone: 'stored' } as const] : []),
    { type: 'text', node, at: run.at(node, 0, 4), text: node, size: 19 },
    ...drawCaption(
      run,
      node,
      [isPrimary ? 'primary' : otherRole, `has ${log.length}`],
      isPrimary ? 'stored' : undefined,
    ),
    ...drawOrders(
      run,
      node,
      log.ids.map((id) => ({ id, tone: 'stored' })),
    ),
  ];
}

function drawShop({ saved, waitingCount }: TakeoverFacts, run: SceneRun): Mark[] {
  const node = 'shop';
  return [
    { type: 'text', node, at: run.at(node), text: 'Shop' },
    ...drawCaption(run, node, ['↑ heard “saved”', `${waitingCount} waiting`]),
    ...drawOrders(
      run,
      node,
      saved.map(({ id, isLost }) => ({ id, tone: isLost ? 'failed' : 'ok' })),
    ),
  ];
}

const placeDatabase = (at: Point): NodePlace => ({ at, shape: 'database', size: [48, 38] });

export const takeoverScene: RunningSystem<TakeoverFacts>['scene'] = {
  size: [WIDTH, HEIGHT],
  // In a rectangle, the buttons of the two diagonals would cover each other.
  place: () => ({
    shop: { at: [140, 50], shape: 'box', size: [52, 38] },
    A: placeDatabase([268, 50]),
    B: placeDatabase([308, 152]),
    C: placeDatabase([88, 152]),
  }),
  draw: (facts, run) => [
    ...drawShop(facts, run),
    ...getRoleNodes(run.view, 'database').flatMap((database) => drawDatabase(facts, run, database)),
  ],
  drawMessage(message, { params }) {
    const { kind, body } = asMessage<TakeoverMessages>(message);
    switch (kind) {
      case 'order':
        return { text: getCustomer(body.ids.at(-1) ?? 0), size: 14 };
      case 'promote':
        return { glyph: 'crown', text: 'take over', size: 14 };
      case 'saved':
        return { text: 'saved', tone: 'ok', size: 14 };
      case 'replicate':
        return { text: 'copy', tone: 'stored', look: 'solid', size: 14 };
      case 'stored':
        return params.replicasToWaitFor === 0 ? null : { tone: 'stored' };
      case 'probe':
      case 'status':
        return { tone: 'waiting' };
    }
  },
};
