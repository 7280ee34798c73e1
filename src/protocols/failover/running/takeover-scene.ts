/** The shop and three databases, beside a table of the latest orders and who has them. */

import type { Mark, NodePlace, Point, SceneRun } from '#/engine/contracts';
import { asMessage, getNodeDisk, getRoleNodes } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { NodeView } from '#/engine/sim';
import { FIRST_LOG, SHOWN_ORDERS, type TakeoverDisk, type TakeoverMessages } from './roles';
import type { TakeoverFacts } from './takeover-judge';

const TABLE_X = 254;
const CELL_WIDTH = 36;
const CELL = { type: 'token', size: 14, width: CELL_WIDTH - 2, height: 22 } as const;
const SHOP_ROW_Y = 48;
const DATABASE_ROW_Y = 124;
const ROW_HEIGHT = 27;

const placeCell = (column: number, y: number): Point => [TABLE_X + CELL_WIDTH * (column + 0.5), y];
const drawHeading = (text: string, rowY: number): Mark => ({
  type: 'text',
  at: [TABLE_X + 2, rowY - 25],
  align: 'start',
  size: 14,
  text,
});

function drawDatabase(
  { primary, orders }: TakeoverFacts,
  run: SceneRun,
  database: NodeView,
  row: number,
): Mark[] {
  const node = database.id;
  const { ids } = getNodeDisk<TakeoverDisk>(database).log ?? FIRST_LOG;
  const tone = node === primary ? 'stored' : undefined;
  // A crashed database may still believe that it is the primary.
  const otherRole = database.status === 'crashed' ? 'down' : 'replica';
  const y = DATABASE_ROW_Y + ROW_HEIGHT * row;
  return [
    ...(tone ? [{ type: 'body', node, tone } as const] : []),
    { type: 'text', node, at: run.at(node, 0, 4), text: node, size: 19 },
    {
      type: 'text',
      node,
      at: run.at(node, 0, row === 0 ? -33 : 34),
      text: tone ? 'primary' : otherRole,
      size: 14,
      isLight: !tone,
      tone,
    },
    { type: 'text', at: [TABLE_X - 10, y], text: node, size: 14, tone },
    ...orders.flatMap(({ id }, column): Mark[] =>
      ids.includes(id)
        ? [
            {
              ...CELL,
              at: placeCell(column, y),
              text: String(id),
              alt: `${node} has order ${id}`,
              tone: 'stored',
              look: 'tint',
            },
          ]
        : [],
    ),
  ];
}

function drawShop({ orders, waitingCount }: TakeoverFacts, run: SceneRun): Mark[] {
  const node = 'shop';
  return [
    { type: 'text', node, at: run.at(node), text: 'Shop' },
    {
      type: 'text',
      node,
      at: run.at(node, 0, -33),
      text: `${waitingCount} waiting`,
      size: 14,
      isLight: true,
    },
    ...orders.flatMap(({ id, state }, column): Mark[] =>
      state === 'waiting'
        ? []
        : [
            {
              ...CELL,
              at: placeCell(column, SHOP_ROW_Y),
              text: String(id),
              alt: `Order ${id}: ${state}`,
              tone: state === 'lost' ? 'failed' : 'ok',
              look: state === 'lost' ? 'solid' : 'tint',
            },
          ],
    ),
  ];
}

const DECIDED_TONES = { saved: 'ok', lost: 'failed', waiting: 'waiting', rejected: 'waiting' } as const;

/** Names the orders that an explanation can be about, or else the latest lost ones, if the shop's row has no cell for them. */
function drawDecided({ orders, decided, lostIds }: TakeoverFacts): Mark[] {
  const lacksCell = (id: number) => !orders.some((order) => order.id === id && order.state !== 'waiting');
  const named = decided.ids.some(lacksCell) ? decided : ({ state: 'lost', ids: lostIds } as const);
  const ids = named.ids.filter(lacksCell);
  const [first, last] = [ids[0], ids.at(-1)];
  if (first === undefined || last === undefined) return [];
  const span = first === last ? `#${first}` : `#${first}–${last}`;
  const count = last - first + 1 > ids.length ? `${ids.length} of ` : '';
  return [
    {
      type: 'text',
      at: [TABLE_X + SHOWN_ORDERS * CELL_WIDTH - 2, SHOP_ROW_Y + 24],
      align: 'end',
      size: 14,
      text: `${count}${span} ${named.state}`,
      tone: DECIDED_TONES[named.state],
    },
  ];
}

const placeDatabase = (at: Point): NodePlace => ({ at, shape: 'database', size: [48, 38] });

export const takeoverScene: RunningSystem<TakeoverFacts>['scene'] = {
  size: [400, 212],
  place: () => ({
    shop: { at: [46, 48], shape: 'box', size: [52, 38] },
    A: placeDatabase([184, 48]),
    B: placeDatabase([46, 164]),
    C: placeDatabase([184, 164]),
  }),
  draw: (facts, run) => [
    drawHeading('Shop heard “saved”', SHOP_ROW_Y),
    ...drawShop(facts, run),
    ...drawDecided(facts),
    drawHeading('Who has the order', DATABASE_ROW_Y),
    ...getRoleNodes(run.view, 'database').flatMap((database, row) => drawDatabase(facts, run, database, row)),
  ],
  drawMessage(message, { params }) {
    const { kind, body } = asMessage<TakeoverMessages>(message);
    switch (kind) {
      case 'order':
        return { text: `#${body.ids.at(-1)}`, size: 14 };
      case 'promote':
        return { glyph: 'crown', text: 'take over', size: 14 };
      case 'saved':
        return { text: 'saved', tone: 'ok', size: 14 };
      case 'replicate':
        return { tone: 'stored', look: 'solid' };
      case 'stored':
        return params.replicasToWaitFor === 0 ? null : { tone: 'stored' };
      case 'probe':
        return null;
      case 'status':
        return { tone: 'waiting' };
    }
  },
};
