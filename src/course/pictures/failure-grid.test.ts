import { assert, expect, it } from 'vitest';
import { computeFailureTable } from '#/engine/analysis/failure-table';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { scenario as scenarioSchema } from '#/engine/scenario/schema/scenario';
import { openLink } from '#/engine/share-links/open';
import outbox from '#/protocols/checkout/scenarios/outbox';
import { loadProtocol } from '#/protocols/load-protocol';
import { ScenarioRunner } from '../verify/scenario-runner';
import { computePicture } from './compute-picture';
import { failureGrid } from './failure-grid';

it('shows each cell of the failure table, and links to its run', async () => {
  const scenario = scenarioSchema.parse(outbox);
  const module = await loadProtocol(scenario.protocol);
  const rows = Object.fromEntries(scenario.nodes.map(({ id }) => [id, id]));
  const { frames } = computePicture(
    failureGrid({ rows, start: ['shop', 'crash'], variant: () => ({}), caption: '', checks: [] }),
    new ScenarioRunner(scenario, module),
  ).picture;
  const { cells } = computeFailureTable(scenario, module);
  expect(frames).toHaveLength(cells.length);
  for (const [i, { result, commands }] of cells.entries()) {
    expect(frames[i]?.verdict).toMatchObject({
      status: result.status,
      headline: expect.stringContaining(result.text),
    });
    const link = await openLink(
      frames[i]?.links[0]?.hash ?? '',
      { scenarios: { [scenario.name]: scenario } },
      loadProtocol,
    );
    assert(link.ok);
    const { steps } = link.payload;
    expect(steps).toMatchObject(commands);
    expect(getResult(scenario, module, simulateFullRun(scenario, module, {}, steps))).toEqual(result);
  }
});
