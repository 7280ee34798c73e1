/** The scene of a failover: the shop with its receipts, and each database with its log. */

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

/** With more orders than this, a cell has room only for its customer's initial. */
const MAX_FULL_NAMES = 5;
/** With more orders than this, cells and messages have no text. */
const MAX_NAMED_ORDERS = 10;
const [WIDTH, HEIGHT] = [440, 217];
const ROW_WIDTH = 180;

const PROGRESS_KEYS = ['orders placed', 'receipts', 'membership'];

const getLog = (database: NodeView) => getNodeDisk<FailoverDisk>(database).log ?? [];

const hasOneCopy = ({ view }: SceneRun, id: number) =>
  getRoleNodes(view, 'database').filter((node) => getLog(node).some((entry) => entry.id === id)).length === 1;

const getHarm = ({ history, mark }: SceneRun, id: number) =>
  mark(
    history.requests.find((order) => order.id === id),
    undefined,
  );

/** Places a label beside a node, towards the nearer side of the stage. */
function placeBeside({ at }: SceneRun, node: string, dy: number, distance = 33) {
  const isLeft = at(node)[0] < WIDTH / 2;
  return {
    at: at(node, isLeft ? -distance : distance, dy),
    align: isLeft ? 'end' : 'start',
    size: 15,
  } as const;
}

/** Draws a row of orders between a node and the top or bottom of the stage. Only an order at risk stands out. */
function drawRow(
  run: SceneRun,
  node: string,
  cells: readonly (Token & { id: number; alt: string })[],
): Mark[] {
  const count = getOrderCount(getRunParams<FailoverParams>(run.view));
  const [nodeX, nodeY] = run.at(node);
  const x = nodeX < WIDTH / 2 ? ROW_WIDTH / 2 + 4 : WIDTH - ROW_WIDTH / 2 - 4;
  const y = nodeY < HEIGHT / 2 ? 13 : HEIGHT - 13;
  const width = ROW_WIDTH / count;
  return [
    { type: 'token', node, at: [x, y], width: ROW_WIDTH, height: 25, look: 'tint' },
    ...cells.map(({ id, alt, tone }, i): Mark => {
      const at: Point = [x - ROW_WIDTH / 2 + width * (i + 0.5), y];
      const isNamed = count <= MAX_NAMED_ORDERS;
      return {
        type: 'token',
        // The cells that matter don't fade with a crashed database.
        node: tone === 'stored' ? node : undefined,
        at,
        width: width - 1,
        height: 24,
        size: 15,
        look: isNamed && (tone === 'stored' || tone === 'ok') ? 'tint' : 'solid',
        tone,
        ...(isNamed && { text: count <= MAX_FULL_NAMES ? getCustomer(id) : getCustomer(id).charAt(0), alt }),
      };
    }),
  ];
}

/** Titles A's log with what is special about it. */
function drawLogTitle(run: SceneRun): Mark {
  const label = { type: 'text', ...placeBeside(run, 'A', -10) } as const;
  const lost = run.history.requests.filter((order) => order.outcome === 'ok' && run.mark(order, false));
  if (lost.length > 0)
    return { ...label, text: `${formatCount(lost.length, 'order')} lost`, tone: run.mark(lost, undefined) };
  const log = run.view.nodes.filter(({ id }) => id === 'A').flatMap(getLog);
  const uncopied = log.filter(({ id }) => hasOneCopy(run, id));
  return uncopied.length > 0
    ? { ...label, text: `${uncopied.length} only on A`, tone: 'waiting', alt: '' }
    : { ...label, text: 'Orders on disk', isLight: true, alt: '' };
}

function drawRole(run: SceneRun, database: NodeView): Mark[] {
  const node = database.id;
  const label = { type: 'text', node, ...placeBeside(run, node, node === 'A' ? 12 : -11) } as const;
  if (!getNodeDisk<FailoverDisk>(database).membership?.isPrimary)
    return [{ ...label, text: 'replica', isLight: true }];
  if (database.status === 'crashed' || getPrimaryNode(run.view) !== database)
    return [{ ...label, text: 'old primary', isLight: true }];
  return [
    { type: 'body', node, tone: 'stored' },
    {
      type: 'glyph',
      node,
      at: placeBeside(run, node, node === 'A' ? 11 : -13, 104).at,
      glyph: 'crown',
      size: 24,
    },
    { ...label, text: 'primary' },
  ];
}

function drawDatabase(run: SceneRun, database: NodeView): Mark[] {
  const node = database.id;
  const title: Mark = {
    type: 'text',
    ...placeBeside(run, node, 10),
    text: 'Orders on disk',
    isLight: true,
    alt: '',
  };
  return [
    ...(node === 'A' ? [] : [title]),
    ...drawRole(run, database),
    { type: 'text', node, at: run.at(node, 0, 4), text: node, size: 19 },
    ...drawRow(
      run,
      node,
      getLog(database).map(({ id }, i) => ({
        id,
        alt: `${node} #${i + 1}: ${getCustomer(id)}`,
        tone: getHarm(run, id) ?? (node === 'A' && hasOneCopy(run, id) ? 'waiting' : 'stored'),
      })),
    ),
  ];
}

/** Draws the first customer whose order is lost, or else the last who has heard "saved". */
function drawCustomer(run: SceneRun, shop: NodeView): Mark[] {
  const { receipts = [] } = getNodeDisk<FailoverDisk>(shop);
  const lost = receipts.find(({ id }) => getHarm(run, id));
  const name = getCustomer((lost ?? receipts.at(-1))?.id ?? 1);
  const at = run.at(shop.id, -54, 21);
  const marks: Mark[] = [
    { type: 'person', at, name, mood: lost ? 'upset' : 'calm', size: 40 },
    { type: 'text', ...placeBeside(run, shop.id, 24, 76), text: name, alt: '' },
  ];
  if (!lost) return marks;
  return [...marks, { type: 'token', at: run.at(shop.id, -90, 62), text: 'It’s gone?!', size: 15, tail: at }];
}

function drawShop(run: SceneRun, shop: NodeView): Mark[] {
  const node = shop.id;
  const { receipts = [] } = getNodeDisk<FailoverDisk>(shop);
  const isProbing = !run.hasEnded && getNodeState<ShopState>(shop)?.statuses;
  const question = isProbing ? [`Is ${getPrimaryNode(run.view)?.id}`, 'alive?'] : [];
  return [
    { type: 'text', node, at: run.at(node), text: 'Shop' },
    ...(isProbing ? [] : drawCustomer(run, shop)),
    ...question.map(
      (text, i): Mark => ({
        type: 'text',
        node,
        ...placeBeside(run, node, 18 * i + 10, 36),
        text,
        tone: 'waiting',
      }),
    ),
    {
      type: 'text',
      node,
      ...placeBeside(run, node, -10, 36),
      text: 'Heard “saved”',
      isLight: true,
    },
    ...drawRow(
      run,
      node,
      receipts.map(({ id, number }) => ({
        id,
        alt: `receipt #${number}: ${getCustomer(id)}`,
        tone: getHarm(run, id) ?? 'ok',
      })),
    ),
  ];
}

const formatOrders = (orders: readonly { readonly id: number }[]) =>
  `${formatList(orders.map(({ id }) => `${getCustomer(id)}’s`))} ${orders.length === 1 ? 'order' : 'orders'}`;

function describeShop({ trigger, entries, before }: SceneEvent): string | null {
  const statuses = getNodeState<ShopState>(getRoleNodes(before, 'shop')[0])?.statuses;
  if (trigger.type === 'delivered') {
    const { kind, body } = asMessage<FailoverMessages>(trigger);
    if (kind === 'saved') return `Database ${trigger.from} confirms ${formatOrders(body.receipts)}.`;
    if (kind !== 'status') return null;
    return statuses
      ? `The shop hears that ${trigger.from} has ${formatCount(body.length, 'order')}, and waits a little before it chooses.`
      : 'The shop has already chosen, and ignores this answer.';
  }
  const sent = entries.find((entry) => entry.type === 'sent');
  if (!sent) return null;
  const { kind, body } = asMessage<FailoverMessages>(sent);
  if (kind === 'order') return `The shop sends ${getCustomer(body.ids[0] ?? 0)}’s order to ${sent.to}.`;
  if (kind === 'promote') return `The shop promotes ${sent.to}.`;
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
      ? `Database ${to} refuses the copy: ${from} is no longer the primary.`
      : `Database ${to} refuses the copy: it lacks earlier orders.`;
  const write = entries.find((entry) => entry.type === 'persisted' && entry.key === 'log');
  if (write?.type !== 'persisted')
    return `${formatOrders(body.entries)} ${body.entries.length === 1 ? 'is' : 'are'} already at ${to}.`;
  return write.append
    ? `Database ${to} stores ${formatOrders(body.entries)}.`
    : `Database ${to} replaces its log with ${from}’s.`;
}

export const failoverScene: Scene = {
  size: [WIDTH, HEIGHT],
  maxBend: 8,

  place() {
    const database = (at: Point): NodePlace => ({ at, shape: 'database', size: [50, 40] });
    return {
      shop: { at: [152, 48], shape: 'box', size: [56, 40] },
      A: database([288, 48]),
      B: database([288, 169]),
      C: database([152, 169]),
    };
  },

  draw: (run) => [
    ...run.view.nodes.flatMap((node) => (node.role === 'shop' ? drawShop : drawDatabase)(run, node)),
    drawLogTitle(run),
  ],

  isIdleLink: (a, b, { view }) => ![a, b].includes(getPrimaryNode(view)?.id ?? a),

  drawMessage(message, { params }) {
    const { kind, body } = asMessage<FailoverMessages>(message);
    // A batch shows no count, which could be mistaken for the number of lost orders.
    const drawOrders = (ids: readonly number[], style: Token, batchText = 'copy'): Token =>
      ids.length === 1 && Number(params.ordersPerSecond) > MAX_NAMED_ORDERS
        ? { tone: style.tone }
        : {
            text: ids.length === 1 ? getCustomer(ids[0] ?? 0) : batchText,
            size: 15,
            ...style,
          };
    switch (kind) {
      case 'order':
        return drawOrders(body.ids, {}, 'retry');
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
        return params.replicasToWaitFor === 0 ? null : { tone: 'stored', text: 'stored', size: 15 };
      case 'rejected':
        return null;
      case 'probe':
        return { text: 'status?', tone: 'waiting', size: 15 };
      case 'status':
        return { text: `I have ${body.length}`, size: 15 };
      case 'promote':
        return { glyph: 'crown', text: 'take over', size: 15 };
    }
  },

  nodeNoun: 'Database',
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
