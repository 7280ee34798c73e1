/** The scene of a circuit breaker: a switch in the shop, and the customers who wait beside it. */

import type { Mark, Point, QueueMark, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeState, getRunParams } from '#/engine/contracts/selectors';
import type { View } from '#/engine/sim';
import { formatNumber } from '#/engine/text';
import type { ClientState } from '../client';
import { ANSWER, drawNote, drawText, ERROR, REQUEST } from '../load-marks';
import type { ServiceParams } from '../params';
import { getJobs, type ServerState } from '../server';
import { countErrors, countUnserved } from '../spec';
import type { ServiceMessages } from '../types';

const MAX_CUSTOMERS = 12;
/** Sam worries when this many customers wait at once. */
const MANY_CUSTOMERS = 6;
/** The right end of each total. Above the first two is room for Sam's speech. */
const TOTAL_PLACES: readonly Point[] = [
  [134, 168],
  [260, 168],
  [386, 168],
  [386, 148],
];

/** The lever's tip, relative to its pivot, and what each state means. */
const MODES = {
  closed: { tip: [66, 0], tone: 'ok', note: 'last 10 calls' },
  open: { tip: [54, -32], tone: 'stored', note: 'calls fail at once' },
  'half-open': { tip: [64, -15], tone: 'waiting', note: 'one probe may try' },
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
      : [drawNote(node, at(node, 48, 0), 'sends every call', { size: 15 })];
  const { tip, tone, note } = MODES[mode];
  return [
    {
      type: 'arrow',
      node,
      key: 'lever',
      at: at(node, 12, -12),
      to: at(node, 12 + tip[0], tip[1] - 12),
      tone,
    },
    { type: 'dots', node, at: at(node, 12, -12), items: [{ tone }, { tone }], size: 11, step: [72, 0] },
    drawText(node, at(node, 48, 8), `breaker ${mode}`, { tone, size: 15 }),
    drawNote(node, at(node, 48, mode === 'closed' ? 42 : 28), note),
  ];
}

function drawTotals({ history, mark, view }: SceneRun): Mark[] {
  const { atOnce, afterWait } = countErrors(history.requests);
  const unserved = countUnserved(history);
  const totals = [
    [history.counts.answered, 'paid', 'ok'],
    [afterWait, 'timed out', mark(history.shortfall, 'waiting' as const)],
    ...(atOnce > 0 || getRunParams<ServiceParams>(view).breaker
      ? [[atOnce, 'failed fast', 'stored'] as const]
      : []),
    ...(unserved > 0 ? [[unserved, 'no answer', 'waiting'] as const] : []),
  ] as const;
  return totals.map(([count, label, tone], i) =>
    drawText(undefined, TOTAL_PLACES[i] as Point, `${formatNumber(count)} ${label}`, {
      size: 16,
      align: 'end',
      tone: count > 0 ? tone : 'plain',
    }),
  );
}

export const paymentsScene: Scene = {
  size: [390, 178],
  // A probe is a single call, so none is left out.
  sampleEvery: 1,
  maxBend: 20,

  place: () => ({
    shop: { at: [120, 58], shape: 'box', size: [234, 110] },
    payments: { at: [356, 58], shape: 'circle', size: [52, 52] },
  }),

  draw(run) {
    const { view, at } = run;
    const waiting = Object.keys(getShop(view)?.calls ?? {}).length;
    return [
      drawText('shop', at('shop', -106, -42), 'Shop', { align: 'start', size: 15 }),
      drawNote('shop', at('shop', -64, 42), 'busy threads', {
        alt:
          waiting === 1
            ? '1 customer waits, and blocks a thread'
            : `${waiting} customers wait, and each blocks a thread`,
      }),
      ...drawBreaker(run),
      {
        type: 'person',
        name: 'Sam',
        at: [26, 138],
        size: 44,
        mood: waiting < MANY_CUSTOMERS ? 'calm' : 'waiting',
      },
      drawText(undefined, [26, 169], 'Sam', { size: 15, alt: '' }),
      { type: 'glyph', node: 'payments', at: at('payments'), glyph: 'card', size: 34 },
      drawText('payments', at('payments', -4, -40), 'Payments', { size: 15 }),
      ...(getQueue(view).length > 0 ? [drawNote('payments', at('payments', -60, 42), 'queue')] : []),
      ...drawTotals(run),
    ];
  },

  drawQueues({ view, at }) {
    const waiting = Math.min(MAX_CUSTOMERS, Object.keys(getShop(view)?.calls ?? {}).length);
    const customers = Array.from(
      { length: waiting },
      (_, i): QueueMark => ({
        type: 'glyph',
        glyph: 'user',
        at: at('shop', -96 + 20 * (i % 4), 22 - 20 * Math.floor(i / 4)),
        size: 20,
        tone: 'waiting',
      }),
    );
    const results = getBreaker(view)?.memory.recentFailures ?? [];
    return [
      ...customers,
      {
        type: 'dots',
        at: at('shop', 3, 26),
        items: results.map((isFailure) => ({ tone: isFailure ? 'waiting' : 'ok' })),
        size: 8,
        step: [10, 0],
      },
      {
        type: 'dots',
        at: at('payments', -34, 39),
        items: getQueue(view).map(() => REQUEST),
        size: 6,
        step: [7, 0],
        rows: { length: 10, step: [0, 7] },
      },
    ];
  },

  getRedrawKey: (view) => getBreaker(view)?.mode ?? '',

  drawMessage(message) {
    const { kind } = asMessage<ServiceMessages>(message);
    return kind === 'rejection' ? ERROR : { ...(kind === 'request' ? REQUEST : ANSWER), size: 9 };
  },
};
