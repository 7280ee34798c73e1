import { extent, mean } from 'd3-array';
import type { Point } from '#/engine/contracts';
import { move } from '#/web/drawing/geometry';
import { toBox } from '#/web/drawing/place-labels';
import { boxPath, path, type Shape } from '#/web/drawing/shapes';
import type { StageModel } from '#/web/figure/stage/stage-model';
import { listMarkBoxes } from './mark-boxes';

const WINDOW_MARGIN = 12;
/** Larger than any stage with its margins. The panel clips it. */
const COVER_SIZE = 3000;

/**
 * Hides all but some nodes, also from the stage's text alternative.
 * @returns The model without the others, and a cover with a window for those that are left.
 */
export function coverStage(whole: StageModel, visibleNodes: readonly string[]) {
  const isVisible = (id: string | undefined) => id !== undefined && visibleNodes.includes(id);
  const messages = whole.view.messages.filter(({ from, to }) => isVisible(from) && isVisible(to));
  const model: StageModel = {
    ...whole,
    nodes: whole.nodes.filter(({ id }) => isVisible(id)),
    marks: whole.marks.filter(({ node }) => isVisible(node)),
    view: { ...whole.view, messages },
  };

  const centre = move([0, 0], whole.size, 0.5);
  const boxes = [...model.nodes.map(({ place }) => place), ...listMarkBoxes(model.marks, 1)];
  function getRange(axis: 0 | 1) {
    const edges = boxes.flatMap(({ at, size }) => [at[axis] - size[axis] / 2, at[axis] + size[axis] / 2]);
    const [low = 0, high = 0] = extent(edges);
    return [low - WINDOW_MARGIN, high + WINDOW_MARGIN] as const;
  }
  const [[left, right], [top, bottom]] = [getRange(0), getRange(1)];
  const opening = toBox([left, top], [right, bottom]);
  const outline = boxPath(centre, COVER_SIZE, COVER_SIZE, 0) + boxPath(opening.at, ...opening.size, 16);
  const hidden = whole.nodes.flatMap(({ id, place }) => (isVisible(id) ? [] : [place.at]));
  const at: Point = [mean(hidden, ([x]) => x) ?? 0, mean(hidden, ([, y]) => y) ?? 0];
  const cover: readonly Shape[] = [
    path(outline, { fill: '--well' }),
    path(outline, { fill: '--plum', opacity: 0.18 }),
    { type: 'text', at, text: '?', size: 104, fill: '--plum-text', isBold: true, align: 'middle' },
  ];
  return { model, cover };
}
