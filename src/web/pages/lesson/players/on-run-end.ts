import { type FinishedRun, toFinishedRun } from '#/engine/scenario/finished-run';
import { type Player, toSavedRun } from '#/web/player';
import type { SavedRun } from '#/web/progress/answer';

/** Calls `listener` each time the player reaches the end of a run. Returns an unsubscribe function. */
export function onRunEnd(
  player: Player,
  listener: (run: FinishedRun, savedRun: SavedRun) => void,
): () => void {
  let reportedRevision: number | null = null;
  const checkEnd = (): void => {
    const { hasEnded, revision, mode } = player.store.getState();
    if (!hasEnded || mode === 'seeking') {
      if (!hasEnded) reportedRevision = null;
      return;
    }
    if (revision === reportedRevision) return;
    const result = getRunResult(player);
    if (!result) return;
    reportedRevision = revision;
    listener(result, toSavedRun(player));
  };
  checkEnd();
  return player.store.subscribe(checkEnd);
}

/** Returns the complete result, including events after the end of playback, or null if it isn't available yet. */
function getRunResult(player: Player): FinishedRun | null {
  const { nodes } = player.scenario;
  const lookahead = player.lookahead();
  if (lookahead) return toFinishedRun({ nodes, ...lookahead, metrics: null });
  const metrics = player.finalMetrics();
  // The metrics code loads lazily. The store notifies when it is ready.
  if (player.isMetered && metrics === null) return null;
  const trace = player.trace();
  return toFinishedRun({
    nodes,
    // Long runs retain only the tail of the trace.
    trace: trace[0]?.id === 0 ? trace : null,
    view: player.view(),
    operations: player.operations(),
    history: player.history(),
    metrics,
    checkpoint: player.checkpoint(),
  });
}
