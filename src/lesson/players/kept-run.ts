/** The moment at which a run is over and can be judged. */

import { keptRunOf, type Player, replay } from '#/player';
import { type Finished, finished } from '#/scenario/finish';
import type { KeptRun } from '../questions/answer';

export { keptRunOf, replay };

/** Calls `hear` each time the cursor comes to the end of a run, with all that came of it. */
export function onEnd(player: Player, hear: (run: Finished, kept: KeptRun) => void): () => void {
  let heard = '';
  const listen = (): void => {
    const { ended, branch, run, mode } = player.store.getState();
    if (!ended || mode === 'seeking') {
      if (!ended) heard = '';
      return;
    }
    const end = `${run}:${branch}:${player.recording.branch(branch).steps.length}`;
    if (end === heard) return;
    const found = wholeOf(player);
    if (!found) return;
    heard = end;
    hear(found, keptRunOf(player));
  };
  listen();
  return player.store.subscribe(listen);
}

/** Also what comes after the last moment worth watching counts. Null while it is not known yet. */
function wholeOf(player: Player): Finished | null {
  const { nodes } = player.scenario;
  const ahead = player.ahead();
  if (ahead) return finished({ nodes, ...ahead, metrics: null });
  const metrics = player.metricsOfWhole();
  // What counts load is fetched; the store says when it is there.
  if (player.metered && metrics === null) return null;
  const trace = player.trace();
  return finished({
    nodes,
    // Of a long run only the end is kept.
    trace: trace[0]?.id === 0 ? trace : null,
    view: player.view(),
    operations: player.operations(),
    metrics,
  });
}
