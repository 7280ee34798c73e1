import { expect, it } from 'vitest';
import type { FuzzCase } from '#/engine/search/trial';
import type { NodeId } from '#/engine/sim';
import { runToEnd } from '../exercises.fixture';
import { removeFaults } from './remove-faults';

const node = 'a' as NodeId;
const trial: FuzzCase = {
  seed: null,
  calls: [100_000, 400_000].map((at, i) => ({ id: String(i), at, node, op: { f: 'put', value: null } })),
  faults: [
    { at: 0, command: { verb: 'clock', node, stepUs: 5 } },
    { at: 200_000, command: { verb: 'crash', node, disk: 'kept' } },
    { at: 9_000_000, command: { verb: 'restart', node } },
  ],
};

it('replaces an outage with a later call, and keeps the fault that is needed', () => {
  const fails = ({ calls, faults }: FuzzCase) =>
    faults[0] === trial.faults[0] && calls[0]?.at === 100_000 && calls[1]?.at === 8_960_000;
  expect(runToEnd(removeFaults(trial, fails)).faults).toEqual(trial.faults.slice(0, 1));
});

it('returns the same trial if it needs every fault', () => {
  expect(runToEnd(removeFaults(trial, ({ faults }) => faults.length === 3))).toBe(trial);
});
