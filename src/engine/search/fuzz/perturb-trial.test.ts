import { expect, it } from 'vitest';
import { type Command, nodeId } from '#/engine/sim';
import type { FuzzCase } from '../trial';
import { perturbTrial } from './fault-schedule';

const restartAt = (at: number) => ({
  at,
  command: { verb: 'restart', node: nodeId(`n${at}`) } satisfies Command,
});
const trial: FuzzCase = { seed: 7, faults: [restartAt(0), restartAt(1_000), restartAt(500_000)], calls: [] };
const perturbedTrials = Array.from({ length: 50 }, (_, index) => perturbTrial(trial, 1, index));

it('keeps the same commands and calls, sorted by time and never before time 0', () => {
  const serializeCommands = ({ faults }: FuzzCase) =>
    faults.map((fault) => ('command' in fault ? JSON.stringify(fault.command) : '')).sort();
  for (const candidate of perturbedTrials) {
    expect(serializeCommands(candidate)).toEqual(serializeCommands(trial));
    const times = candidate.faults.map(({ at }) => at);
    expect(times).toEqual([...times].sort((a, b) => a - b));
    expect(times[0]).toBeGreaterThanOrEqual(0);
    expect(candidate.calls).toBe(trial.calls);
  }
});

it('is deterministic, and varies the seed and times with the index', () => {
  expect(perturbTrial(trial, 1, 3)).toEqual(perturbedTrials[3]);
  expect(new Set(perturbedTrials.map(({ seed }) => seed)).size).toBeGreaterThan(45);
  expect(new Set(perturbedTrials.map(({ faults }) => JSON.stringify(faults))).size).toBeGreaterThan(25);
});
