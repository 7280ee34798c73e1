/** The scene of the order IDs: named orders land in the rows of a table, and knock out any order with the same ID. */

import type { Mark, Scene, SceneEvent, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { NodeView } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { drawClock, placeCircle } from '../time/scenes/marks';
import { getRows } from './database';
import { formatId } from './generators';
import type { TillState } from './till';
import type { IdDisk, IdMessages, OrderRequest, Write } from './types';

const VISIBLE_ROWS = 4;
const DIAL_PERIOD_US = 1_000_000;
const DIAL_SIZE = 46;
const ROW_STYLE = { height: 26, size: 15 };

const getWrites = ({ view }: SceneRun) => getNodeDisk<IdDisk>(getRoleNodes(view, 'database')[0]).writes ?? [];

function drawTill(run: SceneRun, { id: node }: NodeView): Mark[] {
  const orders = run.history.requests.filter((request) => request.node === node);
  const [confirmed, failed] = ['ok', 'failed'].map(
    (wanted) => orders.filter(({ outcome }) => outcome === wanted).length,
  );
  const line = { type: 'text', node, size: 15 } as const;
  return [
    ...drawClock(run, node, DIAL_SIZE, DIAL_PERIOD_US),
    { ...line, at: run.at(node, 0, 35), text: `${confirmed} confirmed`, tone: 'ok' },
    { ...line, at: run.at(node, 0, 53), text: failed ? `${failed} failed` : '', tone: 'failed' },
  ];
}

const findLastCollision = (writes: readonly Write[]) => writes.findLast(({ replaced }) => replaced !== null);

/**
 * Returns the row of the last collision, and those that were written last. A row that is overwritten while in sight
 * stays in its place.
 */
function listVisibleRows(writes: readonly Write[]) {
  const ids = writes.concat(findLastCollision(writes) ?? []).map(({ id }) => id);
  const latest = [...new Set(ids.reverse())].slice(0, VISIBLE_ROWS);
  return [...getRows(writes)].filter(([id]) => latest.includes(id));
}

/** The table scrolls without gliding, because a row that passes over a new one would seem to overwrite it. */
const getOrderKey = (customer: string, row: number) => `${customer} ${row}`;

function drawTable(run: SceneRun): Mark[] {
  const { at, mark, history } = run;
  const node = 'database';
  const writes = getWrites(run);
  const rows = getRows(writes);
  const stored = new Set(writes.map(({ customer }) => customer));
  const erased = history.requests.filter(({ id }) => !stored.has(String(id)));
  const heading = { type: 'text', node, size: 14, isLight: true, alt: '' } as const;
  return [
    { type: 'text', node, at: at(node, 0, -91), text: 'Database', size: 15 },
    { ...heading, at: at(node, -2, -65), text: 'ID', align: 'end' },
    { ...heading, at: at(node, 40, -65), text: 'order' },
    ...listVisibleRows(writes).flatMap(([id, customer], row): Mark[] => {
      const y = -40 + row * 29;
      const { size } = ROW_STYLE;
      return [
        {
          type: 'text',
          node,
          at: at(node, -2, y),
          text: formatId(id),
          size,
          align: 'end',
          alt: '',
        },
        {
          type: 'token',
          node,
          key: getOrderKey(customer, row),
          at: at(node, 40, y),
          text: customer,
          ...ROW_STYLE,
          width: 64,
          tone: 'stored',
          look: id === findLastCollision(writes)?.id ? 'solid' : 'tint',
          alt: `row ${formatId(id)}: ${customer}`,
        },
      ];
    }),
    {
      type: 'text',
      node,
      at: at(node, 0, 79),
      size: 17,
      text: formatCount(rows.size, 'row'),
      tone: mark(erased, 'stored'),
    },
  ];
}

/** Counts the orders that have lost their row, which no node knows. The last one glides out of the table. */
function drawOverwritten({ at, mark, history }: SceneRun): Mark[] {
  const writes = getEffects<Write>(history, 'writes');
  const overwrites = writes.filter(({ value }) => value.replaced !== null);
  const last = overwrites.at(-1);
  if (!last) return [];
  const { id, replaced } = last.value;
  const earlier = writes.filter(({ event }) => event < last.event).map(({ value }) => value);
  const row = listVisibleRows(earlier).findIndex(([rowId]) => rowId === id);
  const tone = mark(overwrites, 'waiting');
  return [
    {
      type: 'text',
      at: at('database', -72, 126),
      align: 'end',
      text: `${overwrites.length} overwritten`,
      size: 15,
      tone,
    },
    {
      type: 'token',
      key: getOrderKey(String(replaced), row),
      at: at('database', 6, 126),
      tone,
      text: `${replaced} ${formatId(id)}`,
      look: 'solid',
      ...ROW_STYLE,
    },
  ];
}

const getClockMs = ({ now }: SceneRun, till: NodeView) => Math.floor((now + till.offsetUs) / 1000);

/** A line of text that stands beside a till. */
type Note = { readonly node: string; readonly text: string };

/** Names the last two orders that agree in a field, with their IDs. */
function describeLastPair({ history }: SceneRun, field: keyof OrderRequest): Note[] | undefined {
  const seen = new Map<unknown, Note>();
  let pair: Note[] | undefined;
  for (const request of history.requests) {
    const order = request.value as OrderRequest;
    if (order.id === null) continue;
    const earlier = seen.get(order[field]);
    const note = { node: request.node, text: `${request.id}: ${formatId(order.id)}` };
    if (earlier) pair = [earlier, note];
    seen.set(order[field], note);
  }
  return pair;
}

/** Returns undefined unless the till's clock is before its last Snowflake ID. */
function describeEarlyClock(run: SceneRun, till: NodeView): Note[] | undefined {
  const lastMs = getNodeState<TillState>(till)?.snowflake.lastMs ?? -Infinity;
  const clockMs = getClockMs(run, till);
  if (clockMs >= lastMs) return undefined;
  return [`${till.id}’s clock: ${clockMs}`, `last ID at ${lastMs}`].map((text) => ({ node: till.id, text }));
}

/** Picks out what the traffic would bury: a clock that went back, or two orders with one ID or one millisecond. */
function drawCause(run: SceneRun): Mark[] {
  const trouble =
    getRoleNodes(run.view, 'till')
      .map((till) => describeEarlyClock(run, till))
      .find(Boolean) ?? describeLastPair(run, 'id');
  const notes = trouble ?? (run.params.scheme === 'snowflake' ? describeLastPair(run, 'clockMs') : undefined);
  return (notes ?? []).map(({ node, text }, i, [first]) => ({
    type: 'token',
    at: [158, (node === 'A' ? 12 : 189) + (node === first?.node ? 23 * i : 0)],
    text,
    size: 15,
    width: 112,
    height: 21,
    look: 'tint',
    tone: trouble ? 'waiting' : 'ok',
  }));
}

function describeEvent({ trigger, entries, after }: SceneEvent): string | null {
  if (trigger.type === 'restarted') return 'It restarts, and has forgotten its last ID.';
  if (trigger.type === 'timer fired') {
    const sent = entries.find((entry) => entry.type === 'sent');
    if (!sent) return `Checkout ${trigger.node} refuses: its clock went back.`;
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
  size: [380, 246],
  maxBend: 8,
  place: () => ({
    A: placeCircle([52, 56], DIAL_SIZE),
    B: placeCircle([52, 182], DIAL_SIZE),
    database: { at: [298, 105], shape: 'database', size: [160, 206] },
  }),

  draw: (run) => [
    ...getRoleNodes(run.view, 'till').flatMap((till) => drawTill(run, till)),
    ...drawTable(run),
    ...drawOverwritten(run),
    ...drawCause(run),
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<IdMessages>(message);
    // With the customer's name, orders that leave together would cover each other.
    if (kind === 'order') return { text: formatId(body.id), tone: 'stored', size: 16, height: 25 };
    // Confirmations would cover the orders, so the checkouts only count them.
    return kind === 'rejected' ? { text: 'ID in use', tone: 'failed' } : null;
  },

  describeEvent,
};

/** Draws what decides a till's next Snowflake ID, and who will order next. */
function drawGenerator(run: SceneRun, till: NodeView): Mark[] {
  const state = getNodeState<TillState>(till);
  if (!state) return [];
  const { lastMs, sequence } = state.snowflake;
  const customers = state.upcoming.map(({ customer }) => customer).join(', ');
  const lines = [
    `Clock: ${getClockMs(run, till)} ms`,
    `Last ID: ${lastMs === null ? 'none in memory' : `${lastMs}-1-${sequence}`}`,
    `Next: ${customers || 'nobody'}`,
  ];
  return lines.map((text, row) => ({
    type: 'text',
    node: till.id,
    at: [8, 162 + 21 * row],
    align: 'start',
    text,
  }));
}

/** For puzzles with one till and a few orders, which have room for the customers' names and the till's memory. */
export const namedOrdersScene: Scene = {
  ...ordersScene,
  draw: (run) => [
    ...getRoleNodes(run.view, 'till').flatMap((till) => [
      ...drawTill(run, till),
      ...drawGenerator(run, till),
    ]),
    ...drawTable(run),
    ...drawOverwritten(run),
  ],
  drawMessage(message, run) {
    const token = ordersScene.drawMessage(message, run);
    const { kind, body } = asMessage<IdMessages>(message);
    return kind === 'order' ? { ...token, text: `${body.customer} ${formatId(body.id)}`, size: 14 } : token;
  },
};
