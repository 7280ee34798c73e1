import { expect, it } from 'vitest';
import type { Exercise, PlannedCall } from './exercise';
import { getExercise, host, runToEnd } from './exercises.fixture';
import { listCostRows } from './list-cost-rows';
import { measureCost } from './measure-cost';
import { loadProgram } from './program';

/** Four nodes, each of which must add every post to its feed. A message takes 20 to 40 ms. */
const { exercise } = getExercise('eventual');

const measure = async (source: string, changes: Partial<Exercise> = {}) =>
  runToEnd(measureCost(await loadProgram(host, { ...exercise, ...changes }, source)));

/** A post returns at once. After a delay it goes to the three peers, which acknowledge it. */
const broadcast = (delayMs: number) => `
  node.on('post', ({ text }) => {
    feed.add(text);
    setTimeout(() => node.peers.forEach((peer) => node.call(peer, 'copy', text)), ${delayMs});
  });
  node.on('copy', (text) => feed.add(text));`;

const HEARTBEATS = `
  node.on('beat', () => {});
  setInterval(() => node.send(node.peers[0], 'beat'), 500);`;

it('times a call until its work is done, also if it returns at once and later calls overlap it', async () => {
  const cost = await measure(broadcast(1_000));
  expect(cost).toMatchObject({ messagesPerCall: 6, idleMessagesPerSecond: 0 });
  expect(cost.latencyMs).toBeGreaterThan(1_020);
  expect(cost.latencyMs).toBeLessThan(1_040);
});

it('reports periodic traffic as a rate, and doesn’t charge the calls for the time between them', async () => {
  const calls = exercise.calls.map(([, ...call], i): PlannedCall => [100 + 3_000 * i, ...call]);
  expect(await measure(broadcast(1) + HEARTBEATS, { calls })).toMatchObject({
    messagesPerCall: 6,
    idleMessagesPerSecond: 8,
  });
});

it('charges the calls for periodic traffic while they wait', async () => {
  expect((await measure(broadcast(1_000) + HEARTBEATS)).messagesPerCall).toBeGreaterThan(6);
});

it('times the first output of an exercise without calls', async () => {
  const own = await measure(`setTimeout(() => feed.add('first'), 700);${HEARTBEATS}`, { calls: [] });
  expect(listCostRows({ own, reference: null }).map(({ label, own: { text } }) => [label, text])).toEqual([
    ['Time to first output', '700 ms'],
    ['Idle messages/s', '8'],
  ]);
});

it('doesn’t wait for a property that is about availability', async () => {
  const never = { harm: 'stuck', description: '', findViolation: () => 'Not yet.' } as const;
  const source = broadcast(1);
  expect(await measure(source, { liveness: { ...exercise.liveness, never } })).toEqual(await measure(source));
});

it('has no latency if the work is never done', async () => {
  expect(await measure("node.on('post', () => {});")).toMatchObject({ latencyMs: null });
});
