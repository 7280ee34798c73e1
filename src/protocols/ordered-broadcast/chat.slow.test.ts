import { expect, it } from 'vitest';
import { judgeRun } from '#/engine/results/judge-run';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { findMissingCause, findOrderConflict, findStaleRead, getReads } from './anomalies';

const ORDERS = ['one copy', 'first is sequencer', 'causal', 'arrival'] as const;

const module = await loadProtocol('chat');
const withLatency = (us: number) => ({ latency: { profile: 'constant', us } });
const invokeAt = (atMs: number, node: string, f: string, value?: string) => ({
  at: atMs * 1000,
  node,
  op: { f, ...(value ? { value } : {}) },
});

/** Ann and Bob write concurrently, Ann replies to what she read, and Cem reads at `readAtMs`. */
const createScenario = (order: string, bobToCemLatencyMs: number, readAtMs: number): Scenario =>
  schema.parse({
    name: 'dinner',
    title: 'Dinner',
    summary: 'Three people.',
    protocol: 'chat',
    seed: 1,
    nodes: ['Bob', 'Ann', 'Cem'].map((id) => ({ id, role: 'screen' })),
    links: [
      { between: ['Ann', 'Bob'], rules: withLatency(30_000) },
      { between: ['Ann', 'Cem'], rules: withLatency(30_000) },
      { between: ['Bob', 'Cem'], rules: withLatency(bobToCemLatencyMs * 1000), back: withLatency(30_000) },
    ],
    params: { order },
    workload: [
      invokeAt(10, 'Ann', 'append', 'Pizza?'),
      invokeAt(20, 'Bob', 'append', 'Sushi?'),
      invokeAt(80, 'Ann', 'get'),
      invokeAt(150, 'Ann', 'append', 'OK.'),
      invokeAt(readAtMs, 'Cem', 'get'),
      invokeAt(210, 'Bob', 'get'),
    ],
    stop: { atUs: 1_000_000 },
    knobs: [],
    actions: [],
  }) as Scenario;

const runScenario = (order: string, bobToCemLatencyMs = 250, readAtMs = 190) => {
  const scenario = createScenario(order, bobToCemLatencyMs, readAtMs);
  const run = runToEnd(scenario, module);
  const holds = (name: string) => judgeRun(scenario, module, run).findViolation(name) === null;
  return {
    holds,
    operations: run.operations,
    text: getResult(scenario, module, { ...run, metrics: null })?.text,
  };
};

it('allows one more anomaly with each weaker model', () => {
  expect(ORDERS.map((order) => runScenario(order).text)).toEqual([
    'No anomaly, but Cem waited 280 ms.',
    'Cem saw an old chat, without “Pizza?”.',
    'Ann saw “Pizza?” first, Bob saw “Sushi?” first.',
    'Cem saw “OK.” without “Sushi?”.',
  ]);
  expect(runScenario('arrival', 30, 15).text).toBe('Ann saw “Pizza?” first, Bob saw “Sushi?” first.');
});

it('agrees with the consistency checkers for any link latency and read time', () => {
  const runs = ORDERS.flatMap((order) =>
    [30, 100, 250].flatMap((latencyMs) =>
      [5, 45, 115, 190, 400].map((readAtMs) => runScenario(order, latencyMs, readAtMs)),
    ),
  );
  for (const { holds, operations } of runs) {
    const [hasNoStaleRead, hasOneOrder, hasCausalOrder] = [
      findStaleRead,
      findOrderConflict,
      findMissingCause,
    ].map((find) => find(operations) === null);
    expect(holds('sequential')).toBe(hasOneOrder && hasCausalOrder);
    expect(holds('linearizable')).toBe(hasNoStaleRead && hasOneOrder && hasCausalOrder);
  }
  expect(new Set(runs.map(({ holds }) => holds('linearizable'))).size).toBe(2);
});

it('converges under eventual consistency, and not if posts stay in order of arrival', () => {
  const listFinalChats = (order: string) => {
    const scenario = createScenario(order, 250, 190);
    const finalReads = ['Ann', 'Bob', 'Cem'].map((node) => invokeAt(900, node, 'get'));
    const workload = [...(scenario.workload ?? []), ...finalReads];
    const reads = getReads(runToEnd({ ...scenario, workload } as Scenario, module).operations);
    return [...new Set(reads.slice(-finalReads.length).map(({ posts }) => posts.join(' ')))];
  };
  expect(listFinalChats('eventual')).toEqual(['Pizza? Sushi? OK.']);
  expect(listFinalChats('arrival')).toHaveLength(3);
  expect(runScenario('eventual').text).toBe('Cem saw “OK.” without “Sushi?”.');
});

it('does not broadcast the primary’s own posts if there is one copy', () => {
  const { trace } = runToEnd(createScenario('one copy', 30, 190), module);
  expect(
    trace.filter((entry) => entry.type === 'late' || (entry.type === 'sent' && entry.kind === 'post')),
  ).toEqual([]);
});
