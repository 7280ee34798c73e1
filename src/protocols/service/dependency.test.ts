/** Workers that wait for another service: who has them, who gets none, and what separate pools change. */

import { describe, expect, it } from 'vitest';
import { type Command, nodeId, World } from '#/sim';
import { service } from '.';
import { ordered } from './tell-orders';

const [customers, readers, shop, reviews] = ['customers', 'readers', 'shop', 'reviews'].map(nodeId) as [
  ReturnType<typeof nodeId>,
  ReturnType<typeof nodeId>,
  ReturnType<typeof nodeId>,
  ReturnType<typeof nodeId>,
];
const second = 1_000_000;

/** Reviews take 10 s, so that whatever waits for them waits to the end. */
function run(params: Record<string, string | number> = {}, script: readonly [number, Command][] = []) {
  const world = new World(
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
        ...{ callsPerSecond: 20, retries: 0, timeoutUs: second, heavyClient: 'readers' },
        ...{ workers: 4, workUs: 10_000, workShape: 'constant', heavyTimes: 1_000, ...params },
      },
      script: script.map(([at, command]) => ({ at, command })),
      stop: { atUs: 5 * second },
    },
    service.protocol,
    { freeze: true },
  ).run();
  const view = world.view();
  const broken = Object.entries(service.properties).filter(([, { holds }]) => !holds(view, []));
  expect(broken).toEqual([]);
  return { view, crew: service.gauge?.(view, shop)?.crew, read: ordered.read({ view } as never) };
}

describe('a slow dependency', () => {
  it('takes every worker of a shared pool, and orders fail that never needed it', () => {
    const { crew, read } = run();
    expect(crew).toEqual(['held', 'held', 'held', 'held']);
    expect(read.outcome).toBe('orders fail');
  });
  it('takes no more than the workers that are for it', () => {
    const { crew, read } = run({ layout: 'split', heavyWorkers: 1 });
    expect(crew?.slice(3)).toEqual([null, 'held']);
    expect(crew?.slice(0, 3)).not.toContain('held');
    expect(read.outcome).toBe('readers fail');
  });
  it('harms nobody while it is quick', () => {
    expect(run({ heavyTimes: 1 }).read.outcome).toBe('all served');
  });
  it('keeps a worker for ever if its answer is lost: nothing here runs out', () => {
    const { crew } = run({ heavyTimes: 1 }, [
      [second, { verb: 'cut', links: [{ from: reviews, to: shop }] }],
    ]);
    expect(crew).toEqual(['held', 'held', 'held', 'held']);
  });
});

it('only a client that is named makes nothing but heavy calls', () => {
  const asked = ({ view }: ReturnType<typeof run>) =>
    Number((view.nodes[3]?.state as { asked: number } | undefined)?.asked);
  expect(asked(run({ heavyTimes: 1 }))).toBeGreaterThan(50);
  expect(asked(run({ heavyTimes: 1, heavyClient: '' }))).toBe(0);
});
