import { expect, it } from 'vitest';
import scenarioData from '#/catalogue/time/scenarios/clock-store';
import { runToEnd } from '#/scenario/finished-run';
import { loadProtocol } from '#/scenario/protocol';
import { getResult } from '#/scenario/result';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { nodeId } from '#/sim';

const module = await loadProtocol('clock-store');
const scenario = schema.parse({ ...scenarioData, params: { roam: true, gossipUs: 0 } }) as Scenario;
const write = (at: number, value: number) => ({ at, node: 'alice', op: { f: 'write', value } });

/** Returns the summary outcome of a run that stops at `atUs`. */
function getOutcome(atUs: number, skewMs: number, overrides: Partial<Scenario> = {}): string | undefined {
  const nodes = scenario.nodes.map((n) => (n.id === 'B' ? { ...n, offsetUs: skewMs * 1_000 } : n));
  const workload = [write(1_500_000, 1), write(1_600_000, 2)] as Scenario['workload'];
  const run = { ...scenario, nodes, workload, stop: { atUs }, ...overrides };
  return getResult(run, module, { ...runToEnd(run, module), metrics: null })?.outcome;
}

it('follows a write from invocation to full replication', () => {
  expect([1_400_000, 1_501_000, 1_535_000, 1_590_000].map((at) => getOutcome(at, 0))).toEqual([
    'nothing written',
    'writing',
    'spreading',
    'kept',
  ]);
});

it('reports a lost write only if an older one replaced it', () => {
  expect([getOutcome(1_800_000, 0), getOutcome(1_800_000, -50), getOutcome(1_800_000, -200)]).toEqual([
    'kept',
    'kept',
    'lost',
  ]);
});

it('reports disagreement if the update never arrived', () => {
  const links = [{ from: nodeId('B'), to: nodeId('A') }];
  const script: Scenario['script'] = [{ at: 1_550_000, command: { verb: 'cut', links } }];
  expect(getOutcome(1_900_000, 0, { script })).toBe('apart');
});
