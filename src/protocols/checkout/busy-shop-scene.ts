/** The scenes of the busy shop: its customers, its workers at the counter, and the two services that they call. */

import { getCrowdMoods } from '#/engine/contracts/mood';
import type { Mark, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { View } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { type BusyShopState, getPurchaseTimerName } from './busy-shop';
import { createReport, type Report } from './busy-shop-spec';
import { drawHarm, drawLabel, SLOW_CALL_US, type TextOptions } from './draw-harm';
import { type CheckoutParams, DEFAULT_PARAMS } from './params';
import { isSameOrder, type Order } from './types';

const GLYPHS = { order: 'mail', charge: 'card', receipt: 'receipt', ship: 'parcel' } as const;
const CROWD = ['Cleo', 'Ann', 'Ben'];
/** The crowd's moods follow this many of the latest customers. */
const RECENT_CUSTOMERS = 6;
const WORKERS = ['Raj', 'Kim', 'Dan', 'Ivy'];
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

function drawService(run: SceneRun, node: string, glyph: 'card' | 'parcel', total: string): Mark[] {
  const { at, view, history } = run;
  const isRunning = view.nodes.some(({ id, status }) => id === node && status === 'running');
  // That the fault is over is what makes a stopped shop surprising.
  const isBack =
    isRunning &&
    !getRunParams<CheckoutParams>(view).timeouts &&
    history.outages.some((outage) => outage.node === node) &&
    listSlowCalls(run).some(({ service }) => service === node);
  const options: TextOptions = { node, ...(isBack && { tone: 'ok', isInverse: true }) };
  const labels = [
    ...drawLabel(at(node, 0, isBack ? -18 : 3), run.getName(node), options),
    ...drawLabel(at(node, 0, 19), total, { ...options, size: 14, isLight: true }),
  ];
  if (!isBack) return [...labels, { type: 'glyph', node, at: at(node, 0, -16), glyph, size: 23 }];
  return [
    { type: 'body', node, tone: 'ok', isSolid: true },
    ...labels,
    ...drawLabel(at(node), 'up again', options),
  ];
}

/** Draws a screen on the shop's roof. */
function drawDashboard({ at }: SceneRun, { errors, timeouts }: Report): Mark[] {
  const text = errors > 0 || timeouts === 0 ? formatCount(errors, 'error') : formatCount(timeouts, 'timeout');
  const isGreen = errors + timeouts === 0;
  const tone = isGreen ? 'ok' : 'failed';
  return [
    { type: 'token', at: at('shop', 0, -65), tone, look: 'solid', width: 140, height: 37 },
    ...drawLabel(at('shop', 16, -74), 'Dashboard', { tone, isInverse: true, isLight: true }),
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

/** Lists the patterns that the shop has at the moment, above its roof. Waiting workers say that a timeout is missing. */
export function drawPatterns(run: SceneRun): Mark[] {
  const { at, view } = run;
  const { timeouts, deduplicates, tries, outbox, breaker } = getRunParams<CheckoutParams>(view);
  const join = (patterns: Record<string, boolean>) =>
    Object.keys(patterns)
      .filter((name) => patterns[name])
      .join(', ');
  const others = join({ key: deduplicates, outbox, breaker });
  const marks = drawLabel(at('shop', 0, -76), others, { tone: 'stored' });
  if (timeouts)
    return [
      ...marks,
      ...drawLabel(at('shop', 0, -58), join({ timeout: true, 'retry charges': tries > 1 }), {
        tone: 'stored',
      }),
    ];
  if (listSlowCalls(run).length === 0) return marks;
  const height = others ? 20 : 30;
  return [
    ...marks,
    {
      type: 'token',
      node: 'shop',
      at: at('shop', -20, -48 - height / 2),
      glyph: 'hourglass',
      text: 'no timeout',
      tone: 'waiting',
      look: 'solid',
      size: 15,
      height,
    },
  ];
}

/** @param drawPanel Draws what a lesson adds to the shop. */
export const createShopScene = (drawPanel: (run: SceneRun, report: Report) => Mark[]): Scene => ({
  size: [420, 184],
  sampleEvery: 1,
  streamWidth: 4,
  maxBend: 14,
  place: () => ({
    customers: { at: [51, 84], shape: 'none', size: [100, 42] },
    train: { at: [18, 18], shape: 'none', size: [34, 34] },
    shop: { at: [208, 84], shape: 'box', size: [150, 84] },
    payments: { at: [375, 31], shape: 'box', size: [88, 60] },
    warehouse: { at: [375, 133], shape: 'box', size: [88, 60] },
  }),
  draw(run) {
    const report = createReport(run.history);
    return [
      ...drawCustomers(run, report),
      ...drawWorkers(run, report),
      ...drawService(run, 'payments', 'card', `${report.paid} paid`),
      ...drawService(run, 'warehouse', 'parcel', `${getEffects(run.history, 'parcels').length} shipped`),
      ...drawPanel(run, report),
    ];
  },
  drawMessage({ kind }) {
    if (kind in GLYPHS) return { glyph: GLYPHS[kind as keyof typeof GLYPHS], size: 19 };
    return kind === 'error' || kind === 'rejection' ? { tone: 'failed', size: 12 } : null;
  },
});

export const incidentScene = createShopScene((run, report) => [
  ...drawHarm(run, report),
  ...drawPatterns(run),
]);
export const dashboardScene = createShopScene((run, report) => [
  ...drawHarm(run, report),
  ...drawDashboard(run, report),
]);
