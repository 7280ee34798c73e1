import { describe, expect, it } from 'vitest';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import type { Command } from '#/engine/sim';
import homeData from '#/protocols/failure-detector/scenarios/home';
import { loadProtocol } from '#/protocols/load-protocol';
import { nullTicker, Player, type Ticker } from './index';
import { ManualTicker } from './manual-ticker.fixture';
import { seekToEnd } from './seek-to-end.fixture';

const baseScenario: Scenario = schema.parse(homeData);
const failingScenario: Scenario = {
  ...baseScenario,
  params: { ...baseScenario.params, repeats: true },
  stop: { atUs: 8_000_000 },
};
// Drop the parameter minimums, so that a zero interval is accepted and the simulation fails.
const { minimums: _, ...module } = await loadProtocol('failure-detector');
const zeroInterval: Command = { verb: 'set', param: 'intervalUs', value: 0 };
const createPlayer = (ticker: Ticker = nullTicker) =>
  new Player({ scenario: failingScenario, module, ticker });

describe('a simulation error', () => {
  it('pauses playback and reports the error', () => {
    const ticker = new ManualTicker();
    const player = createPlayer(ticker);
    player.dispatch(zeroInterval);
    player.play();
    for (let ms = 0; ms < 20_000 && ticker.isPending; ms += 50) ticker.next(50);
    const { mode, isComplete, simulationError } = player.store.getState();
    expect({ mode, isComplete }).toEqual({ mode: 'paused', isComplete: true });
    expect(simulationError).toMatch(/^More than 10000 events happened at the same moment, \d+ ms: .*\.$/);
  });

  it('is reported without throwing when seeking', () => {
    const player = createPlayer();
    player.dispatch(zeroInterval);
    seekToEnd(player);
    expect(player.store.getState().simulationError).toContain('something repeats without a pause');
  });

  it('is hidden before its position, and cleared by undo', () => {
    const player = createPlayer();
    player.dispatch(zeroInterval);
    seekToEnd(player);
    player.stepBack();
    expect(player.store.getState().simulationError).toBeNull();
    player.tries?.undo();
    seekToEnd(player);
    expect(player.store.getState()).toMatchObject({ simulationError: null, isComplete: true });
    expect(player.now()).toBeGreaterThan(failingScenario.stop.atUs - 1_000_000);
  });
});
