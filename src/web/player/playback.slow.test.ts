import { expect, it } from 'vitest';
import { sampledLessons } from '#/course/results/lesson-results.fixture';
import { getFaultDefaults } from '#/engine/scenario/faults';
import { loadProtocol } from '#/protocols/load-protocol';
import { ManualTicker } from './manual-ticker.fixture';
import { Player } from './player';
import { seekToEnd } from './seek-to-end.fixture';

it.each(sampledLessons)('%s: a crash and a late restart end alike at any frame rate', async (_, scenario) => {
  const module = await loadProtocol(scenario.protocol);

  /** @param frameMs Null to seek instead of playing. */
  function crashAndRestart(node: (typeof scenario.nodes)[number]['id'], frameMs: number | null) {
    const ticker = new ManualTicker();
    const player = new Player({ scenario, module, ticker });
    function finish() {
      if (frameMs === null) seekToEnd(player);
      else while (ticker.isPending) ticker.next(frameMs);
      const { index, at, hasEnded, simulationError } = player.store.getState();
      return { index, at, hasEnded, simulationError, result: player.result(false).text };
    }
    const at = getFaultDefaults(scenario).atUs;
    player.tries?.play({ commands: [{ at, command: { verb: 'crash', node, disk: 'kept' } }] });
    const crashed = finish();
    const rejection = player.dispatch({ verb: 'restart', node });
    player.playAfterChange();
    return { crashed, rejection, restarted: finish() };
  }

  // A load scenario takes seconds for each run.
  for (const { id } of module.meter ? scenario.nodes.slice(0, 1) : scenario.nodes) {
    const sought = crashAndRestart(id, null);
    expect(sought.rejection, id).toBeNull();
    for (const frameMs of [17, 50, 100])
      expect(crashAndRestart(id, frameMs), `${id}, ${frameMs} ms`).toEqual(sought);
  }
});
