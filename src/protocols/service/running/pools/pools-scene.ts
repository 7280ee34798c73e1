/** The scene of a shop's worker pools: each worker holds a pizza or a star, and a wall can divide the workers. */

import type { Mark, SceneRun } from '#/engine/contracts';
import { asMessage, getRunParams } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { ANSWER, drawNote, drawText } from '../../load-marks';
import type { ServiceParams } from '../../params';
import type { ServiceMessages } from '../../types';
import { drawCrowd } from '../shop-scene';
import { REVIEW_WORKERS, WORKERS } from './pool-visit';
import type { PoolsFacts } from './pools-judge';

const PITCH = 42;

function drawWorker(held: PoolsFacts['workers'][number], index: number, { at }: SceneRun): Mark[] {
  const node = 'shop';
  const place = at(node, PITCH * ((index % REVIEW_WORKERS) - 1), index < WORKERS - REVIEW_WORKERS ? -14 : 36);
  const box = { type: 'token', node, at: place, width: 37, height: 34 } as const;
  if (held === 'idle') return [box];
  if (held === 'lost')
    return [
      { ...box, tone: 'fault', look: 'tint' },
      drawText(node, place, 'lost', { size: 14, tone: 'fault' }),
    ];
  return [
    box,
    { type: 'glyph', node, at: place, glyph: held === 'order' ? 'pizza' : 'star', size: 27, alt: held },
  ];
}

function drawShop({ workers }: PoolsFacts, run: SceneRun): Mark[] {
  const { at, view } = run;
  const node = 'shop';
  const labels: Mark[] =
    getRunParams<ServiceParams>(view).layout === 'split'
      ? [
          drawNote(node, at(node, 0, -43), 'workers for orders'),
          { type: 'token', node, at: at(node, 0, 11), width: 146, height: 5, look: 'solid', alt: 'bulkhead' },
          drawNote(node, at(node, 0, 65), 'workers for reviews'),
        ]
      : [drawNote(node, at(node, 0, -43), 'shared workers')];
  return [
    drawText(node, at(node, 0, -65), 'Sam’s shop', { size: 15 }),
    ...labels,
    ...workers.flatMap((held, index) => drawWorker(held, index, run)),
  ];
}

export const poolsScene: RunningSystem<PoolsFacts>['scene'] = {
  size: [400, 200],

  place: () => ({
    customers: { at: [42, 44], shape: 'none', size: [44, 44] },
    readers: { at: [42, 156], shape: 'none', size: [44, 44] },
    shop: { at: [192, 108], shape: 'box', size: [146, 164] },
    reviews: { at: [365, 108], shape: 'box', size: [68, 64] },
  }),

  draw(facts, run) {
    const [hasPizza = true, hasReviews = true] = ['customers', 'readers'].map(
      (node) => (facts.endings[node] ?? 'answer') === 'answer',
    );
    return [
      ...drawCrowd('customers', 'Nora', hasPizza ? 'get pizza' : 'no pizza', hasPizza, run),
      ...drawCrowd('readers', 'Bob', hasReviews ? 'see reviews' : 'no reviews', hasReviews, run),
      ...drawShop(facts, run),
      { type: 'glyph', node: 'reviews', at: run.at('reviews', 0, -9), glyph: 'star', size: 30 },
      drawText('reviews', run.at('reviews', 0, 18), 'Reviews', { size: 14 }),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<ServiceMessages>(message);
    if (kind === 'request') return { glyph: body.heavy ? 'star' : 'pizza', size: 18 };
    if (kind === 'lookup') return { glyph: 'star', size: 18 };
    return kind === 'rejection' ? { tone: 'waiting', look: 'solid', size: 9 } : ANSWER;
  },
};
