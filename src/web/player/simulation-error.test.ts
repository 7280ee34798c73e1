import { expect, it } from 'vitest';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import type { Command } from '#/engine/sim';
import homeData from '#/protocols/failure-detector/scenarios/home';
import { loadProtocol } from '#/protocols/load-protocol';
import { Player } from './index';
import { ManualTicker } from './manual-ticker.fixture';

const baseScenario: Scenario = schema.parse(homeData);
const failingScenario: Scenario = {
  ...baseScenario,
  params: { ...baseScenario.params, repeats: true },
  stop: { atUs: 8_000_000 },
};
// Drop the parameter minimums, so that a zero interval is accepted and the simulation fails.
const { minimums: _, ...module } = await loadProtocol('failure-detector');
const zeroInterval: Command = { verb: 'set', param: 'intervalUs', value: 0 };

it('reports a simulation error, and plays the run up to it', () => {
  const ticker = new ManualTicker();
  const player = new Player({
    scenario: failingScenario,
    module,
    commands: [{ at: 0, command: zeroInterval }],
    ticker,
  });
  expect(player.error).toBe('There are too many requests and messages to show.');
  player.play();
  while (ticker.isPending) ticker.next(50);
  expect(player.store.getState()).toMatchObject({ mode: 'paused', hasEnded: true });
  expect(player.now()).toBeLessThan(failingScenario.stop.atUs);
  expect(player.result).not.toThrow();
});
