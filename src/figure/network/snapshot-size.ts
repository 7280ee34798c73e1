/** How large a still picture is, known before it is there: so a page keeps its place. */

import type { Scenario } from '#/scenario/schema/scenario';
import { getDefaultHeight } from './layout';

/** In CSS pixels. Its words can be read beside a step of a story, and on paper. */
export const SNAPSHOT_WIDTH = 560;
export const SNAPSHOT_MARGIN = 12;
export const SNAPSHOT_TIMELINE_HEIGHT = 213;

export const getSnapshotSize = (scenario: Scenario) => ({
  width: SNAPSHOT_WIDTH,
  height: getDefaultHeight(scenario, SNAPSHOT_WIDTH) + SNAPSHOT_TIMELINE_HEIGHT + SNAPSHOT_MARGIN,
});
