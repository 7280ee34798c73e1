/** The tests that every exercise must pass. */

import { beforeAll, describe, expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { scenario as scenarioSchema } from '#/engine/scenario/schema/scenario';
import { sample } from '#/engine/sim/testing/sample.fixture';
import { debugRun } from './debugger/debug-run';
import { EffectCache } from './effect-cache';
import { createScenario, type ExerciseRun, getFaultFreeRun, getWorkload } from './exercise-run';
import { type exercises, host, runTest, testSource } from './exercises.fixture';
import type { ScheduleOptions } from './generate-schedules';
import { judgeTrial } from './judge-trial';
import { decodeSharedCode, encodeSharedCode } from './link';
import { createModule } from './module';
import { loadProgram, type Program, recordRun } from './program';
import { getProperties, NO_ERRORS } from './properties';
import { LEARNER_ROLE } from './roles';

/** Lists the schedules that lack one fault, any two (such as a fault and its repair), one link of a fault, or one rule. */
const listSmallerSchedules = (steps: ExerciseRun['steps']): ExerciseRun['steps'][] =>
  steps.flatMap((step, i) => {
    const { command } = step;
    const links =
      'links' in command && command.links.length > 1
        ? command.links.map((_, k) => ({ ...command, links: command.links.toSpliced(k, 1) }))
        : [];
    const entries = command.verb === 'rule' ? Object.entries(command.rules) : [];
    const rules =
      entries.length > 1
        ? entries.map((_, k) => ({ ...command, rules: Object.fromEntries(entries.toSpliced(k, 1)) }))
        : [];
    return [
      steps.toSpliced(i, 1),
      ...steps.slice(0, i).map((_, k) => steps.toSpliced(i, 1).toSpliced(k, 1)),
      ...[...links, ...rules].map((weaker) => steps.with(i, { ...step, command: weaker })),
    ];
  });

/** Checks that the page can open a failure's link, play it without a sandbox, and debug it. */
export async function expectPlayable(
  program: Program,
  source: string,
  { run, sentence }: { run: ExerciseRun; sentence: string },
) {
  const { exercise } = program;
  expect(decodeSharedCode(encodeSharedCode({ source, run }) ?? '')).toEqual({ source, run });
  const cache = new EffectCache();
  cache.merge(structuredClone(recordRun(program, run, run.steps)));
  const [scenario, module] = [createScenario(exercise, run), createModule(exercise, cache)];
  const played = simulateFullRun(scenario, module, {}, run.steps);
  const { status, text, involved } = getResult(scenario, module, played);
  expect([status, text]).toEqual(['violated', sentence]);
  const fresh = await loadProgram(host, exercise, source);
  expect(played.view.digest).toBe(simulateFullRun(scenario, fresh.module, {}, run.steps).view.digest);

  const { steps } = await debugRun(program, run);
  expect(steps.filter(({ type }) => type === 'violation')).toHaveLength(1);
  const isOwn = (id: string | null) =>
    scenario.nodes.some((node) => node.id === id && node.role === LEARNER_ROLE);
  expect(
    steps.filter(({ type, node, lines }) => type === 'send' && isOwn(node) && lines.length === 0),
  ).toEqual([]);
  return { involved };
}

export function describeSolutions(selection: typeof exercises, options?: ScheduleOptions): void {
  describe.each(selection)('$slug', ({ exercise, starter, right, wrong }) => {
    const rightPrograms: Program[] = [];
    beforeAll(async () => {
      for (const { source } of right) rightPrograms.push(await loadProgram(host, exercise, source));
      return () => rightPrograms.splice(0);
    });

    it('has a valid scenario, two right solutions and two wrong ones besides the starter', () => {
      expect(
        scenarioSchema.safeParse(createScenario(exercise, getFaultFreeRun(exercise))).error,
      ).toBeUndefined();
      expect(right.length).toBeGreaterThanOrEqual(2);
      expect(wrong.length).toBeGreaterThanOrEqual(2);
    });

    it('passes the reference, and a sample of the other right solutions', () => {
      // All of them also face the failing run of every wrong solution, below.
      for (const program of [...rightPrograms.slice(0, 1), ...sample(rightPrograms.slice(1), 8)])
        expect(runTest(program, options)).toMatchObject({ verdict: 'passed' });
    });

    it('fails an empty program, and handlers that do nothing', async () => {
      const idle = exercise.calls.map(([, , name]) => `node.on('${name}', () => {});`).join('\n');
      for (const source of ['', idle, idle.replaceAll('{}', 'new Promise(() => {})')])
        expect(await testSource(exercise, source)).toMatchObject({ verdict: 'failed', passed: 0 });
    });

    const replayed = [
      starter,
      ...wrong.filter(({ file }, i) => i % 8 === 0 || file.includes('wrong-uncaught-')),
    ];

    it.each([starter, ...wrong])(
      'fails $file with a run that the right solutions pass',
      async ({ file, source }) => {
        const program = await loadProgram(host, exercise, source);
        const result = runTest(program);
        if (result.verdict !== 'failed') expect.fail(`The verdict is ${result.verdict}.`);
        // Otherwise a typo in an attempt would count as its mistake.
        expect(result.property === NO_ERRORS, result.sentence).toBe(file.includes('wrong-uncaught-'));
        if (file === starter.file)
          expect(result.run.steps, 'the starter needs a fault to fail').not.toEqual([]);

        const { run } = result;
        const trial = { seed: run.seed, faults: run.steps, calls: getWorkload(exercise, run.calls) };
        for (const rightProgram of rightPrograms)
          expect(judgeTrial(rightProgram, trial).violation).toBeNull();

        // The page opens the link, and plays the run without a sandbox. That hardly depends on the mistake.
        if (!replayed.some((attempt) => attempt.file === file)) return;
        expect((await expectPlayable(program, source, result)).involved).not.toEqual([]);

        if (result.property === NO_ERRORS) return;
        const isSafety = getProperties(exercise).safety.some(([name]) => name === result.property);
        const stillFails = (faults: ExerciseRun['steps']) => {
          program.budget.refill();
          const { violation } = judgeTrial(
            program,
            { ...trial, faults },
            isSafety ? { endUs: run.endUs, stopAt: 'end' } : {},
          );
          return violation?.property === result.property;
        };
        expect(listSmallerSchedules(run.steps).find(stillFails), 'a fault is not needed').toBeUndefined();
      },
    );
  });
}
