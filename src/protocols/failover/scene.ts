/** The scene of a failover: the shop and its databases, beside their receipts and logs, aligned by order number. */

import type { Mark, NodePlace, Point, Scene, SceneEvent, SceneRun, Token } from '#/engine/contracts/scene';
import {
  asMessage,
  getNodeDisk,
  getNodeState,
  getRoleNodes,
  getRunParams,
} from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { formatCount, formatList } from '#/engine/text';
import { getPrimaryNode } from './failovers';
import { getCustomer } from './labels';
import { getOrderCount, type ShopState } from './shop';
import type { FailoverDisk, FailoverMessages, FailoverParams } from './types';

/** With more orders than this, a cell has no room for its customer's name. */
const MAX_NAMED_ORDERS = 10;

const PROGRESS_KEYS = ['orders placed', 'receipts', 'membership'];

/** Returns the functions that draw into the grid. Rows 0 to 2 are the logs, and the receipts start at row 3. */
function layOutGrid(run: SceneRun) {
  const { pick } = run;
  const count = getOrderCount(getRunParams<FailoverParams>(run.view));
  const [left, width] = pick([346, 410], [20, 338]);
  const getY = (row: number) =>
    pick(76 + 52 * row + (row > 2 ? 44 - 8 * (row - 3) : 0), 254 + 27 * row + (row > 2 ? 22 : 0));
  const getX = (number: number) => left + (width * (number - 0.5)) / count;
  const drawLabel = (at: Point, text: string, style = {}): Mark => ({
    type: 'text',
    at,
    text,
    size: pick(16, 14),
    ...style,
  });
  const drawCell = (node: string, row: number, number: number, id: number, style: Token): Mark => ({
    // The cells that matter don't fade with a crashed database.
    type: 'token',
    node: style.tone === 'stored' ? node : undefined,
    at: [getX(number), getY(row)],
    size: pick(16, 14),
    ...style,
    width: width / count - pick(2, 1),
    height: pick(40, 25),
    ...(count <= MAX_NAMED_ORDERS && {
      text: getCustomer(id),
      alt: `${node} #${number}: ${getCustomer(id)}`,
    }),
  });
  return { left, count, getX, getY, drawLabel, drawCell };
}

function drawGrid(run: SceneRun): Mark[] {
  const { view, history, pick, mark } = run;
  const { left, count, getX, getY, drawLabel, drawCell } = layOutGrid(run);
  const databases = getRoleNodes(view, 'database');
  const logs = databases.map((node) => getNodeDisk<FailoverDisk>(node).log ?? []);
  const receipts = getNodeDisk<FailoverDisk>(getRoleNodes(view, 'shop')[0]).receipts ?? [];
  const harmed = history.requests.filter((order) => mark(order, false));
  const getHarm = (id: number) =>
    mark(
      harmed.find((order) => order.id === id),
      undefined,
    );
  const hasOneCopy = (id: number) => logs.filter((log) => log.some((entry) => entry.id === id)).length === 1;

  const labelCount = Math.min(count, MAX_NAMED_ORDERS);
  const step = count / labelCount;
  const numbers = Array.from({ length: labelCount }, (_, i) => Math.ceil((i + 1) * step));
  const lostCount = receipts.filter(({ id }) => getHarm(id)).length;
  const noteAt: Point = [getX(count + 0.5), getY(3) - pick(36, 24)];
  const drawLossNote = (): Mark[] => {
    if (lostCount > 0)
      return [
        drawLabel(noteAt, `${lostCount} saved, then lost`, { align: 'end', tone: mark(harmed, undefined) }),
      ];
    if (logs.flat().some(({ id }) => hasOneCopy(id)))
      return [drawLabel(noteAt, 'amber: on one disk only', { align: 'end', tone: 'waiting', alt: '' })];
    return [];
  };
  return [
    ...numbers.map((number) =>
      drawLabel(
        [getX(number) - (step > 1 ? 6 : 0), getY(0) - pick(34, 22)],
        `${step > 1 ? '' : '#'}${number}`,
        { isLight: true, alt: '' },
      ),
    ),
    ...databases.flatMap(({ id: node }, row): Mark[] => [
      drawLabel([left - 12, getY(row)], node, { node, alt: 'log:', size: pick(19, 16) }),
      {
        type: 'token',
        node,
        at: [getX((count + 1) / 2), getY(row)],
        width: getX(count + 1) - getX(1),
        height: pick(42, 26),
        look: 'tint',
      },
      ...(logs[row] ?? []).map(({ id }, i) =>
        drawCell(node, row, i + 1, id, {
          look: 'solid',
          tone: getHarm(id) ?? (hasOneCopy(id) ? 'waiting' : 'stored'),
        }),
      ),
    ]),
    drawLabel([left, noteAt[1]], 'Receipts', { node: 'shop', align: 'start' }),
    ...receipts.flatMap(({ id, number }, i) => {
      const isReused = receipts.slice(0, i).some((other) => other.number === number);
      const isCovered = receipts.slice(i + 1).some((other) => other.number === number);
      const harm = getHarm(id);
      const style = { tone: harm ?? 'ok', look: harm ? 'solid' : 'tint' } as const;
      return isReused && isCovered ? [] : drawCell('shop', isReused ? 4 : 3, number, id, style);
    }),
    ...drawLossNote(),
  ];
}

function drawDatabase({ at, pick, view }: SceneRun, database: NodeView): Mark[] {
  const node = database.id;
  const name: Mark = { type: 'text', node, at: at(node, 0, pick(8, 7)), text: node, size: pick(24, 20) };
  const isGone = database.status === 'crashed' && getPrimaryNode(view) !== database;
  if (isGone || !getNodeDisk<FailoverDisk>(database).membership?.isPrimary) return [name];
  const [dx, dy] = pick(
    [0, node === 'A' ? -54 : 54],
    node === 'B' ? [-10, -44] : [82, node === 'A' ? -12 : 10],
  );
  const label = { type: 'token', node, at: at(node, dx, dy), size: 14, height: 24 } as const;
  if (database.status === 'crashed') return [name, { ...label, text: 'ex-primary', tone: 'waiting' }];
  return [{ type: 'body', node, tone: 'stored' }, name, { ...label, glyph: 'crown', text: 'primary' }];
}

function drawShop({ at, pick, view, hasEnded }: SceneRun, shop: NodeView): Mark[] {
  const node = shop.id;
  const name: Mark = { type: 'text', node, at: at(node), text: 'Shop', size: pick(18, 16) };
  if (hasEnded || !getNodeState<ShopState>(shop)?.statuses) return [name];
  const text = `Is ${getPrimaryNode(view)?.id} alive?`;
  return [
    name,
    {
      type: 'token',
      node,
      at: at(node, pick(10, 16), pick(-60, -54)),
      text,
      tail: at(node),
      size: 14,
      tone: 'waiting',
    },
  ];
}

const formatOrders = (orders: readonly { readonly id: number }[]) =>
  `${formatList(orders.map(({ id }) => `${getCustomer(id)}’s`))} ${orders.length === 1 ? 'order' : 'orders'}`;

function describeShop({ trigger, entries, before }: SceneEvent): string | null {
  const statuses = getNodeState<ShopState>(getRoleNodes(before, 'shop')[0])?.statuses;
  if (trigger.type === 'delivered') {
    const { kind, body } = asMessage<FailoverMessages>(trigger);
    if (kind === 'saved') return `${trigger.from} confirms ${formatOrders(body.receipts)}.`;
    if (kind !== 'status') return null;
    return statuses
      ? `The shop hears that ${trigger.from} has ${formatCount(body.length, 'order')}, and waits a little before it chooses.`
      : 'The shop has already chosen, and ignores this answer.';
  }
  const sent = entries.find((entry) => entry.type === 'sent');
  if (!sent) return null;
  const { kind, body } = asMessage<FailoverMessages>(sent);
  if (kind === 'order') return `The shop sends ${getCustomer(body.ids[0] ?? 0)}’s order to ${sent.to}.`;
  if (kind === 'promote') return `The shop makes ${sent.to} the primary.`;
  return statuses
    ? 'The shop has too few answers, and asks again.'
    : 'The shop times out, and asks the replicas.';
}

function describeDatabase({ trigger, entries }: SceneEvent): string | null {
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<FailoverMessages>(trigger);
  if (kind !== 'replicate') return null;
  const { from, to } = trigger;
  const rejection = entries.find((entry) => entry.type === 'sent' && entry.kind === 'rejected');
  if (rejection?.type === 'sent')
    return (rejection.body as FailoverMessages['rejected']).epoch > body.epoch
      ? `${to} refuses the copy: ${from} is no longer the primary.`
      : `${to} refuses the copy: it lacks earlier orders.`;
  const write = entries.find((entry) => entry.type === 'persisted' && entry.key === 'log');
  if (write?.type !== 'persisted') return `${to} already has ${formatOrders(body.entries)}.`;
  return write.append
    ? `${to} stores ${formatOrders(body.entries)}.`
    : `${to} replaces its log with ${from}’s.`;
}

export const failoverScene: Scene = {
  place(pick) {
    const database = (at: Point): NodePlace => ({ at, shape: 'database', size: pick([62, 66], [52, 52]) });
    return {
      shop: { at: pick([40, 190], [34, 114]), shape: 'box', size: pick([68, 60], [58, 46]) },
      A: database(pick([160, 68], [180, 36])),
      B: database(pick([280, 190], [322, 114])),
      C: database(pick([160, 312], [180, 192])),
    };
  },

  draw: (run) => [
    ...run.view.nodes.flatMap((node) => (node.role === 'shop' ? drawShop : drawDatabase)(run, node)),
    ...drawGrid(run),
  ],

  drawMessage(message, { params }) {
    const { kind, body } = asMessage<FailoverMessages>(message);
    const drawOrders = (ids: readonly number[], style: Token): Token =>
      ids.length === 1 && Number(params.ordersPerSecond) > MAX_NAMED_ORDERS
        ? { tone: style.tone }
        : {
            text: ids.length === 1 ? getCustomer(ids[0] ?? 0) : formatCount(ids.length, 'order'),
            size: 14,
            ...style,
          };
    switch (kind) {
      case 'order':
        return drawOrders(body.ids, {});
      case 'saved':
        return drawOrders(
          body.receipts.map(({ id }) => id),
          { text: 'saved', tone: 'ok' },
        );
      case 'replicate':
        return drawOrders(
          body.entries.map(({ id }) => id),
          { tone: 'stored', look: 'solid' },
        );
      case 'stored':
        return params.replicasToWaitFor === 0 ? null : { tone: 'stored', text: 'stored', size: 14 };
      case 'rejected':
        return null;
      case 'probe':
        return { text: '?', tone: 'waiting', size: 14 };
      case 'status':
        return { text: `I have ${body.length}`, size: 14 };
      case 'promote':
        return { glyph: 'crown', size: 44 };
    }
  },

  describeEvent: (event) => (event.trigger.node === 'shop' ? describeShop : describeDatabase)(event),

  // After the last progress, only copies that arrive are new. The rest are probes and resends.
  omitRepetition(trace) {
    const last = trace.findLast((entry) => entry.type === 'persisted' && PROGRESS_KEYS.includes(entry.key));
    const copies = new Set(
      trace.flatMap((entry) =>
        entry.type === 'delivered' && entry.kind === 'replicate' ? [entry.cause, entry.id] : [],
      ),
    );
    return trace.filter(({ id, at, type }) => at <= (last?.at ?? 0) || type === 'command' || copies.has(id));
  },
};
