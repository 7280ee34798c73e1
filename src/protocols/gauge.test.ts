import { expect, it } from 'vitest';
import cascading from '#/catalogue/cascade/scenarios/cascading';
import serviceScenario from '#/catalogue/service/scenarios/service';
import { buildConfig } from '#/scenario/build-config';
import { scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { nodeId, Recording } from '#/sim';
import { cascade } from './cascade';
import type { ProtocolModule } from './module';
import { service } from './service';

function runUntil(module: ProtocolModule, scenario: unknown, atUs: number, variant: Variant = {}) {
  const recording = new Recording(buildConfig(schema.parse(scenario), module, variant), module.protocol);
  const view = recording.viewAt(0, recording.advance(0, atUs));
  return { view, gauge: (node: string) => module.gauge?.(view, nodeId(node)) };
}

it('reports a service’s busy workers and queue length, matching its description', () => {
  const { view, gauge } = runUntil(service, serviceScenario, 7_000_000, { knobs: { rate: 40 } });
  const reading = gauge('service');
  expect(reading).toMatchObject({ workers: 2, queueCapacity: 20, busy: 2 });
  expect(reading?.waiting).toBeGreaterThan(5);
  const nodeLabel = view.nodes.find(({ id }) => id === 'service')?.label;
  expect(nodeLabel).toBe(`${reading?.busy} at work, ${reading?.waiting} waiting`);
  expect(gauge('client')).toBeNull();
});

it('doubles the queue capacity of a service with split pools', () => {
  const { gauge } = runUntil(service, serviceScenario, 1_000_000, { knobs: { layout: 'split' } });
  expect(gauge('service')).toMatchObject({ workers: 2, queueCapacity: 40 });
});

it('reports workers for each tier of a cascade, and none for users', () => {
  const { gauge } = runUntil(cascade, cascading, 300_000);
  expect(gauge('web')?.workers).toBeGreaterThan(gauge('database')?.workers ?? 0);
  expect(gauge('users')).toBeNull();
});
