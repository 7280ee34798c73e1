import { expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getFaultCommands, type TimedCommand } from '#/engine/scenario/faults';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import { crashAt, describeRun, restartAt, wipeAt } from '../spec-results.fixture';
import scenarioData from './scenarios/byzantine';

const module = await loadProtocol('generals');
const scenario = schema.parse(scenarioData);
const four = { 'a-lies': 'nobody', 'fourth-server': true };

it.each<[string, NonNullable<Variant['knobs']>, readonly TimedCommand[], string]>([
  ['one of four servers crashed', four, crashAt(0, 'D'), 'ok: B and C pay, as A said. D never decided.'],
  [
    'a restart that misses the order',
    four,
    [...crashAt(0, 'D'), ...restartAt(20, 'D')],
    'ok: B and C pay, as A said. D never decided.',
  ],
  ['a restart before the order', four, [...crashAt(0, 'D'), ...restartAt(1, 'D')], 'ok: B, C and D pay'],
  ['a commander that crashes after its order', four, crashAt(6, 'A'), 'ok: B, C and D pay, as A said.'],
  [
    'a commander that is down',
    four,
    crashAt(0, 'A'),
    'degraded: Server A never gave an order, so B, C and D don’t pay.',
  ],
  [
    'a late commander',
    four,
    [...crashAt(0, 'A'), ...restartAt(70, 'A')],
    'degraded: Server A said “pay”, but B, C and D',
  ],
  [
    'one of three servers crashed',
    { 'a-lies': 'nobody' },
    crashAt(0, 'C'),
    'degraded: B pays, but C never decided.',
  ],
  [
    'a liar that is repaired',
    { 'fourth-server': true },
    [],
    'ok: B, C and D pay. They agree, although A lied.',
  ],
  ['a decision on a lost disk', {}, wipeAt(200, 'B'), 'violated: B pays, and C doesn’t pay.'],
  [
    'a partition',
    four,
    getFaultCommands(scenario, nodeId('D'), 'partition'),
    'violated: B and C pay, and D doesn’t pay.',
  ],
])('describes a run with %s', (_name, knobs, commands, expected) => {
  expect(describeRun(scenario, module, { knobs }, commands)).toContain(expected);
});

it.each<[string, NonNullable<Variant['knobs']>, readonly TimedCommand[]]>([
  ['With three servers, a lie makes a tie, and doesn’t show who lied.', {}, []],
  ['All three voted on the same three versions.', { 'fourth-server': true }, []],
  ['Two different signed orders prove that A lied.', { signed: true }, []],
  ['Two liars are more than these servers can tolerate.', { ...four, 'a-lies': 'D', 'c-lies': 'C to B' }, []],
  [
    'D didn’t hear from A in time, and silence counts as “don’t pay”.',
    four,
    getFaultCommands(scenario, nodeId('D'), 'partition'),
  ],
  ['D crashed before deciding.', four, crashAt(0, 'D')],
])('explains: %s', (why, knobs, commands) => {
  expect(getResult(scenario, module, simulateFullRun(scenario, module, { knobs }, commands)).why).toBe(why);
});
