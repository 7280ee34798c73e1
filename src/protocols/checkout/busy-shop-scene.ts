/** The scenes of the busy shop. Payments and the warehouse have one dot per customer, in the same position. */

import type { Mark, NodePlace, Point, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { formatCount } from '#/engine/text';
import { type BusyShopState, getPurchaseTimerName } from './busy-shop';
import { createReport, getPendingCustomers, type Report } from './busy-shop-spec';
import { formatCustomer } from './crowd';
import type { CheckoutParams } from './params';
import type { Order } from './types';

const MAX_QUEUE_DOTS = 30;
const GLYPHS = { order: 'user', charge: 'card', receipt: 'receipt', ship: 'mail' } as const;

type Line = readonly [text: string, tone?: SceneTone | undefined];

/** Draws a node's name, with one line below it. */
const drawLabels = (run: SceneRun, node: string, [text, tone]: Line): Mark[] => [
  {
    type: 'text',
    node,
    at: run.at(node, 0, run.pick(-11, -9)),
    text: run.getName(node),
    size: run.pick(18, 16),
  },
  { type: 'text', node, at: run.at(node, 0, run.pick(13, 11)), text, tone, size: run.pick(16, 14) },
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
  return drawLabels(run, node, [`${count('ok')} thanked`, 'ok']);
}

function drawShop(run: SceneRun, { involved }: Report): Mark[] {
  const { at, pick, view } = run;
  const node = 'shop';
  const [shop] = getRoleNodes(view, 'store');
  const { workers } = getRunParams<CheckoutParams>(view);
  const { purchases = {}, queue = [] } = getNodeState<BusyShopState>(shop) ?? {};
  // A purchase without a timer has outlasted the time at which a timeout would have ended it.
  const blocked = Object.values(purchases).filter(
    ({ id, customer }) => customer && !shop?.timers.some(({ name }) => name === getPurchaseTimerName(id)),
  ).length;
  const tone = blocked >= workers ? run.mark(involved.unanswered, 'waiting' as const) : 'waiting';
  const size = pick(36, 27);
  const queued = new Set(queue.flatMap(({ kind, body }) => (kind === 'order' ? body.buyer : []))).size;
  const marks: Mark[] = [
    { type: 'text', node, at: at(node, 0, pick(-36, -26)), text: run.getName(node), size: pick(19, 16) },
    ...Array.from({ length: workers }, (_, i): Mark => {
      const place = at(node, (i - (workers - 1) / 2) * size, 0);
      return { type: 'glyph', node, at: place, glyph: 'user', size, tone: i < blocked ? tone : 'plain' };
    }),
    {
      type: 'text',
      node,
      at: at(node, 0, pick(37, 27)),
      size: pick(16, 14),
      ...(blocked > 0
        ? { text: `${blocked} of ${workers} blocked`, tone }
        : { text: `${workers} workers`, isLight: true }),
    },
  ];
  if (queued === 0) return marks;
  const pitch = pick(14, 10);
  return [
    ...marks,
    {
      type: 'text',
      node,
      at: pick(at(node, 0, 82), at(node, 122, -20)),
      size: pick(16, 14),
      text: `${queued} queued`,
      tone: 'waiting',
    },
    {
      type: 'dots',
      node,
      at: pick(at(node, -63, 104), at(node, 77, -2)),
      size: pitch - 2,
      step: [pitch, 0],
      rows: { length: 10, step: [0, pitch] },
      items: Array.from({ length: Math.min(MAX_QUEUE_DOTS, queued) }, () => ({ tone: 'waiting' })),
    },
  ];
}

/** Counts the messages that a link has lost. No node knows this. */
function drawLosses({ getRecentEntries, now, pick }: SceneRun, node: string, at: Point): Mark[] {
  const count = getRecentEntries(now).filter(
    (entry) => entry.type === 'dropped' && (entry.from === node || entry.to === node),
  ).length;
  const text = pick(`${formatCount(count, 'message')} lost`, `${count} lost`);
  return count > 0 ? [{ type: 'token', at, text, size: 14, look: 'ghost', tone: 'plain' }] : [];
}

function formatOverpaid(chargedTwice: number, wrongAmount: number): string {
  if (chargedTwice > 0) return `${chargedTwice} paid again`;
  if (wrongAmount > 0) return `${wrongAmount} overpaid`;
  return '';
}

/** Draws what happened to each customer's money and parcel. That outlasts a crash, so it doesn't fade. */
function drawLedgers(run: SceneRun, report: Report): Mark[] {
  const { at, pick, mark, view, history, hasEnded } = run;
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
    const pitch = pick(14, 10.5);
    const items = Array.from({ length: getRunParams<CheckoutParams>(view).purchases }, (_, buyer) => {
      const customer = formatCustomer(buyer);
      if (done.has(customer)) return { tone: harmed.has(customer) ? wrongTone : ('ok' as const) };
      return missing.has(customer)
        ? { tone: missingTone, look: 'outline' as const }
        : { look: 'tint' as const };
    });
    const rows = { length: pick(10, 15), step: [0, pitch] } as const;
    const middle = pick(at(node)[0] + 146, node === 'payments' ? 88 : 272);
    const corner: Point = [middle - ((rows.length - 1) * pitch) / 2, at(node)[1] + pick(-56, 48)];
    const note: Mark = {
      type: 'text',
      at: [middle, at(node)[1] + pick(80, 118)],
      text,
      tone,
      size: pick(16, 15),
    };
    return [
      { type: 'dots', at: corner, items, size: pitch - 2, step: [pitch, 0], rows },
      ...(text ? [note] : []),
    ];
  }

  const lostRecords = report.lostOrders + report.lostCharges;
  const erased: Mark = {
    type: 'text',
    at: pick([290, 340], [180, 82]),
    size: pick(16, 14),
    text: `${formatCount(lostRecords, 'record')} lost`,
    tone: mark(involved.erased, 'waiting'),
  };
  const overpaid = formatOverpaid(chargedTwice, wrongAmount);
  const parcelNote: Line =
    missing.size > 0
      ? [`${missing.size} paid, no parcel`, missingTone]
      : [doubleParcels > 0 ? `${doubleParcels} sent again` : '', mark(involved.repeatedParcels, 'waiting')];
  return [
    ...drawLabels(run, 'payments', [`${report.paid} paid`, 'ok']),
    ...(lostRecords > 0 ? [erased] : []),
    ...drawGrid('payments', 'charges', involved.wrongCharges, [
      overpaid,
      mark(involved.wrongCharges, 'waiting'),
    ]),
    ...drawLosses(run, 'payments', pick([524, 150], [42, 218])),
    ...drawLabels(run, 'warehouse', [`${report.shipped} shipped`, 'ok']),
    ...drawGrid('warehouse', 'parcels', involved.repeatedParcels, parcelNote),
    ...drawLosses(run, 'warehouse', pick([524, 210], [318, 218])),
  ];
}

function drawDashboard({ pick }: SceneRun, { errors, timeouts, hasAnswers }: Report): Mark[] {
  const [x, y] = pick([290, 62], [56, 150]);
  const text = errors > 0 || timeouts === 0 ? formatCount(errors, 'error') : formatCount(timeouts, 'timeout');
  const healthyTone = hasAnswers ? 'ok' : 'plain';
  const tone = errors + timeouts > 0 ? 'waiting' : healthyTone;
  const [width, height] = pick([150, 48], [98, 36]);
  return [
    { type: 'text', at: [x, y - height / 2 - 14], text: 'Dashboard', size: pick(16, 14), isLight: true },
    { type: 'token', at: [x, y], text, tone, look: 'solid', size: pick(22, 16), width, height },
  ];
}

function createScene(hasDashboard: boolean): Scene {
  return {
    sampleEvery: 1,
    place(pick) {
      const box = (at: Point): NodePlace => ({ at, shape: 'box', size: pick([124, 64], [112, 52]) });
      return {
        customers: box(pick([72, 80], [62, 38])),
        train: box(pick([72, 280], [298, 38])),
        shop: { at: pick([290, 180], [180, 152]), shape: 'box', size: pick([164, 116], [124, 88]) },
        payments: box(pick([534, 80], [70, 270])),
        warehouse: box(pick([534, 280], [290, 270])),
      };
    },
    draw(run) {
      const report = createReport(run.history);
      return [
        ...getRoleNodes(run.view, 'crowd').flatMap(({ id }) => drawCrowd(run, id, report)),
        ...drawShop(run, report),
        ...drawLedgers(run, report),
        ...(hasDashboard ? drawDashboard(run, report) : []),
      ];
    },
    drawMessage({ kind }) {
      if (kind in GLYPHS) return { glyph: GLYPHS[kind as keyof typeof GLYPHS], size: 21, tone: 'stored' };
      return kind === 'error' || kind === 'rejection' ? { text: '!', tone: 'waiting', size: 14 } : null;
    },
  };
}

export const incidentScene = createScene(false);
export const dashboardScene = createScene(true);
