/** The scenes of the busy shop. Payments and the warehouse have one dot per customer, in the same position. */

import type { Mark, NodePlace, Point, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { formatCount } from '#/engine/text';
import { type BusyShopState, getPurchaseTimerName } from './busy-shop';
import {
  createReport,
  getOutbox,
  getPendingCustomers,
  PARCEL_DEADLINE_US,
  type Report,
} from './busy-shop-spec';
import { formatCustomer } from './crowd';
import { type CheckoutParams, DEFAULT_PARAMS } from './params';
import type { Order } from './types';

const MAX_QUEUE_DOTS = 30;
const GLYPHS = { order: 'user', charge: 'card', receipt: 'receipt', ship: 'mail' } as const;

/** Twice a normal charge. Only a longer wait is drawn, so that a healthy shop doesn't flicker. */
const SLOW_CALL_US = 200_000;

type Line = readonly [text: string, tone?: SceneTone | undefined];

/** Draws a node's name, with one line below it. */
const drawLabels = (run: SceneRun, node: string, [text, tone]: Line): Mark[] => [
  {
    type: 'text',
    node,
    at: run.at(node, 0, -9),
    text: run.getName(node),
    size: 16,
  },
  { type: 'text', node, at: run.at(node, 0, 10), text, tone, size: 15 },
];

function drawCrowd(run: SceneRun, node: string, { involved }: Report): Mark[] {
  const requests = run.history.requests.filter((request) => request.node === node);
  const unanswered = [...new Set([...involved.timedOut, ...involved.unanswered])].filter(
    (request) => request.node === node && request.outcome !== 'ok' && request.outcome !== 'failed',
  );
  const count = (outcome: string) => requests.filter((request) => request.outcome === outcome).length;
  if (unanswered.length > 0)
    return drawLabels(run, node, [`${unanswered.length} no answer`, run.mark(unanswered, 'waiting')]);
  if (count('failed') > 0) return drawLabels(run, node, [formatCount(count('failed'), 'error'), 'waiting']);
  return drawLabels(run, node, [`${count('ok')} got “ok”`, 'ok']);
}

/** Draws the shop's name and its workers, of which some may be blocked. */
export function drawWorkers(run: SceneRun, { involved }: Report): Mark[] {
  const { at, view, now } = run;
  const node = 'shop';
  const [shop] = getRoleNodes(view, 'store');
  const { workers, timeouts, chargeUs } = getRunParams<CheckoutParams>(view);
  const { purchases = {} } = getNodeState<BusyShopState>(shop) ?? {};
  const isBlocked = (id: number) => {
    const timer = shop?.timers.find(({ name }) => name === getPurchaseTimerName(id));
    return !timer || (!timeouts && now - timer.setAt > Math.max(SLOW_CALL_US, 3 * chargeUs));
  };
  const blocked = Object.values(purchases).filter(({ id, customer }) => customer && isBlocked(id)).length;
  const tone = blocked >= workers ? run.mark(involved.unanswered, 'waiting' as const) : 'waiting';
  const size = 25;
  return [
    { type: 'text', node, at: at(node, 0, -24), text: run.getName(node), size: 16 },
    ...Array.from({ length: workers }, (_, i): Mark => {
      const place = at(node, (i - (workers - 1) / 2) * size, 0);
      return { type: 'glyph', node, at: place, glyph: 'user', size, tone: i < blocked ? tone : 'plain' };
    }),
    {
      type: 'text',
      node,
      at: at(node, 0, 24),
      size: 14,
      ...(blocked > 0
        ? { text: `${blocked} of ${workers} blocked`, tone }
        : { text: `${workers} workers`, isLight: true }),
    },
  ];
}

function drawQueue({ at, view }: SceneRun): Mark[] {
  const node = 'shop';
  const { queue = [] } = getNodeState<BusyShopState>(getRoleNodes(view, 'store')[0]) ?? {};
  const queued = new Set(queue.flatMap(({ kind, body }) => (kind === 'order' ? body.buyer : []))).size;
  if (queued === 0) return [];
  const pitch = 7;
  return [
    {
      type: 'text',
      node,
      at: at(node, -100, -10),
      size: 15,
      text: `${queued} queued`,
      tone: 'waiting',
    },
    {
      type: 'dots',
      node,
      at: at(node, -132, 6),
      size: pitch - 2,
      step: [pitch, 0],
      rows: { length: 10, step: [0, pitch] },
      items: Array.from({ length: Math.min(MAX_QUEUE_DOTS, queued) }, () => ({ tone: 'waiting' })),
    },
  ];
}

/** Counts the messages that a link has lost. No node knows this. */
function drawLosses({ getRecentEntries, now }: SceneRun, node: string, at: Point): Mark[] {
  const count = getRecentEntries(now).filter(
    (entry) => entry.type === 'dropped' && (entry.from === node || entry.to === node),
  ).length;
  const text = `${count} lost`;
  return count > 0 ? [{ type: 'token', at, text, size: 14, look: 'ghost', tone: 'plain' }] : [];
}

function formatOverpaid(chargedTwice: number, wrongAmount: number): string {
  if (chargedTwice > 0) return `${chargedTwice} paid again`;
  if (wrongAmount > 0) return `${wrongAmount} overpaid`;
  return '';
}

const getGrid = (node: string, purchases: number) => ({
  ...(purchases > 30 ? { columns: 18, pitch: 7 } : { columns: 10, pitch: 11.5 }),
  ...(node === 'payments' ? { gridY: 26, noteY: 10 } : { gridY: 200, noteY: 243 }),
});
const getLowGrid = ([, y]: Point) => ({ columns: 15, pitch: 7, gridY: y + 35, noteY: y + 56 });

/** Draws what happened to each customer's money and parcel. That outlasts a crash, so it doesn't fade. */
function drawLedgers(run: SceneRun, report: Report, isLow: boolean): Mark[] {
  const { at, mark, view, history, hasEnded } = run;
  const { chargedTwice, wrongAmount, doubleParcels, involved } = report;
  const pending = hasEnded ? new Set() : getPendingCustomers(view);
  const unshipped = involved.unshipped.filter(({ value }) => !pending.has(value.from));
  const toCustomers = (effects: readonly { readonly value: Order }[]) =>
    new Set(effects.map(({ value }) => value.from));
  const missing = toCustomers(unshipped);
  const missingTone = mark(unshipped, 'waiting' as const);

  function drawGrid(
    node: string,
    key: string,
    wrong: typeof involved.repeatedParcels,
    [text, tone]: Line,
  ): Mark[] {
    const [done, harmed] = [toCustomers(getEffects<Order>(history, key)), toCustomers(wrong)];
    const wrongTone = mark(wrong, 'waiting' as const);
    const { purchases } = getRunParams<CheckoutParams>(view);
    const { columns, pitch, gridY, noteY } = isLow ? getLowGrid(at(node)) : getGrid(node, purchases);
    const items = Array.from({ length: purchases }, (_, buyer) => {
      const customer = formatCustomer(buyer);
      if (done.has(customer)) return { tone: harmed.has(customer) ? wrongTone : ('ok' as const) };
      return missing.has(customer)
        ? { tone: missingTone, look: 'outline' as const }
        : { look: 'tint' as const };
    });
    const rows = { length: columns, step: [0, pitch] } as const;
    const middle = at(node)[0] - 4;
    const corner: Point = [middle - ((rows.length - 1) * pitch) / 2, gridY];
    const note: Mark = {
      type: 'text',
      at: [middle, noteY],
      text,
      tone,
      size: 15,
    };
    return [
      { type: 'dots', at: corner, items, size: pitch - 1.5, step: [pitch, 0], rows },
      ...(text ? [note] : []),
    ];
  }

  const lostRecords = report.lostOrders + report.lostCharges;
  const erased: Mark = {
    type: 'text',
    at: [182, 32],
    size: 15,
    text: `${formatCount(lostRecords, 'record')} lost`,
    tone: mark(involved.erased, 'waiting'),
  };
  const overpaid = formatOverpaid(chargedTwice, wrongAmount);
  function describeParcels(): Line {
    if (missing.size > 0) return [`${missing.size} paid, no parcel`, missingTone];
    if (doubleParcels > 0)
      return [`${doubleParcels} got too many`, mark(involved.repeatedParcels, 'waiting')];
    const late = toCustomers(involved.unshipped.filter((charge) => run.now - charge.at > SLOW_CALL_US));
    const count = getOutbox(view).filter(({ from }) => late.has(from)).length;
    return [count > 0 ? `${count} in the outbox` : '', 'waiting'];
  }
  return [
    ...drawLabels(run, 'payments', [`${report.paid} paid`, 'ok']),
    ...(lostRecords > 0 ? [erased] : []),
    ...drawGrid('payments', 'charges', involved.wrongCharges, [
      overpaid,
      mark(involved.wrongCharges, 'waiting'),
    ]),
    ...drawLabels(run, 'warehouse', [
      `${getEffects(history, 'parcels').length} shipped`,
      mark(involved.repeatedParcels, 'ok' as const),
    ]),
    ...drawGrid('warehouse', 'parcels', involved.repeatedParcels, describeParcels()),
  ];
}

function drawDashboard({ errors, timeouts, hasAnswers }: Report, [x, y]: Point): Mark[] {
  const text = errors > 0 || timeouts === 0 ? formatCount(errors, 'error') : formatCount(timeouts, 'timeout');
  const healthyTone = hasAnswers ? 'ok' : 'plain';
  const tone = errors + timeouts > 0 ? 'waiting' : healthyTone;
  const [width, height] = [112, 32];
  return [
    { type: 'text', at: [x, y - height / 2 - 11], text: 'Dashboard', size: 15, isLight: true },
    { type: 'token', at: [x, y], text, tone, look: 'solid', size: 17, width, height },
  ];
}

/** Draws the check of each order's charges and parcels, if the team has `metrics`. */
function drawOrderCheck({ view, now }: SceneRun, { involved }: Report): Mark[] {
  if (!getRunParams<CheckoutParams>(view).metrics) return [];
  const { wrongCharges, repeatedParcels, unshipped } = involved;
  const pending = getPendingCustomers(view);
  const overdue = unshipped.filter(
    ({ value, at }) => !pending.has(value.from) || now - at > PARCEL_DEADLINE_US,
  );
  const hasFailed = wrongCharges.length + repeatedParcels.length + overdue.length > 0;
  const text = hasFailed ? 'Check: alarm' : 'Check: OK';
  return [
    {
      type: 'token',
      at: [72, 172],
      text,
      tone: hasFailed ? 'waiting' : 'ok',
      look: 'solid',
      size: 15,
      height: 26,
    },
  ];
}

/** Lists the patterns that the shop has at the moment. */
function drawPatterns({ view }: SceneRun): Mark[] {
  const { timeouts, deduplicates, tries, outbox, breaker } = getRunParams<CheckoutParams>(view);
  const names = Object.entries({
    timeout: timeouts,
    key: deduplicates,
    outbox,
    breaker,
  }).flatMap(([name, isOn]) => (isOn ? name : []));
  const chip = { type: 'token', tone: 'stored', look: 'tint', size: 14, width: 63, height: 18 } as const;
  const marks = names.map(
    (text, i): Mark => ({ ...chip, at: [146 + 66 * (i % 2), 204 + 20 * Math.floor(i / 2)], text }),
  );
  if (timeouts && tries > 1)
    marks.push({
      ...chip,
      at: [179, 204 + 20 * Math.ceil(names.length / 2)],
      text: 'retry charges',
      width: 129,
    });
  return marks;
}

/** Counts the orders that took more than the default timeout to reach the warehouse. */
function drawLateOrders({ getRecentEntries, now }: SceneRun): Mark[] {
  const sentAtUs = new Map<number, number>();
  let count = 0;
  for (const entry of getRecentEntries(now)) {
    if (entry.type === 'sent' && entry.kind === 'ship') sentAtUs.set(entry.nth, entry.at);
    if (entry.type !== 'delivered' || entry.kind !== 'ship') continue;
    if (entry.at - (sentAtUs.get(entry.nth) ?? entry.at) > DEFAULT_PARAMS.timeoutUs) count++;
  }
  return count > 0
    ? [{ type: 'token', at: [150, 181], text: `${count} late`, size: 14, look: 'ghost', tone: 'waiting' }]
    : [];
}

const placeBox = (at: Point): NodePlace => ({ at, shape: 'box', size: [106, 46] });

const FULL_LAYOUT: Pick<Scene, 'size' | 'place'> = {
  size: [380, 254],
  place: () => ({
    customers: placeBox([55, 26]),
    train: placeBox([55, 228]),
    shop: { at: [140, 127], shape: 'box', size: [116, 76] },
    payments: placeBox([318, 97]),
    warehouse: placeBox([318, 166]),
  }),
};

/** Leaves room for a chart. It fits 30 customers, and none on a train. */
const LOW_LAYOUT: typeof FULL_LAYOUT = {
  size: [430, 188],
  place: () => ({
    customers: placeBox([55, 26]),
    shop: { at: [200, 104], shape: 'box', size: [116, 76] },
    payments: placeBox([368, 26]),
    warehouse: placeBox([368, 122]),
  }),
};

function createScene(
  layout: typeof FULL_LAYOUT,
  drawPanel: (run: SceneRun, report: Report) => Mark[],
): Scene {
  const isLow = layout === LOW_LAYOUT;
  return {
    ...layout,
    sampleEvery: 1,
    draw(run) {
      const report = createReport(run.history);
      return [
        ...getRoleNodes(run.view, 'crowd').flatMap(({ id }) => drawCrowd(run, id, report)),
        ...drawWorkers(run, report),
        ...drawQueue(run),
        ...drawLedgers(run, report, isLow),
        ...(isLow
          ? []
          : [...drawLosses(run, 'payments', [216, 64]), ...drawLosses(run, 'warehouse', [222, 181])]),
        ...drawPanel(run, report),
      ];
    },
    drawMessage({ kind }) {
      if (kind in GLYPHS) return { glyph: GLYPHS[kind as keyof typeof GLYPHS], size: 21, tone: 'stored' };
      return kind === 'error' || kind === 'rejection' ? { text: '!', tone: 'waiting', size: 14 } : null;
    },
  };
}

export const incidentScene = createScene(FULL_LAYOUT, (run) => [
  ...drawPatterns(run),
  ...drawLateOrders(run),
]);
export const dashboardScene = createScene(FULL_LAYOUT, (_, report) => drawDashboard(report, [176, 233]));
export const lowIncidentScene = createScene(LOW_LAYOUT, () => []);
export const lowDashboardScene = createScene(LOW_LAYOUT, (run, report) => [
  ...drawDashboard(report, [182, 38]),
  ...drawOrderCheck(run, report),
]);
