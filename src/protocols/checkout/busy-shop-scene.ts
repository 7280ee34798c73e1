/** The scenes of the busy shop. On a shelf below it, each customer's parcel stands under their coin. */

import { getCrowdMoods } from '#/engine/contracts/mood';
import type { Mark, Point, QueueMark, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { getNodeDisk, getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { View } from '#/engine/sim';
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
import { type CheckoutDisk, isSameOrder, type Order } from './types';

const GLYPHS = { order: 'mail', charge: 'card', receipt: 'receipt', ship: 'parcel' } as const;
const CROWD = ['Cleo', 'Ann', 'Ben'];
/** The crowd's moods follow this many of the latest customers. */
const RECENT_CUSTOMERS = 6;
const WORKERS = ['Raj', 'Kim', 'Dan', 'Ivy'];
/** With more customers than columns, several share one. */
export const SHELF = { left: 3, width: 414, columns: 30, coinY: 157, parcelY: 173, labelY: 197 };
const PITCH = SHELF.width / SHELF.columns;

/** Twice a normal charge. Only a longer wait is drawn, so that a healthy shop doesn't flicker. */
const SLOW_CALL_US = 200_000;

type TextOptions = Partial<Extract<Mark, { type: 'text' }>>;

/** Draws nothing without a text. */
const drawLabel = (at: Point, text: string | false, options?: TextOptions): Mark[] =>
  text ? [{ type: 'text', at, text, size: 15, ...options }] : [];

const getShop = (view: View) => getRoleNodes(view, 'store')[0];

/** Returns whether a message about an order was lost on its way to or from a service. No node knows this. */
function hasLostMessage({ getRecentEntries, now }: SceneRun, service: string, order: Order): boolean {
  const sent = new Set<string>();
  for (const entry of getRecentEntries(now)) {
    if (entry.type !== 'sent' && entry.type !== 'dropped') continue;
    if (entry.from !== service && entry.to !== service) continue;
    const key = `${entry.kind} ${entry.nth}`;
    if (entry.type === 'sent' && isSameOrder(entry.body as Order, order)) sent.add(key);
    if (entry.type === 'dropped' && sent.has(key)) return true;
  }
  return false;
}

/** Lists the calls for which a worker has waited unusually long. */
function listSlowCalls(run: SceneRun) {
  const shop = getShop(run.view);
  const { chargeUs } = getRunParams<CheckoutParams>(run.view);
  return Object.values(getNodeState<BusyShopState>(shop)?.purchases ?? {}).flatMap(
    ({ id, customer, step, order }) => {
      const timer = shop?.timers.find(({ name }) => name === getPurchaseTimerName(id));
      const isSlow = !timer || run.now - timer.setAt > Math.max(SLOW_CALL_US, 3 * chargeUs);
      if (!customer || !isSlow) return [];
      const service = step === 'paying' ? 'payments' : 'warehouse';
      return { service, order };
    },
  );
}

function drawCustomers(run: SceneRun, { involved, errors }: Report): Mark[] {
  const { at, now, history } = run;
  const node = 'customers';
  const recent = history.requests
    .filter(({ outcome, startedAt }) => outcome !== 'open' || now - startedAt > DEFAULT_PARAMS.timeoutUs)
    .slice(-RECENT_CUSTOMERS);
  const count = (outcome: string) => recent.filter((request) => request.outcome === outcome).length;
  const moods = getCrowdMoods(CROWD.length, {
    pleased: count('ok'),
    annoyed: count('failed'),
    waiting: count('open'),
  });
  const unanswered = [...new Set([...involved.timedOut, ...involved.unanswered])].filter(
    ({ outcome }) => outcome !== 'ok' && outcome !== 'failed',
  );
  function describe(): readonly [string | false, SceneTone] {
    const { answered } = history.counts;
    if (unanswered.length > 0) return [`${unanswered.length} no answer`, run.mark(unanswered, 'waiting')];
    return errors > 0
      ? [formatCount(errors, 'error'), 'failed']
      : [answered > 0 && `${answered} got “ok”`, 'ok'];
  }
  const [text, tone] = describe();
  return [
    ...CROWD.map(
      (name, i): Mark => ({
        type: 'person',
        node,
        at: at(node, 31 * (i - 1)),
        name,
        mood: moods[i] ?? 'calm',
        size: 40,
      }),
    ),
    ...drawLabel(at(node, 0, 32), run.getName(node), { node }),
    ...drawLabel(at(node, 0, 49), text, { node, tone }),
    ...getRoleNodes(run.view, 'crowd')
      .slice(1)
      .flatMap(({ id }): Mark[] => [
        { type: 'glyph', node: id, at: at(id), glyph: 'train', size: 32 },
        ...drawLabel(at(id, 18, -8), run.getName(id), { node: id, align: 'start' }),
      ]),
  ];
}

/** Draws the shop's queue and its workers. In front of each who waits lies their call, crossed out if it was lost. */
function drawWorkers(run: SceneRun, { involved }: Report): Mark[] {
  const { at, view } = run;
  const node = 'shop';
  const { workers } = getRunParams<CheckoutParams>(view);
  const { queue = [] } = getNodeState<BusyShopState>(getShop(view)) ?? {};
  const queued = new Set(queue.flatMap(({ kind, body }) => (kind === 'order' ? body.buyer : []))).size;
  const calls = listSlowCalls(run);
  function drawWorker(name: string, i: number): Mark[] {
    const call = calls[i];
    const dx = 35 * i - 54;
    const worker: Mark = {
      type: 'person',
      node,
      at: at(node, dx, -6),
      name,
      mood: call ? 'waiting' : 'calm',
      size: 40,
      alt: '',
    };
    if (!call) return [worker];
    const glyph = call.service === 'payments' ? GLYPHS.charge : GLYPHS.ship;
    const isLost = hasLostMessage(run, call.service, call.order);
    const alt = `a worker waits for ${run.getName(call.service)}${isLost ? ', but a message was lost' : ''}`;
    return [
      worker,
      { type: 'glyph', node, at: at(node, dx - 2, 29), glyph, size: 24, alt },
      ...(isLost
        ? [
            {
              type: 'glyph',
              node,
              at: at(node, dx + 8, 32),
              glyph: 'cross',
              size: 17,
              tone: 'fault',
            } as const,
          ]
        : []),
    ];
  }
  const tone = calls.length >= workers ? run.mark(involved.unanswered, 'waiting' as const) : 'waiting';
  const text = calls.length > 0 ? `${calls.length} of ${workers} waiting` : formatCount(workers, 'worker');
  return [
    ...[-38, 38].map(
      (dx): Mark => ({ type: 'glyph', node, at: at(node, dx, -7), glyph: 'awning', size: 76 }),
    ),
    ...WORKERS.slice(0, workers).flatMap(drawWorker),
    { type: 'token', node, at: at(node, 0, 15), width: 150, height: 4, look: 'solid' },
    ...drawLabel(at(node, 0, calls.length > 0 ? 53 : 29), `Shop: ${text}`, {
      node,
      tone: calls.length > 0 ? tone : undefined,
    }),
    ...(queued > 0
      ? [
          {
            type: 'glyph',
            node,
            at: at(node, -96, -32),
            glyph: GLYPHS.order,
            size: 26,
            count: queued,
          } as const,
        ]
      : []),
    ...drawLabel(at(node, -113, -34), queued > 0 && `${queued} queued`, {
      node,
      align: 'end',
      tone: 'waiting',
    }),
  ];
}

function drawService(run: SceneRun, node: string, glyph: 'card' | 'parcel'): Mark[] {
  const { at, view, history } = run;
  const isRunning = view.nodes.some(({ id, status }) => id === node && status === 'running');
  // That the fault is over is what makes a stopped shop surprising.
  const isBack =
    isRunning &&
    !getRunParams<CheckoutParams>(view).timeouts &&
    history.outages.some((outage) => outage.node === node) &&
    listSlowCalls(run).some(({ service }) => service === node);
  const options: TextOptions = { node, size: 14, ...(isBack && { tone: 'ok', isInverse: true }) };
  const name = drawLabel(at(node, 0, isBack ? -9 : 12), run.getName(node), options);
  if (!isBack) return [...name, { type: 'glyph', node, at: at(node, 0, -8), glyph, size: 26 }];
  return [
    { type: 'body', node, tone: 'ok', isSolid: true },
    ...name,
    ...drawLabel(at(node, 0, 9), 'up again', options),
  ];
}

/** Returns the position of each column of the shelf that has one of these orders. */
function listColumns(view: View, orders: readonly Order[]): readonly number[] {
  const { purchases } = getRunParams<CheckoutParams>(view);
  const customers = new Set(orders.map(({ from }) => from));
  const perColumn = Math.ceil(purchases / SHELF.columns);
  const buyers = Array.from({ length: purchases }, (_, buyer) => buyer).filter((buyer) =>
    customers.has(formatCustomer(buyer)),
  );
  return [...new Set(buyers.map((buyer) => SHELF.left + PITCH * (Math.floor(buyer / perColumn) + 0.5)))];
}

/** Draws the coins and parcels. A column has no parcel while one of its customers has paid for nothing. */
function drawPurchases({ view }: SceneRun): QueueMark[] {
  const { charges = [] } = getNodeDisk<CheckoutDisk>(getRoleNodes(view, 'payments')[0]);
  const { parcels = [] } = getNodeDisk<CheckoutDisk>(getRoleNodes(view, 'warehouse')[0]);
  const shipped = new Set(parcels.map(({ from }) => from));
  const gaps = listColumns(
    view,
    charges.filter(({ from }) => !shipped.has(from)),
  );
  const draw = (glyph: 'coin' | 'parcel', xs: readonly number[], y: number) =>
    xs.map((x): QueueMark => ({ type: 'glyph', at: [x, y], glyph, size: 16 }));
  return [
    ...draw('coin', listColumns(view, charges), SHELF.coinY),
    ...draw(
      'parcel',
      listColumns(view, parcels).filter((x) => !gaps.includes(x)),
      SHELF.parcelY,
    ),
  ];
}

/** Returns the charges that no parcel will follow, as far as anyone can tell yet. */
function listUnshipped({ view, hasEnded }: SceneRun, { involved }: Report) {
  const pending = hasEnded ? new Set() : getPendingCustomers(view);
  return involved.unshipped.filter(({ value }) => !pending.has(value.from));
}

/** Draws the shelf, with a cross for each missing parcel, and a red ground behind what is wrong or doubled. */
function drawShelf(run: SceneRun, report: Report): Mark[] {
  const { wrongCharges, repeatedParcels } = report.involved;
  const unshipped = listUnshipped(run, report);
  const getColumns = (effects: readonly { readonly value: Order }[]) =>
    listColumns(
      run.view,
      effects.map(({ value }) => value),
    );
  const drawGround = (effects: typeof repeatedParcels, y: number) =>
    getColumns(effects).map(
      (x): Mark => ({
        type: 'token',
        at: [x, y],
        width: PITCH + 2,
        height: 20,
        look: 'solid',
        tone: run.mark(effects, 'failed' as const),
      }),
    );
  return [
    {
      type: 'token',
      at: [SHELF.left, SHELF.parcelY + 11],
      align: 'start',
      width: SHELF.width,
      height: 5,
      look: 'solid',
    },
    ...drawGround(wrongCharges, SHELF.coinY - 2),
    ...drawGround(repeatedParcels, SHELF.parcelY),
    ...getColumns(unshipped).map(
      (x): Mark => ({
        type: 'glyph',
        at: [x, SHELF.parcelY],
        glyph: 'cross',
        size: 15,
        tone: run.mark(unshipped, 'failed' as const),
      }),
    ),
    // Free places, so that no flag stands where the coins and parcels will be.
    {
      type: 'dots',
      at: [SHELF.left + 15, SHELF.coinY + 8],
      items: [null, null],
      size: 30,
      step: [SHELF.width - 30, 0],
    },
  ];
}

/** Counts what happened to the customers' money and parcels. That outlasts a crash, so it doesn't fade. */
function drawTotals(run: SceneRun, report: Report): Mark[] {
  const { mark, view, history } = run;
  const { chargedTwice, wrongAmount, doubleParcels, involved } = report;
  const y = SHELF.labelY;
  const countCustomers = (orders: readonly Order[]) => new Set(orders.map(({ from }) => from)).size;
  function describeParcels(): readonly [string | false, SceneTone] {
    const unshipped = listUnshipped(run, report);
    const missing = countCustomers(unshipped.map(({ value }) => value));
    if (missing > 0) return [`${missing} paid, no parcel`, mark(unshipped, 'failed')];
    if (doubleParcels > 0) return [`${doubleParcels} got too many`, mark(involved.repeatedParcels, 'failed')];
    const late = involved.unshipped.filter((charge) => run.now - charge.at > SLOW_CALL_US);
    const count = getOutbox(view).filter(({ from }) => late.some(({ value }) => value.from === from)).length;
    return [count > 0 && `${count} in the outbox`, 'waiting'];
  }
  const [parcelText, parcelTone] = describeParcels();
  const overpaid =
    chargedTwice > 0 ? `${chargedTwice} paid again` : wrongAmount > 0 && `${wrongAmount} overpaid`;
  const lostRecords = report.lostOrders + report.lostCharges;
  return [
    { type: 'glyph', at: [11, y], glyph: 'coin', size: 16 },
    ...drawLabel([21, y], `${report.paid} paid`, { align: 'start' }),
    { type: 'glyph', at: [90, y], glyph: 'parcel', size: 16 },
    ...drawLabel([100, y], `${getEffects(history, 'parcels').length} shipped`, { align: 'start' }),
    ...drawLabel([238, y], overpaid, { tone: mark(involved.wrongCharges, 'failed') }),
    ...drawLabel([417, y], parcelText, { align: 'end', tone: parcelTone }),
    ...drawLabel([3, 32], lostRecords > 0 && `${formatCount(lostRecords, 'record')} lost`, {
      align: 'start',
      tone: mark(involved.erased, 'failed'),
    }),
  ];
}

/** Draws a screen on the shop's roof. */
function drawDashboard({ at }: SceneRun, { errors, timeouts }: Report): Mark[] {
  const text = errors > 0 || timeouts === 0 ? formatCount(errors, 'error') : formatCount(timeouts, 'timeout');
  const isGreen = errors + timeouts === 0;
  const tone = isGreen ? 'ok' : 'failed';
  return [
    { type: 'token', at: at('shop', 0, -65), tone, look: 'solid', width: 140, height: 37 },
    ...drawLabel(at('shop', 16, -74), 'Dashboard', { size: 14, tone, isInverse: true, isLight: true }),
    ...drawLabel(at('shop', 16, -58), text, { size: 17, tone, isInverse: true }),
    {
      type: 'token',
      at: at('shop', -50, -65),
      glyph: isGreen ? 'tick' : 'cross',
      tone,
      look: 'outline',
      size: 15,
      width: 28,
      height: 28,
    },
  ];
}

/** Draws the check of each order's charges and parcels, if the team has `metrics`, and no train needs its place. */
function drawOrderCheck({ view, now }: SceneRun, { involved }: Report): Mark[] {
  if (!getRunParams<CheckoutParams>(view).metrics || getRoleNodes(view, 'crowd').length > 1) return [];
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
      at: [132, 12],
      align: 'end',
      text,
      tone: hasFailed ? 'failed' : 'ok',
      look: 'solid',
      size: 15,
      height: 23,
    },
  ];
}

/** Lists the patterns that the shop has at the moment, above its roof. Waiting workers say that a timeout is missing. */
export function drawPatterns(run: SceneRun): Mark[] {
  const { at, view } = run;
  const { timeouts, deduplicates, tries, outbox, breaker } = getRunParams<CheckoutParams>(view);
  const join = (patterns: Record<string, boolean>) =>
    Object.keys(patterns)
      .filter((name) => patterns[name])
      .join(', ');
  const others = join({ key: deduplicates, outbox, breaker });
  const marks = drawLabel(at('shop', 0, -76), others, { tone: 'stored', size: 14 });
  if (timeouts)
    return [
      ...marks,
      ...drawLabel(at('shop', 0, -58), join({ timeout: true, 'retry charges': tries > 1 }), {
        tone: 'stored',
        size: 14,
      }),
    ];
  if (listSlowCalls(run).length === 0) return marks;
  const height = others ? 20 : 30;
  return [
    ...marks,
    {
      type: 'token',
      node: 'shop',
      at: at('shop', 0, -48 - height / 2),
      glyph: 'hourglass',
      text: 'no timeout',
      tone: 'waiting',
      look: 'solid',
      size: others ? 14 : 17,
      height,
    },
  ];
}

/** @param drawPanel Draws what a lesson adds to the shop and its shelf. */
export const createShopScene = (drawPanel: (run: SceneRun, report: Report) => Mark[]): Scene => ({
  size: [420, 206],
  sampleEvery: 1,
  streamWidth: 4,
  maxBend: 14,
  place: () => ({
    customers: { at: [51, 84], shape: 'none', size: [100, 42] },
    train: { at: [18, 18], shape: 'none', size: [34, 34] },
    shop: { at: [208, 84], shape: 'box', size: [150, 84] },
    payments: { at: [377, 25], shape: 'box', size: [82, 46] },
    warehouse: { at: [377, 121], shape: 'box', size: [82, 46] },
  }),
  draw(run) {
    const report = createReport(run.history);
    return [
      ...drawCustomers(run, report),
      ...drawWorkers(run, report),
      ...drawService(run, 'payments', 'card'),
      ...drawService(run, 'warehouse', 'parcel'),
      ...drawShelf(run, report),
      ...drawPanel(run, report),
    ];
  },
  drawQueues: drawPurchases,
  drawMessage({ kind }) {
    if (kind in GLYPHS) return { glyph: GLYPHS[kind as keyof typeof GLYPHS], size: 19 };
    return kind === 'error' || kind === 'rejection' ? { tone: 'failed', size: 12 } : null;
  },
});

export const incidentScene = createShopScene((run, report) => [
  ...drawTotals(run, report),
  ...drawPatterns(run),
]);
export const dashboardScene = createShopScene((run, report) => [
  ...drawTotals(run, report),
  ...drawDashboard(run, report),
  ...drawOrderCheck(run, report),
]);
