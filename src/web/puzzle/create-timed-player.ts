import type { RunSetup } from '#/course/puzzles/live';
import type { ProtocolModule } from '#/engine/contracts';
import { type FinishedRun, runToEnd, toFinishedRun } from '#/engine/runs/finished-run';
import { extractHistory, firstEntryId, type Micros } from '#/engine/sim';
import { animationTicker, Player } from '#/web/player';
import { attachMetrics } from '#/web/player/attach-metrics';

/** A long `seek` takes several frames, so words would be ahead of the picture, and out of sight it would never end. */
export function seekAtOnce(player: Player, atUs: Micros): void {
  player.recording.advance(atUs);
  player.seek(atUs);
}

/**
 * Returns a paused player for a run that plays in time.
 * @param atUs Where it stands. Defaults to where a try starts. Any time after the run's end gives its last frame.
 */
export function createTimedPlayer(
  { scenario, variant, commands }: RunSetup,
  module: ProtocolModule,
  atUs: Micros = scenario.tryStartUs ?? 0,
): Player {
  const player = new Player({
    scenario,
    module,
    variant,
    opening: { atUs: 0 },
    ticker: animationTicker,
    recordsTries: false,
    attachMetrics,
  });
  if (commands.length > 0) player.tries?.show({ commands }, 0);
  seekAtOnce(player, Math.min(atUs, player.timeScale().end));
  return player;
}

/** Returns what `runToEnd` would, from the events that a player of `setup` has recorded anyway. Its cursor stays. */
export function readFinishedRun(player: Player, { scenario, variant, commands }: RunSetup): FinishedRun {
  const { recording, module } = player;
  const end = recording.advance();
  // A player leaves out rejected commands and the start of a very long trace, and it hides errors.
  if (recording.skipped.length > 0 || firstEntryId(recording.trace) > 0 || recording.getError() !== null)
    return runToEnd(scenario, module, variant, commands);
  const history = recording.historyAt(end);
  const isAtEnd = player.store.getState().index === end;
  return toFinishedRun({
    nodes: scenario.nodes,
    metrics: player.finalMetrics(),
    view: recording.viewAt(end),
    operations: extractHistory(history).operations,
    history,
    checkpoint: (isAtEnd && player.checkpoint()) || recording.checkpointAtFrontier(),
    trace: recording.trace,
  });
}
