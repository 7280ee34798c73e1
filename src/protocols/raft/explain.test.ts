import { expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import type { TimedCommand } from '#/engine/scenario/faults';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import { crashAt, wipeAt } from '../spec-results.fixture';
import fiveServers from './scenarios/raft-log';

const module = await loadProtocol('raft');
const scenario = schema.parse(fiveServers);

it.each<[string, Variant, TimedCommand[], string | null]>([
  ['the story', {}, [], 'S4 lacked it, and didn’t win. S3 had it, and won term 3.'],
  [
    'voters that don’t compare logs',
    { knobs: { voters: 'votes-for-any-log' } },
    [],
    'The voters didn’t compare its log with their own.',
  ],
  ['a leader that stays', { knobs: { down: 0 } }, [], 'A majority stored it before S1 answered.'],
  ['three crashes', {}, crashAt(445, 'S2', 'S3'), 'With three of five servers down, there was no majority.'],
  [
    'a write with two copies',
    {},
    [{ at: 395_000, command: { verb: 'cut', links: [{ from: nodeId('S1'), to: nodeId('S2') }] } }],
    '“pizza” was stored, but never committed.',
  ],
  ['wiped disks, by blaming no voter', {}, wipeAt(450, 'S2', 'S3'), null],
])('explains %s', (_name, variant, commands, expected) => {
  expect(getResult(scenario, module, simulateFullRun(scenario, module, variant, commands)).why).toBe(
    expected,
  );
});
