/** The `freeze` option detects handlers that mutate sent or persisted values, or send non-JSON data. */

import { describe, expect, it } from 'vitest';
import { SimulationError } from '../errors';
import type { Context, Protocol } from '../protocol';
import { ring, ringConfig } from '../testing/ring-protocol.fixture';
import { shop, shopConfig } from '../testing/shop-protocol.fixture';
import { type Json, nodeId } from '../values';
import { Simulation } from './simulation';

const [a, b] = [nodeId('a'), nodeId('b')];

/** Creates two nodes, of which the first runs `action` on initialization. */
function createFrozenRun(
  action: (ctx: Context) => void,
  onMessage: Protocol['roles'][string]['onMessage'] = () => {},
): Simulation {
  const roles = { first: { init: action }, second: { init: () => ({}), onMessage } };
  const nodes = [
    { id: b, role: 'second' },
    { id: a, role: 'first' },
  ];
  const config = { seed: 1, nodes, links: [{ between: [a, b] as const }] };
  return new Simulation(config, { name: 'test', assumes: [], params: {}, roles }, { freeze: true });
}

describe('the freeze option', () => {
  it('throws if a body is mutated after sending', () => {
    const action = (ctx: Context) => {
      const body = { n: 1 };
      ctx.send(b, 'hello', body);
      body.n = 2;
    };
    expect(() => createFrozenRun(action)).toThrow(TypeError);
  });

  it('throws if a received body is mutated at any depth', () => {
    const simulation = createFrozenRun(
      (ctx) => ctx.send(b, 'hello', { list: [{ n: 1 }] }),
      (_, __, message) => {
        for (const item of (message.body as { list: { n: number }[] }).list) item.n = 2;
      },
    );
    expect(() => simulation.run()).toThrow(TypeError);
  });

  it('throws if a persisted value is mutated', () => {
    const action = (ctx: Context) => {
      const value = [1];
      ctx.persist('list', value);
      value.push(2);
    };
    expect(() => createFrozenRun(action)).toThrow(TypeError);
  });

  it('throws if a list read from disk is mutated', () => {
    const action = (ctx: Context) => {
      ctx.append('list', 1);
      (ctx.durable('list') as Json[]).push(2);
    };
    expect(() => createFrozenRun(action)).toThrow(TypeError);
  });

  it.each<[string, unknown]>([
    ['a map', new Map()],
    ['a function', () => 1],
    ['a date', new Date(0)],
    ['NaN', Number.NaN],
    ['a nested infinity', { n: Number.POSITIVE_INFINITY }],
  ])('throws if a handler sends %s', (_, body) => {
    expect(() => createFrozenRun((ctx) => ctx.send(b, 'hello', body as Json))).toThrow(SimulationError);
  });

  it('allows sending, persisting and appending fresh values', () => {
    const simulation = createFrozenRun(
      (ctx) => {
        ctx.append('list', { n: 1 });
        ctx.send(b, 'hello', { list: ctx.durable('list') as Json });
        ctx.append('list', { n: 2 });
      },
      (ctx, state, message) => {
        Object.assign(state as object, { last: message.body });
        ctx.persist('last', message.body);
      },
    );
    simulation.run();
    const [second, first] = simulation.view().nodes;
    expect(second?.state).toEqual({ last: { list: [{ n: 1 }] } });
    expect(first?.durable).toEqual({ list: [{ n: 1 }, { n: 2 }] });
  });
});

it('freezing does not change the trace or the digest', () => {
  for (const seed of [1, 2, 3]) {
    const unfrozenRuns = [
      new Simulation(ringConfig(seed), ring).run(),
      new Simulation(shopConfig(seed), shop).run(),
    ];
    const frozenRuns = [
      new Simulation(ringConfig(seed), ring, { freeze: true }).run(),
      new Simulation(shopConfig(seed), shop, { freeze: true }).run(),
    ];
    expect(frozenRuns.map((run) => run.digest)).toEqual(unfrozenRuns.map((run) => run.digest));
    expect(frozenRuns.map((run) => run.trace)).toEqual(unfrozenRuns.map((run) => run.trace));
  }
});
