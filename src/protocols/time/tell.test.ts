/** The sentence about the newest write, at every stage of its way and for each way in which it can end. */

import { expect, it } from 'vitest';
import scenarioData from '#/catalogue/time/scenarios/clock-store';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';

const module = await loadProtocol('clock-store');
const world = schema.parse({ ...scenarioData, params: { roam: true, gossipUs: 0 } }) as Scenario;
const write = (at: number, value: number) => ({ at, node: 'alice', op: { f: 'write', value } });

/** What is said at the end of a run that stops then. */
function said(atUs: number, skewMs: number, more: Partial<Scenario> = {}): string | undefined {
  const nodes = world.nodes.map((n) => (n.id === 'B' ? { ...n, offsetUs: skewMs * 1_000 } : n));
  const workload = [write(1_500_000, 1), write(1_600_000, 2)] as Scenario['workload'];
  const run = { ...world, nodes, workload, stop: { atUs }, ...more };
  return resultAt(run, module, { ...finish(run, module), metrics: null })?.outcome;
}

it('follows a write from the call to the last replica', () => {
  expect([1_400_000, 1_501_000, 1_535_000, 1_590_000].map((at) => said(at, 0))).toEqual([
    'nothing written',
    'writing',
    'spreading',
    'kept',
  ]);
});

it('says that the newest write is gone only where an older one has its place', () => {
  expect([said(1_800_000, 0), said(1_800_000, -50), said(1_800_000, -200)]).toEqual(['kept', 'kept', 'lost']);
});

it('says that the replicas disagree where the update never came', () => {
  const links = [{ from: 'B', to: 'A' }];
  const script = [{ at: 1_550_000, command: { verb: 'cut', links } }] as unknown as Scenario['script'];
  expect(said(1_900_000, 0, { script })).toBe('apart');
});
