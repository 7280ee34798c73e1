/** What has happened and isn't on the screen yet: it is on its way, or nobody has asked, or it got lost. */

import type { View } from '#/sim';
import { statesOf } from '../by-role';
import type { ScreenState } from './screen';
import type { SourceState } from './source';

/** A screen that never asks learns nothing more once no message is under way. The run may end there, so no clock says so. */
const learnsMore = (view: View): boolean => view.params.learns !== 'is told' || view.messages.length > 0;

/** The latest news that the screen lacks, and for how long it has, or will; null where it shows the latest. */
export function unseenIn(view: View): { readonly what: string; readonly forUs: number } | null {
  const source = statesOf<SourceState>(view, 'source')[0];
  const shown = statesOf<ScreenState>(view, 'screen')[0]?.shows?.n ?? 0;
  if (source === undefined || source.sent <= shown) return null;
  const forUs = learnsMore(view) ? view.at - source.at : Number.POSITIVE_INFINITY;
  return { what: source.what ?? 'news', forUs };
}

/** How long news has taken at most until it was shown; what isn't shown yet counts as long as it has taken so far. */
export function latestIn(view: View): number {
  const shown = statesOf<ScreenState>(view, 'screen')[0]?.latestUs ?? 0;
  return Math.max(shown, unseenIn(view)?.forUs ?? 0);
}
