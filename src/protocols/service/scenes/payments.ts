/** The scene of a circuit breaker: a switch in the shop, and the customers who wait beside it. */

import type { Mark, QueueMark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeState, getRunParams } from '#/engine/contracts/selectors';
import type { View } from '#/engine/sim';
import { formatNumber } from '#/engine/text';
import type { ClientState } from '../client';
import { ANSWER, drawLegend, drawNote, drawText, ERROR, REQUEST } from '../load-marks';
import type { ServiceParams } from '../params';
import { getJobs, type ServerState } from '../server';
import { countErrors, countUnserved } from '../spec';
import type { ServiceMessages } from '../types';

const MAX_CUSTOMERS = 12;

/** The lever's tip, relative to its pivot, and what each state means. */
const MODES = {
  closed: { tip: [96, 0], tone: 'ok', note: 'last 10 calls' },
  open: { tip: [72, -52], tone: 'waiting', note: 'calls fail at once' },
  'half-open': { tip: [92, -20], tone: 'stored', note: 'one probe may try' },
} as const;

const getShop = (view: View) => getNodeState<ClientState>(view.nodes[0]);
const getQueue = (view: View) => getJobs(getNodeState<ServerState>(view.nodes[1])).queued;
const getBreaker = (view: View) =>
  getRunParams<ServiceParams>(view).breaker ? getShop(view)?.breaker : undefined;

function drawBreaker({ view, at }: SceneRun): Mark[] {
  const node = 'shop';
  const mode = getBreaker(view)?.mode;
  if (!mode)
    return getRunParams<ServiceParams>(view).breaker
      ? []
      : [drawNote(node, at(node, 84, 0), 'no breaker', { size: 16 })];
  const { tip, tone, note } = MODES[mode];
  return [
    { type: 'arrow', node, key: 'lever', at: at(node, 32, 0), to: at(node, 32 + tip[0], tip[1]), tone },
    { type: 'dots', node, at: at(node, 32, 0), items: [{ tone }, { tone }], size: 14, step: [104, 0] },
    drawText(node, at(node, 84, 26), `breaker ${mode}`, { tone, size: 16 }),
    drawNote(node, at(node, 84, mode === 'closed' ? 70 : 50), note),
  ];
}

function drawTotals({ history, pick, mark }: SceneRun): Mark[] {
  const { atOnce, afterWait } = countErrors(history.requests);
  const unserved = countUnserved(history);
  const totals = [
    [history.counts.answered, 'receipts', 'ok'],
    [afterWait, 'waited for error', mark(history.shortfall, 'waiting' as const)],
    [atOnce, 'error at once', 'stored'],
    ...(unserved > 0 ? [[unserved, 'no answer', 'waiting'] as const] : []),
  ] as const;
  const narrowXs = unserved > 0 ? [30, 118, 224, 316] : [56, 178, 300];
  return totals.flatMap(([count, label, tone], i) => {
    const [x, y] = pick([220 + 160 * i, 318], [narrowXs[i], 366]) as [number, number];
    return [
      drawText(undefined, [x, y], formatNumber(count), {
        size: pick(38, 26),
        tone: count > 0 ? tone : 'plain',
      }),
      drawNote(undefined, [x, y + pick(32, 23)], label, { size: pick(16, 14) }),
    ];
  });
}

export const paymentsScene: Scene = {
  // A probe is a single call, so none is left out.
  sampleEvery: 1,

  place: (pick) => ({
    shop: { at: pick([186, 152], [180, 94]), shape: 'box', size: pick([336, 190], [336, 168]) },
    payments: { at: pick([670, 152], [180, 304]), shape: 'circle', size: pick([130, 130], [80, 80]) },
  }),

  draw(run) {
    const { view, at, pick } = run;
    const waiting = Object.keys(getShop(view)?.calls ?? {}).length;
    return [
      drawText('shop', at('shop', -152, -64), 'Shop', { align: 'start', size: 19 }),
      drawNote('shop', at('shop', -80, 70), 'customers who wait', { alt: `${waiting} customers wait` }),
      ...drawBreaker(run),
      { type: 'glyph', node: 'payments', at: at('payments'), glyph: 'card', size: pick(74, 48) },
      drawText('payments', pick(at('payments', 0, -92), at('payments', 96, -10)), 'Payments', { size: 19 }),
      ...(getQueue(view).length > 0
        ? [drawNote('payments', pick(at('payments', 0, 112), at('payments', 74, 38)), 'queue')]
        : []),
      ...drawLegend(pick([440, 36], [20, 288]), [
        [REQUEST, 'payment'],
        [ANSWER, 'reply'],
      ]),
      ...drawTotals(run),
    ];
  },

  drawQueues({ view, at, pick }) {
    const waiting = Math.min(MAX_CUSTOMERS, Object.keys(getShop(view)?.calls ?? {}).length);
    const customers = Array.from(
      { length: waiting },
      (_, i): QueueMark => ({
        type: 'glyph',
        glyph: 'user',
        at: at('shop', -29 - 34 * Math.floor(i / 3), 6 + 35 * (((i + 1) % 3) - 1)),
        size: 32,
        tone: 'waiting',
      }),
    );
    const results = getBreaker(view)?.memory.recentFailures ?? [];
    return [
      ...customers,
      {
        type: 'dots',
        at: at('shop', 25, 50),
        items: results.map((isFailure) => ({ tone: isFailure ? 'waiting' : 'ok' })),
        size: 11,
        step: [13, 0],
      },
      {
        type: 'dots',
        at: pick(at('payments', -49, 82), at('payments', 56, 12)),
        items: getQueue(view).map(() => REQUEST),
        size: 9,
        step: [11, 0],
        rows: { length: 10, step: [0, 11] },
      },
    ];
  },

  getRedrawKey: (view) => getBreaker(view)?.mode ?? '',

  drawMessage(message) {
    const { kind } = asMessage<ServiceMessages>(message);
    return kind === 'rejection' ? ERROR : { ...(kind === 'request' ? REQUEST : ANSWER), size: 12 };
  },
};
