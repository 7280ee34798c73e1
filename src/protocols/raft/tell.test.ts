import { expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { scenario as schema, type Variant } from '#/scenario/schema/scenario';

const raft = await loadProtocol('raft');
const names = ['raft', 'raft-figure-7', 'raft-figure-8', 'raft-lease', 'raft-members'] as const;
const five = schema.parse(await scenarioLoaders.raft());

const at = (atUs: number, variant: Variant = {}, scenario = five) => {
  const asked = { ...scenario, stop: { atUs } };
  return resultAt(asked, raft, { ...finish(asked, raft, variant), metrics: null });
};
const crash = (...servers: string[]): Variant =>
  ({
    script: servers.map((node) => ({ at: 0, command: { verb: 'crash', node, disk: 'kept' } })),
    workload: [],
  }) as unknown as Variant;

it.each(names)('says of %s in at most 60 characters what it has come to, at every moment', async (name) => {
  const scenario = schema.parse(await scenarioLoaders[name]());
  const said = Array.from({ length: 20 }, (_, i) => at(((i + 1) * scenario.stop.atUs) / 20, {}, scenario));
  const wrong = said.filter((s) => !s || s.says.length > 60 || /[{}]|undefined|null|NaN/.test(s.says));
  expect(wrong).toEqual([]);
});

it('says who is elected, and that nobody can be once a majority is down', () => {
  expect(at(1_000, { workload: [] })?.outcome).toBe('nobody yet');
  expect(at(1_900_000, crash('S4', 'S5'))?.outcome).toBe('leads');
  expect(at(1_900_000, crash('S3', 'S4', 'S5'))).toMatchObject({
    outcome: 'too few',
    says: 'Only two of five servers are up. Nobody can be elected.',
  });
});
