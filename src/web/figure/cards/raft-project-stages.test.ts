import { expect, it } from 'vitest';
import { createScenario, getFaultFreeRun } from '#/course/exercises/exercise-run';
import { getExercise, host } from '#/course/exercises/exercises.fixture';
import { loadProgram } from '#/course/exercises/program';
import { checkStage } from './check-stage.fixture';

it.each(['raft-election', 'raft-retries'])('fits the cards and links of %s at every size', async (slug) => {
  const { exercise, right } = getExercise(slug);
  const { module } = await loadProgram(host, exercise, right[0]?.source ?? '');
  expect(checkStage(createScenario(exercise, getFaultFreeRun(exercise)), module, 0)).toEqual([]);
});
