import { expect, it } from 'vitest';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';

const ORDERS = ['one copy', 'by the first', 'causes first', 'as it arrives'] as const;

const module = await loadProtocol('chat');
const takes = (us: number) => ({ latency: { profile: 'constant', us } });
const call = (at: number, node: string, f: string, value?: string) => ({
  at: at * 1000,
  node,
  op: { f, ...(value ? { value } : {}) },
});

/** Ann and Bob write at once, Ann answers what she saw, and Bob's posts take long to reach Cem. */
const dinner = (order: string, toCemMs: number, looksMs: number): Scenario =>
  schema.parse({
    ...{ name: 'dinner', title: 'Dinner', summary: 'Three people.', protocol: 'chat', seed: 1 },
    nodes: ['Bob', 'Ann', 'Cem'].map((id) => ({ id, role: 'screen', x: 50, y: 50 })),
    links: [
      { between: ['Ann', 'Bob'], rules: takes(30_000) },
      { between: ['Ann', 'Cem'], rules: takes(30_000) },
      { between: ['Bob', 'Cem'], rules: takes(toCemMs * 1000), back: takes(30_000) },
    ],
    params: { order },
    workload: [
      call(10, 'Ann', 'append', 'Pizza?'),
      call(20, 'Bob', 'append', 'Sushi?'),
      call(80, 'Ann', 'get'),
      call(150, 'Ann', 'append', 'OK.'),
      call(looksMs, 'Cem', 'get'),
      call(210, 'Bob', 'get'),
    ],
    stop: { atUs: 1_000_000 },
    ...{ faults: [], knobs: [], actions: [], kinds: {}, moments: {} },
  }) as Scenario;

const end = (order: string, toCemMs = 250, looksMs = 190) => {
  const scenario = dinner(order, toCemMs, looksMs);
  const run = finish(scenario, module);
  const holds = (name: string) => module.properties[name]?.holds(run.view, run.operations);
  return { holds, says: resultAt(scenario, module, { ...run, metrics: null })?.says };
};

it('each weaker promise allows one more surprise', () => {
  expect(ORDERS.map((order) => end(order).says)).toEqual([
    'No surprise, but Cem waited 280 ms.',
    'Cem saw an old chat, without “Pizza?”.',
    'Ann saw “Pizza?” first, Bob saw “Sushi?” first.',
    'Cem saw “OK.” without “Sushi?”.',
  ]);
  expect(end('as it arrives', 30, 15).says).toBe('Ann saw “Pizza?” first, Bob saw “Sushi?” first.');
});

it('is surprised where the judges are, whenever Cem looks', () => {
  const runs = ORDERS.flatMap((order) =>
    [30, 100, 250].flatMap((toCem) => [5, 45, 115, 190, 400].map((at) => end(order, toCem, at))),
  );
  for (const { holds } of runs) {
    const [fresh, oneOrder, causes] = [
      'nobody sees an old chat',
      'all see one order',
      'no answer comes alone',
    ].map(holds);
    expect(holds('sequential')).toBe(oneOrder && causes);
    expect(holds('linearizable')).toBe(fresh && oneOrder && causes);
  }
  expect(new Set(runs.map(({ holds }) => holds('linearizable'))).size).toBe(2);
});

it('says nothing of surprises before somebody has looked', () => {
  const scenario = { ...dinner('one copy', 30, 190), stop: { atUs: 60_000 } };
  const run = finish(scenario, module);
  expect(resultAt(scenario, module, { ...run, metrics: null })?.says).toBe(
    'Nobody has looked at the chat yet.',
  );
});
