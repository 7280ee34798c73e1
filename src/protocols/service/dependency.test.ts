import { describe, expect, it } from 'vitest';
import { getNodeState } from '#/engine/contracts/selectors';
import { type Command, nodeId, Simulation } from '#/engine/sim';
import { second } from '#/engine/units';
import { service } from '.';
import { findBrokenLaws } from './accounting.fixture';
import type { ClientState } from './client';
import type { DependencyState } from './dependency';
import { getJobs, type ServerState } from './server';

const [customers, readers, shop, reviews] = [
  nodeId('customers'),
  nodeId('readers'),
  nodeId('shop'),
  nodeId('reviews'),
];

/** By default a lookup takes 10 s, which is longer than the run. */
function run(params: Record<string, string | number> = {}, script: readonly [number, Command][] = []) {
  const simulation = new Simulation(
    {
      seed: 1,
      nodes: [
        { id: customers, role: 'client' },
        { id: readers, role: 'client' },
        { id: shop, role: 'service' },
        { id: reviews, role: 'dependency' },
      ],
      links: [customers, readers, reviews].map((id) => ({ between: [id, shop] as const })),
      params: {
        callsPerSecond: 20,
        retries: 0,
        timeoutUs: second,
        heavyClient: 'readers',
        workers: 4,
        workUs: 10_000,
        workDistribution: 'constant',
        heavyFactor: 1_000,
        ...params,
      },
      script: script.map(([at, command]) => ({ at, command })),
      stop: { atUs: 5 * second },
    },
    service.protocol,
    { freeze: true },
  ).run();
  const view = simulation.view();
  const violated = findBrokenLaws(view);
  expect(violated).toEqual([]);
  return {
    view,
    /** The compartment of each worker that waits for the dependency. */
    blockedWorkers: getJobs(getNodeState<ServerState>(view.nodes[2]))
      .running.filter(({ heavy }) => heavy)
      .map(({ pool }) => pool),
    failingClients: view.nodes
      .filter((node) => getNodeState<ClientState>(node)?.abandoned)
      .map(({ id }) => id),
  };
}

describe('a slow dependency', () => {
  it('blocks every worker of a shared pool, so that unrelated calls fail', () => {
    const { blockedWorkers, failingClients } = run();
    expect(blockedWorkers).toEqual(['all', 'all', 'all', 'all']);
    expect(failingClients).toEqual([customers, readers]);
  });
  it('blocks only its own compartment when the pool is split', () => {
    const { blockedWorkers, failingClients } = run({ layout: 'split', heavyWorkers: 1 });
    expect(blockedWorkers).toEqual(['heavy']);
    expect(failingClients).toEqual([readers]);
  });
  it('causes no failures while it is fast', () => {
    expect(run({ heavyFactor: 1 }).failingClients).toEqual([]);
  });
  it('blocks a worker forever if its reply is lost, and lookups have no timeout', () => {
    const { blockedWorkers } = run({ heavyFactor: 1 }, [
      [second, { verb: 'cut', links: [{ from: reviews, to: shop }] }],
    ]);
    expect(blockedWorkers).toEqual(['all', 'all', 'all', 'all']);
  });
  it('frees the workers after a repair if lookups have a timeout', () => {
    const links = [{ from: reviews, to: shop }];
    const countBlocked = (lookupTimeoutUs: number) =>
      run({ heavyFactor: 1, lookupTimeoutUs }, [
        [second, { verb: 'cut', links }],
        [2 * second, { verb: 'heal', links }],
      ]).blockedWorkers.length;
    expect(countBlocked(0)).toBe(4);
    expect(countBlocked(second)).toBeLessThan(4);
  });
});

it('sends lookups only for calls of the heavy client', () => {
  const countLookups = ({ view }: ReturnType<typeof run>) =>
    getNodeState<DependencyState>(view.nodes[3])?.received;
  expect(countLookups(run({ heavyFactor: 1 }))).toBeGreaterThan(50);
  expect(countLookups(run({ heavyFactor: 1, heavyClient: '' }))).toBe(0);
});
