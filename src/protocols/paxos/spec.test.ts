import { expect, it } from 'vitest';
import { computeFailureTable } from '#/engine/analysis/failure-table';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import type { TimedCommand } from '#/engine/scenario/faults';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { crashAt, describeRun, getCounterexampleResult, restartAt, wipeAt } from '../spec-results.fixture';
import { mutants } from './mutants';
import scenarioData from './scenarios/paxos-crash';

const module = await loadProtocol('paxos');
const scenario = schema.parse(scenarioData);
const acceptors = ['S1', 'S2', 'S3'];

it.each<[string, TimedCommand[], string]>([
  ['no fault', [], 'ok: The seat is Ann’s, and both know it.'],
  [
    'restarted acceptors',
    [...crashAt(350, ...acceptors), ...restartAt(350, ...acceptors)],
    'ok: The seat is Ann’s',
  ],
  ['one lost disk', wipeAt(350, 'S1'), 'ok: The seat is Ann’s'],
  ['a crashed proposer', crashAt(260, 'ann'), 'ok: The seat is Ann’s. Bob knows it, Ann doesn’t.'],
  ['both proposers crashed', crashAt(10, 'ann', 'bob'), 'untested: No work was done'],
  [
    'lost disks between the bookings',
    wipeAt(350, ...acceptors),
    'violated: Both Ann and Bob were given the seat',
  ],
  [
    'two lost disks at the end',
    wipeAt(900, 'S1', 'S2'),
    'violated: Ann’s booking was confirmed, but lost its majority.',
  ],
  ['three lost disks at the end', wipeAt(900, ...acceptors), 'violated: The seat was Ann’s, but every copy'],
])('describes a run with %s', (_name, commands, expected) => {
  expect(describeRun(scenario, module, { knobs: { crashes: false } }, commands)).toContain(expected);
});

it('stays safe under every single fault, and stops only if Bob can’t reach a majority in time', () => {
  const cells = computeFailureTable(scenario, module).cells;
  const notOk = cells.filter(({ result }) => result.status !== 'ok');
  expect(notOk.map(({ node, fault, result }) => [node, fault, result.status])).toEqual([
    ['bob', 'partition', 'degraded'],
    ['bob', 'delay', 'degraded'],
  ]);
});

it('is stuck in a duel without backoff', () => {
  const run = simulateFullRun(scenario, module, { knobs: { crashes: false, 'bob-starts': 120 } });
  expect(getResult(scenario, module, run)).toMatchObject({ status: 'violated', harm: 'stuck' });
});

it('marks both answers if two values are chosen', () => {
  const run = simulateFullRun(scenario, module, { knobs: { crashes: false } }, wipeAt(330, 'S1', 'S2'));
  const { property, harmed } = getResult(scenario, module, run);
  expect(property).toBe('one value is chosen');
  expect(harmed).toEqual(
    expect.arrayContaining(['Ann', 'Bob'].map((value) => expect.objectContaining({ f: 'book', value }))),
  );
});

it.each<[Variant['knobs'], TimedCommand[], string]>([
  [{}, [], 'Bob’s server found “Ann” in a promise, and adopted it.'],
  [{}, crashAt(10, 'ann'), 'No majority accepted “Ann” in one ballot.'],
  [{}, crashAt(300, 'S1', 'S2'), 'Bob can reach 1 of 3 acceptors, and needs 2.'],
  [
    { prepare: 'skips-prepare' },
    [],
    'Without the prepare phase, a proposer never asks what is already accepted.',
  ],
  [
    { crashes: false, 'bob-starts': 120 },
    [],
    'A higher ballot of the other proposer shut out Ann’s, so Ann bid again.',
  ],
])('explains the run with %j and %j', (knobs, commands, why) => {
  expect(getResult(scenario, module, simulateFullRun(scenario, module, { knobs }, commands)).why).toBe(why);
});

it.each(Object.entries(mutants))('says what the mutant %s broke', async (mutant, { breaks }) => {
  const { status, text, properties } = await getCounterexampleResult(module, mutant, scenario);
  expect(status).toBe('violated');
  expect(properties).toContainEqual(
    expect.objectContaining({ property: breaks, kind: 'safety', harm: 'wrong' }),
  );
  expect(text).toMatch(/given twice|were given the seat|when it wasn’t/);
});
