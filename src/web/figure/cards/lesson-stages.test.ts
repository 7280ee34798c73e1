import { describe, expect, it } from 'vitest';
import { sampledLessons } from '#/course/results/lesson-results.fixture';
import { loadProtocol } from '#/protocols/load-protocol';
import { Player } from '#/web/player';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import { checkStage } from './check-stage.fixture';
import { getStageMessages } from './stage-messages';

describe.each(sampledLessons.filter(([, { scene }]) => !scene))('the cards of %s', (_, scenario) => {
  it('fits every window size without truncating text', async () => {
    expect(checkStage(scenario, await loadProtocol(scenario.protocol), 0)).toEqual([]);
  });

  it('opens with a message in flight', async () => {
    const run = new Player({
      scenario,
      module: await loadProtocol(scenario.protocol),
      ticker: new ManualTicker(),
    });
    expect(getStageMessages(run).filter(({ style }) => style !== 'lost')).not.toEqual([]);
  });
});
