import { expect, it } from 'vitest';
import { adapt } from '#/engine/scenario/builders';
import { nodeId } from '#/engine/sim';
import { loadRunner } from '../register/spec.fixture';
import twoPhones from './scenarios/crdts';

const { run, judge, fault, cut, wipe, invoke } = await loadRunner(
  adapt(twoPhones, { knobs: { merge: { default: 'observed-remove set' } } }),
);
const latestList = { merge: 'last writer wins' };

it.each([
  ['ok: Both lists say ham. No edit was lost.', {}, fault('kim', 'restart', 1500)],
  ['ok: Both lists say ham. No edit was lost.', {}, fault('sam', 'restart', 1500)],
  ['degraded: The two lists still differ. Cause: the link Kim–Sam was cut', {}, cut('kim', 'sam', 0)],
  ['degraded: The two lists still differ. Cause: the link Kim–Sam was cut', {}, cut('kim', 'sam', 1500)],
  ['ok: Both lists are empty. No edit was lost. Sam crashed', { offline: 0 }, fault('sam', 'crash', 1500)],
  ['degraded: Kim found no cheese to delete. Now it is back.', {}, wipe('kim', 600)],
  ['violated: Both lists say cheese and ham. But Kim deleted the cheese.', {}, wipe('kim', 1500)],
  [
    'violated: Both lists are empty. Missing: ham. Cause: the link Kim–Sam was cut and Sam lost its disk.',
    {},
    wipe('sam', 2200),
  ],
  [
    'violated: Kim deleted the cheese, but a merge brought it back.',
    latestList,
    invoke('sam', 'remove', 'cheese', 5000),
  ],
  [
    'violated: Both lists say cheese and ham. But Sam deleted the cheese.',
    { merge: 'grow-only set', offline: 0 },
    [...invoke('sam', 'remove', 'cheese', 0), ...fault('kim', 'restart', 900)],
  ],
])('%s', (expected, knobs, commands) => expect(run(knobs, commands)).toContain(expected));

const setKimForward = (stepUs: number) => [
  { at: 0, command: { verb: 'clock', node: nodeId('kim'), stepUs } } as const,
];

it('doesn’t blame a wrong clock for what also happens with right clocks', () => {
  const { text, detail } = judge(latestList, setKimForward(500_000));
  expect(text).toBe(judge(latestList).text);
  expect(detail).not.toMatch(/clock/);
});

it('blames a wrong clock that changes which list wins', () => {
  const { text, detail } = judge(latestList, setKimForward(5_000_000));
  expect(text).toContain('Missing: ham.');
  expect(detail).toMatch(/clock of Kim .* assumes that the clocks are right/);
});

it('reports lists that never agree, because two changes have the same timestamp', () => {
  const commands = [...invoke('sam', 'add', 'oil', 3000), ...invoke('sam', 'add', 'salt', 3000)];
  expect(run({ ...latestList, offline: 0 }, commands)).toMatch(/^violated: The two lists will never agree\./);
});
