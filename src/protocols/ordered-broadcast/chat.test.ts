import { expect, it } from 'vitest';
import { runToEnd } from '#/scenario/finished-run';
import { loadProtocol } from '#/scenario/protocol';
import { getResult } from '#/scenario/result';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';

const ORDERS = ['one copy', 'by the first', 'causes first', 'as it arrives'] as const;

const module = await loadProtocol('chat');
const withLatency = (us: number) => ({ latency: { profile: 'constant', us } });
const call = (at: number, node: string, f: string, value?: string) => ({
  at: at * 1000,
  node,
  op: { f, ...(value ? { value } : {}) },
});

/** Ann and Bob write concurrently, Ann replies to what she read, and Bob's posts are slow to reach Cem. */
const createScenario = (order: string, toCemMs: number, readAtMs: number): Scenario =>
  schema.parse({
    ...{ name: 'dinner', title: 'Dinner', summary: 'Three people.', protocol: 'chat', seed: 1 },
    nodes: ['Bob', 'Ann', 'Cem'].map((id) => ({ id, role: 'screen', x: 50, y: 50 })),
    links: [
      { between: ['Ann', 'Bob'], rules: withLatency(30_000) },
      { between: ['Ann', 'Cem'], rules: withLatency(30_000) },
      { between: ['Bob', 'Cem'], rules: withLatency(toCemMs * 1000), back: withLatency(30_000) },
    ],
    params: { order },
    workload: [
      call(10, 'Ann', 'append', 'Pizza?'),
      call(20, 'Bob', 'append', 'Sushi?'),
      call(80, 'Ann', 'get'),
      call(150, 'Ann', 'append', 'OK.'),
      call(readAtMs, 'Cem', 'get'),
      call(210, 'Bob', 'get'),
    ],
    stop: { atUs: 1_000_000 },
    ...{ faults: [], knobs: [], actions: [], kinds: {}, moments: {} },
  }) as Scenario;

const runScenario = (order: string, toCemMs = 250, readAtMs = 190) => {
  const scenario = createScenario(order, toCemMs, readAtMs);
  const run = runToEnd(scenario, module);
  const holds = (name: string) => module.properties[name]?.holds(run.view, run.operations);
  return { holds, text: getResult(scenario, module, { ...run, metrics: null })?.text };
};

it('allows one more anomaly with each weaker model', () => {
  expect(ORDERS.map((order) => runScenario(order).text)).toEqual([
    'No surprise, but Cem waited 280 ms.',
    'Cem saw an old chat, without “Pizza?”.',
    'Ann saw “Pizza?” first, Bob saw “Sushi?” first.',
    'Cem saw “OK.” without “Sushi?”.',
  ]);
  expect(runScenario('as it arrives', 30, 15).text).toBe('Ann saw “Pizza?” first, Bob saw “Sushi?” first.');
});

it('agrees with the consistency checkers, whenever Cem reads', () => {
  const runs = ORDERS.flatMap((order) =>
    [30, 100, 250].flatMap((toCem) => [5, 45, 115, 190, 400].map((at) => runScenario(order, toCem, at))),
  );
  for (const { holds } of runs) {
    const [hasNoStaleRead, hasOneOrder, hasCausalOrder] = [
      'nobody sees an old chat',
      'all see one order',
      'no answer comes alone',
    ].map(holds);
    expect(holds('sequential')).toBe(hasOneOrder && hasCausalOrder);
    expect(holds('linearizable')).toBe(hasNoStaleRead && hasOneOrder && hasCausalOrder);
  }
  expect(new Set(runs.map(({ holds }) => holds('linearizable'))).size).toBe(2);
});

it('reports no anomaly before the first read', () => {
  const scenario = { ...createScenario('one copy', 30, 190), stop: { atUs: 60_000 } };
  const run = runToEnd(scenario, module);
  expect(getResult(scenario, module, { ...run, metrics: null })?.text).toBe(
    'Nobody has looked at the chat yet.',
  );
});
