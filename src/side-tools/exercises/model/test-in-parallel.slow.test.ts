import { describe, expect, it, vi } from 'vitest';
import { CodeError } from './code-error';
import type { Exercise } from './exercise';
import { getExercise, host, runToEnd, testSource } from './exercises.fixture';
import { planTest } from './generate-schedules';
import { measureCost } from './measure-cost';
import { loadProgram } from './program';
import { type TestWorker, testInParallel } from './test-in-parallel';
import type { TestPart } from './test-part';
import { getOutline, runPart, shrinkPart, type TestProgress } from './test-program';
import { TOO_MUCH_WORK } from './work-budget';

const { exercise: fullExercise, starter, right } = getExercise('idempotency-keys');
const exercise: Exercise = { ...fullExercise, searches: [{ kind: 'random', count: 60 }] };
const solution = right[0]?.source ?? '';

/** A worker with its own sandboxes and cache, in this thread. Each run takes `ticks` turns of the job queue. */
async function createWorker(definition: Exercise, source: string, ticks: number): Promise<TestWorker> {
  const program = await loadProgram(host, definition, source);
  const parts = planTest(program);
  return {
    plan: async () => getOutline(program, parts),
    async runPart({ index, workBefore }, signal, onPassed) {
      const runs = runPart(program, parts[index] as TestPart, workBefore);
      for (;;) {
        for (let tick = 0; tick < ticks; tick++) await null;
        signal.throwIfAborted();
        const next = runs.next();
        if (next.done) return next.value.result;
        onPassed(next.value);
      }
    },
    shrinkPart: async ({ index, passed }) => runToEnd(shrinkPart(program, parts[index] as TestPart, passed)),
    measureCost: async () => ({ own: runToEnd(measureCost(program)), reference: null }),
  };
}

const createWorkers = (definition: Exercise, source: string, speeds: readonly number[]) =>
  Promise.all(speeds.map((ticks) => createWorker(definition, source, ticks)));

const test = (
  [first, ...helpers]: readonly TestWorker[],
  onProgress: (progress: TestProgress) => void = () => {},
  signal = new AbortController().signal,
) => testInParallel([first as TestWorker, ...helpers], signal, onProgress);

/** Returns the work of the parts up to the first problem, each in a fresh program. */
async function countWork(source: string): Promise<number> {
  let work = 0;
  for (let index = 0; ; index++) {
    const program = await loadProgram(host, exercise, source);
    const part = planTest(program)[index];
    if (!part) return work;
    program.cache.clear();
    const { result } = runToEnd(runPart(program, part, 0));
    work += result.work;
    if (result.problem) return work;
  }
}

/** The second worker gets the first random part, and finishes last. */
const SPEEDS = [20, 500, 1];

describe.each([
  ['passed', solution],
  ['failed', starter.source],
])('a test that has %s', (verdict, source) => {
  it('gives the sequential result with just enough budget, and runs out with one unit less', async () => {
    const workLimit = await countWork(source);
    // The work before the verdict is at stake here, not that of shrinking or of measuring the cost.
    const withLimit = (limit: number) => async (worker: TestWorker) => {
      const outline = await worker.plan(new AbortController().signal);
      return { ...worker, plan: async () => ({ ...outline, workLimit: limit }) };
    };
    const workers = await createWorkers(exercise, source, SPEEDS);
    const expected = await testSource(exercise, source);
    expect(expected.verdict).toBe(verdict);
    expect(await test(await Promise.all(workers.map(withLimit(workLimit))))).toEqual(expected);
    // The caches are now warm, and other workers get the parts.
    expect(await test(await Promise.all(workers.toReversed().map(withLimit(workLimit - 1))))).toMatchObject({
      sentence: TOO_MUCH_WORK,
    });
  });
});

it('runs out of a budget that no single part exceeds, as the sequential test does', async () => {
  const limited = { ...exercise, workLimit: (await countWork(solution)) - 1 };
  const expected = await testSource(limited, solution);
  expect(expected).toMatchObject({ verdict: 'error', sentence: TOO_MUCH_WORK });
  expect(await test(await createWorkers(limited, solution, SPEEDS))).toEqual(expected);
});

it('reports an earlier failure instead of a later part’s timeout, and ignores a worker that can’t start', async () => {
  const [worker] = (await createWorkers(exercise, starter.source, [50])) as [TestWorker];
  const stuck: TestWorker = {
    ...worker,
    runPart: (job, ...rest) =>
      job.index > 1 ? Promise.reject(new CodeError('Stopped.')) : worker.runPart(job, ...rest),
  };
  const broken = { ...worker, plan: () => Promise.reject(new Error('Out of memory.')) };
  expect(await test([stuck, broken, stuck, stuck])).toEqual(await testSource(exercise, starter.source));
});

it('reports progress that never falls, and stops every worker when it is cancelled', async () => {
  const controller = new AbortController();
  const fractions: number[] = [];
  function onProgress({ passed, total }: TestProgress): void {
    if (fractions.push(passed / total) === 30) controller.abort(new Error('Cancelled.'));
  }
  const workers = await createWorkers(exercise, solution, [3, 2, 1]);
  const spies = workers.map((worker) => vi.spyOn(worker, 'runPart'));
  await expect(test(workers, onProgress, controller.signal)).rejects.toThrow('Cancelled.');
  await Promise.allSettled(spies.flatMap(({ mock }) => mock.results.map(({ value }) => value)));
  expect(fractions).toHaveLength(30);
  expect(fractions).toEqual(fractions.toSorted((a, b) => a - b));
  expect(fractions.at(-1)).toBeGreaterThan(0.3);
});
