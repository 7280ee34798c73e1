import { expect, it } from 'vitest';
import { shop, shopConfig } from '../testing/shop-protocol.fixture';
import type { Entry } from '../trace/entry';
import { Simulation } from './simulation';

it('a sink receives every entry without changing the run', () => {
  const traced = new Simulation(shopConfig(5), shop).run();
  const received: Entry[] = [];
  const untraced = new Simulation(shopConfig(5), shop, {
    trace: null,
    sink: (entry) => received.push(entry),
  }).run();
  expect(received.length).toBeGreaterThan(10);
  expect(received).toEqual(traced.trace);
  expect(untraced.trace).toEqual([]);
  expect([untraced.digest, untraced.entries]).toEqual([traced.digest, traced.entries]);
});

it('a sink receives only new entries after a restore', () => {
  const received: number[] = [];
  const simulation = new Simulation(shopConfig(5), shop, {
    trace: null,
    sink: ({ id }) => received.push(id),
  });
  while (simulation.index < 5) simulation.next();
  const [state, entryCount] = [simulation.checkpoint(), simulation.entries];
  simulation.run();
  const firstRunIds = received.filter((id) => id >= entryCount);
  received.length = 0;
  simulation.restore(state).run();
  expect(received).toEqual(firstRunIds);
});
