import { expect, it, vi } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import type { IdleWord } from '#/figure';
import { Player, stillness } from '#/player';
import { everything } from '#/scenario/everything';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import * as jobs from '#/workers/simulation-jobs';
import { createTestClient } from '#/workers/test-client.fixture';
import { adviseOnChange, idleSource } from './idle-settings';

const payments: Scenario = schema.parse(await scenarioLoaders.payments());
const service = await loadProtocol('service');

const player = () =>
  new Player({
    scenario: payments,
    offered: everything(payments, service),
    module: service,
    ticker: stillness,
  });

it('says what to do first when a setting has no effect under load', async () => {
  const subject = player();
  const { client } = createTestClient(jobs);
  const run = vi.spyOn(client, 'run');
  const waitForAnalysis = async (count: number) => {
    await vi.waitUntil(() => run.mock.results.length === count, 60_000);
    await run.mock.results.at(-1)?.value;
  };
  const stop = adviseOnChange(subject, client);
  subject.runUntil('end');
  subject.set({ failures: 2 }, true);
  subject.set({ failures: 2 });
  await waitForAnalysis(1);
  expect(subject.store.getState().unchanged).toBe('Changes nothing yet. First switch “Circuit breaker” on.');
  subject.set({ breaker: true });
  await waitForAnalysis(2);
  expect(subject.store.getState().unchanged).toBe(false);
  stop();
  vi.useFakeTimers();
  subject.set({ breaker: false });
  expect(vi.getTimerCount()).toBe(0);
  vi.useRealTimers();
});

it('shows every setting when no worker is available', async () => {
  const subject = player();
  const statuses: (IdleWord | 'all')[] = [];
  idleSource(subject).ask((status) => statuses.push(status));
  await vi.waitUntil(() => statuses.includes('all'), 60_000);
  expect(statuses).toEqual([...subject.scenario.knobs.map(({ id }) => ({ id, idle: false })), 'all']);
});
