import { listParts } from '#/engine/cards/compile-flow';
import type { NodePlace, Point } from '#/engine/contracts';
import { group, path, polylinePath, type Shape } from '#/web/drawing/shapes';
import { drawBody } from '#/web/stage/marks/draw-marks';
import type { Band } from '../replay/stage-source';
import type { Wording } from '../replay/stage-words';
import { createPartsBand } from './create-parts-band';
import { createUsersBand } from './create-users-band';
import { getWire, STAGE_WIDTH } from './stage-layout';
import { fitLabel } from './stage-text';

const SERVICE_HEIGHT = 56;

export const drawWires = ({ places, edge }: Band): Shape =>
  path([...places.values()].map((place) => polylinePath(getWire(place, edge))).join(''), {
    stroke: '--edge',
    width: 2,
  });

/** Draws a design's initial state, with the names of its services where a replay has their cards. */
export function drawOverview(wording: Wording): { size: Point; shapes: Shape[] } {
  const source = { ...wording, run: null };
  const [users, parts] = [createUsersBand(source), createPartsBand(source)];
  const y = users.height + SERVICE_HEIGHT / 2;
  const box: NodePlace = { shape: 'box', at: [STAGE_WIDTH / 2, y], size: [STAGE_WIDTH - 6, SERVICE_HEIGHT] };
  const label = fitLabel(listParts(wording.program.design, 'service').join(', '), box.size[0]);
  return {
    size: [STAGE_WIDTH, users.height + SERVICE_HEIGHT + parts.height],
    shapes: [
      drawWires(users),
      ...users.draw(0),
      group([0, users.height + SERVICE_HEIGHT], [drawWires(parts), ...parts.draw(0)]),
      ...drawBody(box, {}, false),
      group([STAGE_WIDTH / 2, y - label.height / 2], label.shapes),
    ],
  };
}
