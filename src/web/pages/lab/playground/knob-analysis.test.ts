import { expect, it, vi } from 'vitest';
import { createPlaygroundScenario } from '#/engine/scenario/playground-scenario';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import circuitBreakerData from '#/protocols/service/scenarios/circuit-breaker';
import type { KnobEffect } from '#/web/figure';
import { nullTicker, Player } from '#/web/player';
import * as jobs from '#/web/workers/simulation-jobs';
import { createTestClient } from '#/web/workers/test-client.fixture';
import { adviseOnChange, createKnobEffectSource } from './knob-analysis';

const payments: Scenario = schema.parse(circuitBreakerData);
const service = await loadProtocol('service');

const createPlayer = () =>
  new Player({
    scenario: payments,
    playground: createPlaygroundScenario(payments, service),
    module: service,
    ticker: nullTicker,
  });

it('names the prerequisite when a changed setting has no effect', async () => {
  const player = createPlayer();
  const { client } = createTestClient(jobs);
  const run = vi.spyOn(client, 'run');
  const waitForAnalysis = async (count: number) => {
    await expect.poll(() => run.mock.results.length).toBe(count);
    await run.mock.results.at(-1)?.value;
  };
  const stopAdvice = adviseOnChange(player, client);
  player.runUntil('end');
  player.setKnobs({ failures: 2 }, true);
  player.setKnobs({ failures: 2 });
  await waitForAnalysis(1);
  expect(player.store.getState().noEffect).toBe('Changes nothing yet. First switch “Circuit breaker” on.');
  player.setKnobs({ breaker: true });
  await waitForAnalysis(2);
  expect(player.store.getState().noEffect).toBe(false);
  stopAdvice();
  vi.useFakeTimers();
  player.setKnobs({ breaker: false });
  expect(vi.getTimerCount()).toBe(0);
  vi.useRealTimers();
});

it('shows every setting when no worker is available', async () => {
  const player = createPlayer();
  const statuses: (KnobEffect | 'all')[] = [];
  createKnobEffectSource(player).analyze((status) => statuses.push(status));
  await expect.poll(() => statuses).toContain('all');
  expect(statuses).toEqual([...player.scenario.knobs.map(({ id }) => ({ id, isIneffective: false })), 'all']);
});
