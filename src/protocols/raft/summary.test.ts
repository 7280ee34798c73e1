import { expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { runToEnd } from '#/scenario/finished-run';
import { loadProtocol } from '#/scenario/protocol';
import { getResult } from '#/scenario/result';
import { scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { nodeId } from '#/sim';

const raft = await loadProtocol('raft');
const scenarioNames = ['raft', 'raft-figure-7', 'raft-figure-8', 'raft-lease', 'raft-members'] as const;
const fiveServers = schema.parse(await scenarioLoaders.raft());

const summarizeAt = (atUs: number, variant: Variant = {}, scenario = fiveServers) => {
  const truncated = { ...scenario, stop: { atUs } };
  return getResult(truncated, raft, { ...runToEnd(truncated, raft, variant), metrics: null });
};
const withCrashes = (...servers: string[]): Variant => ({
  script: servers.map((node) => ({ at: 0, command: { verb: 'crash', node: nodeId(node), disk: 'kept' } })),
  workload: [],
});

it.each(scenarioNames)('summarizes %s in at most 60 characters throughout the run', async (name) => {
  const scenario = schema.parse(await scenarioLoaders[name]());
  const summaries = Array.from({ length: 20 }, (_, i) =>
    summarizeAt(((i + 1) * scenario.stop.atUs) / 20, {}, scenario),
  );
  const invalid = summaries.filter((s) => !s || s.text.length > 60 || /[{}]|undefined|null|NaN/.test(s.text));
  expect(invalid).toEqual([]);
});

it('reports the leader, and that no election is possible with a majority down', () => {
  expect(summarizeAt(1_000, { workload: [] })?.outcome).toBe('no leader yet');
  expect(summarizeAt(1_900_000, withCrashes('S4', 'S5'))?.outcome).toBe('idle');
  expect(summarizeAt(1_900_000, withCrashes('S3', 'S4', 'S5'))).toMatchObject({
    outcome: 'no quorum',
    text: 'Only two of five servers are up. Nobody can be elected.',
  });
});
