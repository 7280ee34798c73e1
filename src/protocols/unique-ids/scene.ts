/** The scene of the order IDs: named orders land in the rows of a table, and knock out any order with the same ID. */

import type { Mark, Scene, SceneEvent, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { drawClock, placeCircle } from '../time/scenes/marks';
import { getRows } from './database';
import { formatId, getMachineId } from './generators';
import { DUPLICATE_ID, type IdDisk, type IdMessages, type IdParams, NO_ID, type Write } from './types';

const VISIBLE_ROWS = 4;
const DIAL_PERIOD_US = 1_000_000;

const getDialSize = (pick: SceneRun['pick']) => pick(96, 64);
const getWrites = ({ view }: SceneRun) => getNodeDisk<IdDisk>(getRoleNodes(view, 'database')[0]).writes ?? [];
const getRowStyle = ({ pick }: SceneRun) => ({ height: pick(36, 26), size: pick(18, 15) });

function drawTill(run: SceneRun, { id: node }: NodeView, index: number): Mark[] {
  const { at, pick, history, view } = run;
  const params = getRunParams<IdParams>(view);
  const orders = history.requests.filter((request) => request.node === node);
  const confirmed = orders.filter(({ outcome }) => outcome === 'ok').length;
  const [refused = 0, rejected = 0] = [NO_ID, DUPLICATE_ID].map(
    (error) => orders.filter(({ observation }) => observation?.value === error).length,
  );
  const lines: readonly (false | { text: string; tone: SceneTone })[] = [
    { text: `${confirmed} confirmed`, tone: 'ok' },
    params.scheme === 'snowflake' && { text: `machine ${getMachineId(params, index)}`, tone: 'plain' },
    refused > 0 && { text: `${refused} got no ID`, tone: 'waiting' },
    rejected > 0 && { text: `${rejected} rejected`, tone: 'waiting' },
  ];
  // The lines stand on the side that the link leaves free.
  const getPlace = (row: number) =>
    pick(at(node, -60, 22 * row - 11), at(node, index === 0 ? 38 : -38, 17 * row - 40));
  const align = pick('end', index === 0 ? 'start' : 'end') as 'start' | 'end';
  return [
    ...drawClock(run, node, getDialSize(pick), DIAL_PERIOD_US),
    ...lines
      .filter((line) => line !== false)
      .map(
        (line, row): Mark => ({ type: 'text', node, at: getPlace(row), align, size: pick(16, 14), ...line }),
      ),
  ];
}

/** Returns the rows that were written last. A row that is overwritten while in sight stays in its place. */
function listVisibleRows(writes: readonly Write[]) {
  const latest = [...new Set(writes.map(({ id }) => id).reverse())].slice(0, VISIBLE_ROWS);
  return [...getRows(writes)].filter(([id]) => latest.includes(id));
}

/** The table scrolls without gliding, because a row that passes over a new one would seem to overwrite it. */
const getOrderKey = (customer: string, row: number) => `${customer} ${row}`;

function drawTable(run: SceneRun): Mark[] {
  const { at, pick, mark, history } = run;
  const node = 'database';
  const writes = getWrites(run);
  const rows = getRows(writes);
  const stored = new Set(writes.map(({ customer }) => customer));
  const erased = history.requests.filter(({ id }) => !stored.has(String(id)));
  return [
    { type: 'text', node, at: at(node, 0, pick(-106, -71)), text: 'Database', size: pick(18, 15) },
    ...listVisibleRows(writes).flatMap(([id, customer], row): Mark[] => {
      const y = pick(-66, -44) + row * pick(44, 30);
      const { size } = getRowStyle(run);
      return [
        {
          type: 'text',
          node,
          at: at(node, pick(-6, -2), y),
          text: formatId(id),
          size,
          align: 'end',
          alt: '',
        },
        {
          type: 'token',
          node,
          key: getOrderKey(customer, row),
          at: at(node, pick(48, 40), y),
          text: customer,
          ...getRowStyle(run),
          width: pick(80, 64),
          tone: 'stored',
          look: 'tint',
          alt: `row ${formatId(id)}: ${customer}`,
        },
      ];
    }),
    {
      type: 'text',
      node,
      at: at(node, 0, pick(116, 79)),
      size: pick(22, 17),
      text: formatCount(rows.size, 'row'),
      tone: mark(erased, 'stored'),
    },
  ];
}

/** Draws the orders that have lost their row, which no node knows. Each glides out of the table. */
function drawOverwritten(run: SceneRun): Mark[] {
  const { at, pick, mark, history } = run;
  const writes = getEffects<Write>(history, 'writes');
  const overwrites = writes.filter(({ value }) => value.replaced !== null);
  if (overwrites.length === 0) return [];
  const getPlace = (y: number) => at('database', pick(196, 160), y);
  function findRowBefore(event: number, id: Write['id']): number {
    const earlier = writes.filter((write) => write.event < event).map(({ value }) => value);
    return listVisibleRows(earlier).findIndex(([rowId]) => rowId === id);
  }
  const tone = mark(overwrites, 'waiting');
  return [
    {
      type: 'text',
      at: getPlace(pick(-106, -71)),
      text: `${overwrites.length} overwritten`,
      size: pick(18, 15),
      tone,
    },
    ...overwrites.slice(-VISIBLE_ROWS).map(
      ({ event, value: { id, replaced } }, row): Mark => ({
        type: 'token',
        key: getOrderKey(String(replaced), findRowBefore(event, id)),
        at: getPlace(pick(-66, -44) + row * pick(44, 30)),
        tone,
        text: `${replaced} ${formatId(id)}`,
        look: 'solid',
        ...getRowStyle(run),
      }),
    ),
  ];
}

function describeEvent({ trigger, entries, after }: SceneEvent): string | null {
  if (trigger.type === 'restarted') return 'It restarts, and has forgotten its last ID.';
  if (trigger.type === 'timer fired') {
    const sent = entries.find((entry) => entry.type === 'sent');
    if (!sent) return `${trigger.node} refuses a customer: its clock went back.`;
    const { customer, id } = asMessage<IdMessages>(sent).body;
    return `${customer} orders, and gets the ID ${formatId(id)}.`;
  }
  const write = getNodeDisk<IdDisk>(getRoleNodes(after, 'database')[0]).writes?.at(-1);
  if (!write || !entries.some(({ type }) => type === 'persisted')) return null;
  return write.replaced === null
    ? `The database stores ${write.customer}’s order in a new row.`
    : `${write.customer}’s order has the same ID as ${write.replaced}’s, and overwrites it.`;
}

export const ordersScene: Scene = {
  place: (pick) => ({
    A: placeCircle(pick([168, 88], [44, 68]), getDialSize(pick)),
    B: placeCircle(pick([168, 306], [316, 68]), getDialSize(pick)),
    database: { at: pick([482, 190], [128, 294]), shape: 'database', size: pick([204, 296], [168, 208]) },
  }),

  draw: (run) => [
    ...getRoleNodes(run.view, 'till').flatMap((till, index) => drawTill(run, till, index)),
    ...drawTable(run),
    ...drawOverwritten(run),
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<IdMessages>(message);
    // With the customer's name, orders that leave together would cover each other.
    if (kind === 'order') return { text: formatId(body.id), tone: 'stored', size: 16, height: 25 };
    // Confirmations would cover the orders, so the checkouts only count them.
    return kind === 'rejected' ? { text: 'ID in use', tone: 'waiting' } : null;
  },

  describeEvent,
};

/** For puzzles with a few orders, which have room for their customers' names. */
export const namedOrdersScene: Scene = {
  ...ordersScene,
  drawMessage(message, run) {
    const token = ordersScene.drawMessage(message, run);
    const { kind, body } = asMessage<IdMessages>(message);
    return kind === 'order' ? { ...token, text: `${body.customer} ${formatId(body.id)}`, size: 14 } : token;
  },
};
