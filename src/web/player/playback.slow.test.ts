import { expect, it } from 'vitest';
import { sampledLessons } from '#/course/results/lesson-results.fixture';
import { getFaultDefaults } from '#/engine/scenario/faults';
import { loadProtocol } from '#/protocols/load-protocol';
import { ManualTicker } from './manual-ticker.fixture';
import { Player } from './player';

it.each(sampledLessons)('%s: a crash and a late restart end alike at any frame rate', async (_, scenario) => {
  const module = await loadProtocol(scenario.protocol);
  const { id: node } = scenario.nodes.at(-1) ?? expect.fail('No node.');
  const commands = [
    { at: getFaultDefaults(scenario).atUs, command: { verb: 'crash', node, disk: 'kept' } },
    { at: scenario.stop.atUs, command: { verb: 'restart', node } },
  ] as const;
  const ticker = new ManualTicker();
  const player = new Player({ scenario, module, commands, ticker });
  player.seek(player.endUs);
  const sought = player.store.getState();
  expect(player.error).toBeNull();
  expect(sought.at).toBeGreaterThan(scenario.stop.atUs);
  for (const frameMs of [17, 50, 100]) {
    player.play();
    expect(player.store.getState().hasEnded).toBe(false);
    while (ticker.isPending) ticker.next(frameMs);
    expect(player.store.getState(), `${frameMs} ms`).toEqual(sought);
  }
});
