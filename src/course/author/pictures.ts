/** The authoring API for `pictures.ts`. Apart from `index.ts`, because only Node evaluates it. */

import { callTree } from '../pictures/call-tree/call-tree';
import { causality } from '../pictures/causality/causality';
import { crashPoint } from '../pictures/crash-point';
import { curve } from '../pictures/curve/curve';
import { failureGrid } from '../pictures/failure-grid';
import { grid } from '../pictures/grid';
import { history } from '../pictures/history/history';
import { interleaving } from '../pictures/interleaving';
import { logs, logsByFormula } from '../pictures/logs';
import { quorums } from '../pictures/quorums';
import { timeline } from '../pictures/timeline/timeline';
import { twoWorlds } from '../pictures/two-worlds';

export { formatCount, formatDuration } from '#/engine/text';
export type { Span } from '../pictures/call-tree/call-tree';
export { findCalls } from '../pictures/call-tree/calls';
export type { PictureCard, Token } from '../pictures/cards';
export { control } from '../pictures/controls';
export type { Wording } from '../pictures/definition';
export type { LogEntry, LogRow } from '../pictures/log-rows';
export type { PictureRun } from '../pictures/picture-run';
export { still } from '../pictures/still';

/** One builder for each kind. `web/pictures/load-kind.ts` has their components. */
export const picture = {
  callTree,
  causality,
  crashPoint,
  curve,
  failureGrid,
  grid,
  history,
  interleaving,
  logs,
  logsByFormula,
  quorums,
  timeline,
  twoWorlds,
};
