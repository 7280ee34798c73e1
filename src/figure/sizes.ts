/** How high the pictures of a figure would like to be, as the style sheet has it: for a server, which can't measure. */

import type { Scenario } from '#/scenario/schema/scenario';
import type { EarlyHeights } from './network/EarlyPictures';
import { isRow } from './network/places';

interface Heights extends EarlyHeights {
  readonly wanted: number;
}

export interface Sizes {
  /** Whether there are so many lanes that they need more room, */
  readonly many: boolean;
  /** and whether the network does: nodes in a row need less. */
  readonly spread: boolean;
  readonly network: Heights;
  readonly lanes: Heights;
}

/** In a window that is 650 pixels high. */
const LOW = { network: 150, lanes: 192 };

export function sizesOf(scenario: Scenario): Sizes {
  const many = scenario.nodes.length > 4;
  const spread = many || !isRow(scenario);
  return {
    many,
    spread,
    network: { wanted: spread ? 250 : 206, low: LOW.network, phone: spread ? 190 : 116 },
    lanes: { wanted: many ? 232 : 213, low: LOW.lanes, phone: many ? 190 : 176 },
  };
}
