/** The scene of a herd: the phones, the places in their service, and a chart that keeps the shape of their calls. */

import { group, max } from 'd3-array';
import type { Mark, SceneRun, SceneTone } from '#/engine/contracts';
import { asMessage } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { ANSWER, drawNote, drawText, ERROR, REQUEST } from '../../load-marks';
import type { ServiceMessages } from '../../types';
import { type CallCounts, CHART_LENGTH, type HerdFacts } from './herd-judge';
import { PHONE_COUNT, RESET_NUMBER, ROOM } from './period';

const COLUMNS = 5;
const CHART = { left: 108, pitch: 18, base: 197, height: 44 };
const FATES: readonly (readonly [keyof CallCounts, SceneTone, string])[] = [
  ['accepted', 'ok', 'got in'],
  ['rejected', 'failed', 'rejected'],
  ['dropped', 'fault', 'no service'],
];
const WAVES = [
  ['request', 98, 'calls', 'stored'],
  ['rejection', 38, 'rejected', 'failed'],
] as const;

function drawPhones({ phones }: HerdFacts, { at }: SceneRun): Mark[] {
  const node = 'phones';
  const offlineCount = phones.filter((mode) => mode !== 'online').length;
  return [
    drawText(
      node,
      at(node, 0, -56),
      offlineCount > 0 ? `${offlineCount} offline` : `${PHONE_COUNT} phones online`,
      {
        size: 15,
        tone: offlineCount > 0 ? 'waiting' : 'ok',
      },
    ),
    ...phones.map(
      (mode, i): Mark => ({
        type: 'glyph',
        node,
        at: at(node, 24 * ((i % COLUMNS) - 2), 23 * (Math.floor(i / COLUMNS) - 1.5)),
        glyph: mode === 'waiting' ? 'hourglass' : 'phone',
        size: mode === 'waiting' ? 17 : 22,
        tone: mode === 'online' ? 'ok' : 'waiting',
        alt: '',
      }),
    ),
  ];
}

function drawService({ heldCount }: HerdFacts, { at }: SceneRun): Mark[] {
  const node = 'service';
  return [
    drawText(node, at(node, 0, -21), 'Score service', { size: 14 }),
    {
      type: 'dots',
      node,
      at: at(node, -38, 0),
      items: Array.from({ length: ROOM }, (_, i) => (i < heldCount ? REQUEST : { look: 'tint' })),
      size: 15,
      step: [19, 0],
    },
    drawNote(node, at(node, 0, 21), `room for ${ROOM}`, { alt: `holds ${heldCount} of ${ROOM} calls` }),
  ];
}

/** Messages that leave together cover each other, so the largest such wave has its size beside the link. */
function drawWaves({ view }: SceneRun): Mark[] {
  return WAVES.flatMap(([kind, y, noun, tone]) => {
    const flying = view.messages.filter((message) => message.kind === kind);
    const count = max(group(flying, ({ sentAt }) => sentAt).values(), ({ length }) => length) ?? 0;
    return count > 1 ? drawText(undefined, [207, y], `${count} ${noun}`, { size: 15, tone }) : [];
  });
}

function drawBar(counts: CallCounts, index: number): Mark[] {
  const total = counts.accepted + counts.rejected + counts.dropped;
  const x = CHART.left + (index + 0.5) * CHART.pitch;
  const callHeight = CHART.height / Math.max(PHONE_COUNT, total);
  let top = CHART.base;
  const parts = FATES.flatMap(([fate, tone]): Mark[] => {
    const height = counts[fate] * callHeight;
    top -= height;
    const at = [x, top + height / 2] as const;
    return height > 0 ? [{ type: 'token', at, width: CHART.pitch - 5, height, tone, look: 'solid' }] : [];
  });
  return total < ROOM ? parts : [...parts, drawNote(undefined, [x, top - 8], String(total), { alt: '' })];
}

function drawChart({ chart }: HerdFacts): Mark[] {
  const width = CHART_LENGTH * CHART.pitch;
  return [
    drawText(undefined, [4, 142], 'Calls per second', { size: 14, align: 'start', alt: '' }),
    ...FATES.flatMap(([, tone, label], i): Mark[] => [
      { type: 'token', at: [10, 160 + 16 * i], width: 10, height: 10, tone, look: 'solid' },
      drawNote(undefined, [20, 160 + 16 * i], label, { align: 'start', alt: '' }),
    ]),
    { type: 'token', at: [CHART.left + width / 2, CHART.base + 1], width, height: 1, look: 'solid' },
    ...chart.flatMap(drawBar),
  ];
}

export const herdScene: RunningSystem<HerdFacts>['scene'] = {
  size: [400, 202],

  place: () => ({
    phones: { at: [68, 68], shape: 'none', size: [126, 92] },
    service: { at: [340, 68], shape: 'box', size: [112, 72] },
  }),

  draw: (facts, run) => [
    ...drawPhones(facts, run),
    ...drawService(facts, run),
    ...drawWaves(run),
    ...drawChart(facts),
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<ServiceMessages>(message);
    if (kind === 'score')
      return body.number === RESET_NUMBER ? { text: 'closed' } : { glyph: 'ball', size: 16 };
    if (kind === 'request') return REQUEST;
    return kind === 'answer' ? ANSWER : ERROR;
  },
};
