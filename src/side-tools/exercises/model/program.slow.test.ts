import { expect, it } from 'vitest';
import { getFaultFreeRun } from './exercise-run';
import { getExercise, host } from './exercises.fixture';
import { loadProgram, recordRun } from './program';

const { exercise } = getExercise('vector-clocks');

async function recordRedraws(screen: string) {
  const source = `let n = 0; node.on('edit', () => {}); setInterval(() => screen.show(${screen}), 2);`;
  const run = { ...getFaultFreeRun(exercise), endUs: 1_200_000 };
  return recordRun(await loadProgram(host, exercise, source), run, []);
}

it('records a run that redraws the same screen again and again', async () => {
  expect((await recordRedraws('[]')).length).toBeGreaterThan(1_500);
});

it('refuses a run with more outputs than the page can judge', async () => {
  await expect(recordRedraws('[String(n++)]')).rejects.toThrow(/can’t be shown/);
});
