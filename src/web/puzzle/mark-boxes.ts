import type { Mark } from '#/engine/contracts';
import { move } from '#/web/drawing/geometry';
import type { Box } from '#/web/drawing/place-labels';
import { getTextBox } from '#/web/figure/stage/draw-marks';

/**
 * Returns the boxes of the marks that must not be hidden, in stage units.
 * @param drawingShare How much of a drawing's width counts. Its corners are usually empty.
 */
export const listMarkBoxes = (marks: readonly Mark[], drawingShare = 0.7): readonly Box[] =>
  marks.flatMap((mark): Box[] => {
    if (mark.type === 'glyph' || mark.type === 'dial' || mark.type === 'person')
      return [{ at: mark.at, size: [drawingShare * mark.size, drawingShare * mark.size] }];
    if (mark.type === 'dots') {
      const { items, size, step, rows = { length: items.length, step } } = mark;
      const across = move([0, 0], step, Math.min(items.length, rows.length) - 1);
      const [x, y] = move(across, rows.step, Math.ceil(items.length / rows.length) - 1);
      const box: Box = { at: move(mark.at, [x, y], 0.5), size: [Math.abs(x) + size, Math.abs(y) + size] };
      return items.length > 0 ? [box] : [];
    }
    if (mark.type !== 'text' && mark.type !== 'token') return [];
    const { centre, width, height } = getTextBox(mark);
    return [{ at: move(mark.at, centre), size: [width + 4, height + 4] }];
  });
