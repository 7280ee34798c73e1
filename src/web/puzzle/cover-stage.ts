import type { Point } from '#/engine/contracts';
import { dot, move } from '#/web/drawing/geometry';
import { type Box, toBox } from '#/web/drawing/place-labels';
import { boxPath, path, type Shape } from '#/web/drawing/shapes';
import type { StageModel } from '#/web/figure/stage/stage-model';
import { listMarkBoxes } from './mark-boxes';

const SIDES: readonly Point[] = [
  [1, 0],
  [-1, 0],
  [0, 1],
  [0, -1],
];
const MARGIN = 16;
/** Larger than any stage with its margins. The panel clips it. */
const COVER_SIZE = 3000;

/**
 * Hides all but some nodes, also from the stage's text alternative.
 * @returns The model without the others, and a cover for their side of the stage.
 */
export function coverStage(whole: StageModel, visibleNodes: readonly string[]) {
  const isVisible = (id: string | undefined) => id !== undefined && visibleNodes.includes(id);
  const messages = whole.view.messages.filter(({ from, to }) => isVisible(from) && isVisible(to));
  const model: StageModel = {
    ...whole,
    nodes: whole.nodes.filter(({ id }) => isVisible(id)),
    marks: whole.marks.filter(({ node }) => isVisible(node)),
    cracks: [],
    view: { ...whole.view, messages },
  };

  const stage = toBox([0, 0], whole.size);
  const boxes = [...model.nodes.map(({ place }) => place), ...listMarkBoxes(model.marks, 1)];
  // The cover lies on the side where the visible nodes leave the most room.
  const sides = SIDES.map((side) => {
    const getReach = ({ at, size }: Box) => dot(at, side) + Math.abs(dot(size, side)) / 2;
    const edge = Math.max(...boxes.map(getReach)) + MARGIN;
    return { side, edge, depth: getReach(stage) - edge };
  });
  const { side, edge, depth } = sides.reduce((best, other) => (other.depth > best.depth ? other : best));
  const getPoint = (distance: number) => move(stage.at, side, edge - dot(stage.at, side) + distance);
  const outline = boxPath(getPoint(COVER_SIZE / 2), COVER_SIZE, COVER_SIZE, 0);
  const text = { type: 'text', at: getPoint(depth / 2), align: 'middle' } as const;
  const cover: readonly Shape[] = [
    path(outline, { fill: '--well' }),
    path(outline, { fill: '--plum', opacity: 0.18 }),
    { ...text, at: move(text.at, [0, -24]), text: '?', size: 104, fill: '--plum-text', isBold: true },
    {
      ...text,
      at: move(text.at, [0, 48]),
      text: 'Out of your sight',
      size: 19,
      fill: '--ink-2',
      isBold: false,
    },
  ];
  return { model, cover };
}
