/**
 * Every job that runs a protocol. They share one worker bundle, because each bundle contains all protocols.
 * A page needs few of them, so each job imports its code on demand.
 */

import type { BreakPuzzle } from '#/course/schema/puzzle';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import type { JobContext } from './jobs';

/** A search on the page itself must be short, because taps wait for it. */
const MAX_MAIN_THREAD_STATES = 1_000;

/** Finds out whether a Break can still be won after some moves. */
export async function findPuzzleOutlook(
  { puzzle, moves }: { readonly puzzle: BreakPuzzle; readonly moves: readonly string[] },
  { yieldToPage }: JobContext,
) {
  const { findOutlook, startBreak } = await import('#/course/puzzles/break');
  const play = startBreak(puzzle, await loadProtocol(puzzle.scenario.protocol)).replay(moves);
  return findOutlook(puzzle, play, yieldToPage && MAX_MAIN_THREAD_STATES);
}

/** Replays a shared run. The result omits the protocol module, which cannot be cloned. */
export async function replayLink({ link, scenario }: { link: string; scenario: Scenario }) {
  const { openLink } = await import('#/engine/share-links/open');
  const result = await openLink(link, { scenarios: { [scenario.name]: scenario } }, loadProtocol);
  if (!result.ok) return result;
  const { module, ...cloneable } = result;
  return cloneable;
}
