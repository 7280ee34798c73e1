import { expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { adapt } from '#/engine/scenario/builders';
import { getFaultCommands, type NodeFault, type TimedCommand } from '#/engine/scenario/faults';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import trip from './scenarios/sagas';

const module = await loadProtocol('sagas');
const scenario = schema.parse(
  adapt(trip, { knobs: { late: { default: 0 }, remembers: { default: true } } }),
) as Scenario;

const fault = (node: string, kind: NodeFault, atMs = 100) =>
  getFaultCommands(scenario, nodeId(node), kind, atMs * 1000);
const wipe = (node: string, atMs: number): TimedCommand[] => [
  { at: atMs * 1000, command: { verb: 'crash', node: nodeId(node), disk: 'lost' } },
  { at: atMs * 1000, command: { verb: 'restart', node: nodeId(node) } },
];

it.each<[Variant['knobs'], readonly TimedCommand[], string]>([
  [{ 'hotel-full': false }, [], 'ok: Nora has a flight and a hotel.'],
  [{}, [], 'ok: Nora was told “cancelled”. Nothing is booked.'],
  [{ compensates: false }, [], 'violated: Nora has a flight, but no hotel.'],
  [{ late: 2 }, [], 'degraded: The site gave up after a timeout. Nothing is booked.'],
  [{ late: 2, remembers: false }, [], 'violated: Nora was told “cancelled”, but she has a flight.'],
  [{ late: 2, remembers: false, timeout: 3 }, [], 'ok: Nora was told “cancelled”. Nothing is booked.'],
  [{}, fault('site', 'crash', 0), 'degraded: The site never started Nora’s trip. Nothing is booked.'],
  [{}, fault('site', 'crash'), 'degraded: Nora got no answer. She has a flight.'],
  [{}, fault('site', 'restart'), 'degraded: Nora got no answer. Nothing is booked.'],
  [{ log: false }, fault('site', 'restart'), 'violated: The site forgot Nora’s trip. She has a flight.'],
  [{}, wipe('site', 100), 'violated: The site forgot Nora’s trip. She has a flight.'],
  [{}, fault('flight', 'restart'), 'ok: Nora was told “cancelled”. Nothing is booked.'],
  [{}, fault('hotel', 'partition'), 'degraded: Nora got no answer. She has a flight.'],
  [{ remembers: false }, wipe('flight', 100), 'ok: Nora was told “cancelled”. Nothing is booked.'],
  [{ 'hotel-full': false }, wipe('flight', 500), 'violated: Nora was told “booked”, but lost her flight.'],
  [{ compensates: false }, wipe('flight', 500), 'violated: Nora was told “failed”, but she had a flight.'],
])('judges trip %#, with %j', (knobs, commands, expected) => {
  const { status, text } = getResult(
    scenario,
    module,
    simulateFullRun(scenario, module, { knobs }, commands),
  );
  expect(`${status}: ${text}`).toBe(expected);
});
