import { expect, it } from 'vitest';
import { getLessonScenario } from '#/course/results/lesson-results.fixture';
import { computeFailureTable, type FailureTable } from '#/engine/analysis/failure-table';
import { loadProtocol } from '#/protocols/load-protocol';
import { summarizeFailures } from './summarize-failures';

async function summarize(slug: string, knobs = {}) {
  const scenario = getLessonScenario(slug);
  const tables = [...computeFailureTable(scenario, await loadProtocol(scenario.protocol), { knobs })];
  const table = tables.at(-1) as FailureTable;
  const { counts, safety } = summarizeFailures(table);
  expect(counts.reduce((sum, { text }) => sum + Number.parseInt(text, 10), 0)).toBe(table.cells.length);
  return {
    text: counts.map(({ text }) => text).join(),
    statuses: counts.map(({ status }) => status),
    safety,
  };
}

it('shows lost work with the bug of the outbox lesson, and none with its fix', async () => {
  expect((await summarize('outbox')).text).toMatch(/nothing \(still lost\).*loses? work/);
  const fixed = await summarize('outbox', { notification: 'outbox', deduplicates: true });
  expect(fixed.statuses).not.toContain('violated');
});

it('says that safety held only if it did in every run', async () => {
  expect((await summarize('paxos', { prepare: 'none' })).safety).toMatch(/^Safety held in all \d+ runs\.$/);
  expect((await summarize('failover')).safety).toBeNull();
});
