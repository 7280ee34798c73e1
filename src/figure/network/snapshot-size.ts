/** How large a still picture is, known before it is there: so a page keeps its place. */

import type { Scenario } from '#/scenario/schema/scenario';
import { getDefaultHeight } from './layout';

/** In CSS pixels. Its words can be read beside a step of a story, and on paper. */
export const WIDTH = 560;
export const MARGIN = 12;
export const LANES = 213;

export const getSnapshotSize = (scenario: Scenario) => ({
  width: WIDTH,
  height: getDefaultHeight(scenario, WIDTH) + LANES + MARGIN,
});
