/**
 * The diagram heights from Figure.module.css, in CSS pixels. Server rendering uses them because it cannot
 * measure.
 */

import type { Scenario } from '#/scenario/schema/scenario';
import { isSingleRow } from './network/node-placement';
import type { ResponsiveHeights } from './network/ResponsiveFallbacks';

interface Heights extends ResponsiveHeights {
  readonly preferred: number;
}

export interface DiagramSizes {
  readonly hasManyLanes: boolean;
  /** False if the nodes fit in one row, which needs less height. */
  readonly isSpreadOut: boolean;
  readonly network: Heights;
  readonly lanes: Heights;
}

/** The heights in a window that is 650 pixels high. */
const SHORT_WINDOW_HEIGHTS = { network: 150, lanes: 192 };

export function getDiagramSizes(scenario: Scenario): DiagramSizes {
  const hasManyLanes = scenario.nodes.length > 4;
  const isSpreadOut = hasManyLanes || !isSingleRow(scenario);
  return {
    hasManyLanes,
    isSpreadOut,
    network: {
      preferred: isSpreadOut ? 250 : 206,
      shortWindow: SHORT_WINDOW_HEIGHTS.network,
      phone: isSpreadOut ? 190 : 116,
    },
    lanes: {
      preferred: hasManyLanes ? 232 : 213,
      shortWindow: SHORT_WINDOW_HEIGHTS.lanes,
      phone: hasManyLanes ? 190 : 176,
    },
  };
}
