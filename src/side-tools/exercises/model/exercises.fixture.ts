/** Every exercise with its solutions, and helpers that run code in the sandbox. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readAttempts } from './attempts.fixture';
import type { Exercise } from './exercise';
import type { ScheduleOptions } from './generate-schedules';
import { loadExercises } from './node/load-exercises';
import { createSandboxHost } from './node/sandbox-host';
import { loadProgram, type Program } from './program';
import type { SandboxHost } from './sandbox/sandbox';
import { type TestResult, testProgram } from './test-program';

export const watchedHost = await createSandboxHost();
/** Without the watchdog, which is slow and depends on the machine's load. */
export const host: SandboxHost = { ...watchedHost, watch: (work) => work() };

export const catalog = (await loadExercises()).map(({ slug, stage, path, starterPath, exercise }) => {
  const solution = { file: 'solution.js', source: readFileSync(join(path, 'solution.js'), 'utf8') };
  const attempts = readAttempts(slug, solution.source);
  const select = (prefix: string) => attempts.filter(({ file }) => file.startsWith(`attempts/${prefix}`));
  return {
    slug,
    stage,
    exercise,
    starter: { file: 'starter.js', source: readFileSync(starterPath, 'utf8') },
    right: [solution, ...select('right-')],
    wrong: select('wrong-'),
  };
});

/** The exercises that stand alone. */
export const exercises = catalog.filter(({ stage }) => stage === null);

/** Also finds the stages of the project. */
export const getExercise = (name: string) =>
  catalog.find(({ slug }) => slug === name) as (typeof exercises)[number];

export function runToEnd<Result>(steps: Generator<unknown, Result>): Result {
  for (;;) {
    const next = steps.next();
    if (next.done) return next.value;
  }
}

export const runTest = (program: Program, options?: ScheduleOptions): TestResult =>
  runToEnd(testProgram(program, options));

export const testSource = async (exercise: Exercise, source: string, options?: ScheduleOptions) =>
  runTest(await loadProgram(host, exercise, source), options);
