/** The player and a full run must agree on how a run ends. */

import { expect, it } from 'vitest';
import { sampledLessons } from '#/course/results/lesson-results.fixture';
import { judgeWithRepair } from '#/engine/results/judge-with-repair';
import { getFaultCommands, NODE_FAULTS } from '#/engine/scenario/faults';
import { sample } from '#/engine/sim/testing/sample.fixture';
import { loadProtocol } from '#/protocols/load-protocol';
import { nullTicker } from './frame-loop';
import { Player } from './player';

it.each(sampledLessons)('%s: each cell of the failure table plays to its own result', async (_, scenario) => {
  const module = await loadProtocol(scenario.protocol);
  const cells = scenario.nodes.flatMap(({ id }) =>
    NODE_FAULTS.map((fault) => getFaultCommands(scenario, id, fault)),
  );
  for (const faults of [[], ...sample(cells, module.meter ? 9 : 5)]) {
    const { commands, result } = judgeWithRepair(scenario, module, {}, faults);
    const player = new Player({ scenario, module, commands, ticker: nullTicker });
    player.seek(player.endUs);
    expect(player.result(), JSON.stringify(commands)).toEqual(result);
  }
});
