/**
 * A fake meter (the part of a protocol that reports load). Each entry of its trace encodes one reading: a
 * call to a `LoadListener` method.
 */

import type { LoadListener, Meter } from '#/engine/contracts';
import { type Entry, type Micros, type NodeId, nodeId, type SimulationConfig } from '#/engine/sim';
import type { Metrics } from './buckets';
import { createMetricsAccumulator, type MetricsAccumulator } from './metrics-accumulator';

type Reading = {
  [K in keyof LoadListener]: readonly [method: K, ...args: Parameters<LoadListener[K]>];
}[keyof LoadListener];
export type TimedReading =
  | readonly [at: Micros, ...reading: Reading]
  | readonly [at: Micros, method: 'crash', node: NodeId];

export const [user, frontend, backend] = ['user', 'front', 'back'].map(nodeId) as [NodeId, NodeId, NodeId];

export const toEntries = (readings: readonly TimedReading[]): readonly Entry[] =>
  readings.map(([at, method, ...args], id): Entry => {
    const common = { id, event: id, at, local: at, cause: -1 };
    if (method === 'crash')
      return { ...common, node: args[0] as NodeId, type: 'crashed', disk: 'kept', afterEffect: null };
    return { ...common, node: null, type: 'note', text: JSON.stringify([method, ...args]) };
  });

const createFakeMeter = (): Meter => ({
  process(entry, listener) {
    if (entry.type !== 'note') return;
    const [method, ...args] = JSON.parse(entry.text) as [keyof LoadListener, ...unknown[]];
    (listener[method] as (...params: unknown[]) => void)(...args);
  },
});

const config: SimulationConfig = {
  seed: 1,
  nodes: [user, frontend, backend].map((id) => ({ id, role: 'toy' })),
  links: [],
};

export const createFakeAccumulator = (widthUs: Micros): MetricsAccumulator =>
  createMetricsAccumulator({ meter: createFakeMeter }, config, widthUs) as MetricsAccumulator;

export function computeFakeMetrics(
  readings: readonly TimedReading[],
  untilUs: Micros,
  widthUs = 1000,
): Metrics {
  const state = createFakeAccumulator(widthUs);
  for (const entry of toEntries(readings)) state.addEntry(entry);
  return state.getMetrics(untilUs);
}
