/**
 * Every job that runs a protocol. They share one worker bundle, because each bundle contains all protocols.
 * A lesson's failure table starts this worker, so the other jobs import their code on demand.
 */

import type { BreakPuzzle } from '#/course/schema/puzzle';
import type { FailureTable } from '#/engine/analysis/failure-table';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import type { JobContext } from './jobs';

/** Computes a failure table, and reports it after each cell. */
export async function computeFailures(
  { scenario, variant }: { readonly scenario: Scenario; readonly variant?: Variant },
  { report, yieldToPage }: JobContext<FailureTable>,
): Promise<FailureTable> {
  const { computeFailureTable } = await import('#/engine/analysis/failure-table');
  let table: FailureTable | undefined;
  for (table of computeFailureTable(scenario, await loadProtocol(scenario.protocol), variant)) {
    report(table);
    await yieldToPage?.();
  }
  return table as FailureTable;
}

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
