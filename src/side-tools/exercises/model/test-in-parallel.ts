/** Spreads the parts of a test over several workers. The result depends on neither their number nor their speed. */

import { CodeError } from './code-error';
import type { CostComparison } from './measure-cost';
import {
  type Decision,
  type PartResult,
  type TestOutline,
  type TestProgress,
  type TestResult,
  TestTally,
  toErrorResult,
} from './test-program';

/** Runs `planTest`, `runPart`, `shrinkPart` and `measureCost` on its own copy of the program. */
export interface TestWorker {
  plan(signal: AbortSignal): Promise<TestOutline>;
  runPart(
    job: { index: number; workBefore: number },
    signal: AbortSignal,
    onPassed: (passed: number) => void,
  ): Promise<PartResult>;
  shrinkPart(job: { index: number; passed: number }, signal: AbortSignal): Promise<TestResult>;
  measureCost(signal: AbortSignal): Promise<CostComparison>;
}

/**
 * Gives each free worker the next part, and returns what `testProgram` would.
 * @param workers The first must work. The others join once they have loaded the code, and may fail to.
 * @throws {CodeError} Where `testProgram` does.
 * @throws The signal's reason, or a worker's error.
 */
export async function testInParallel(
  [first, ...helpers]: readonly [TestWorker, ...TestWorker[]],
  signal: AbortSignal,
  onProgress: (progress: TestProgress) => void,
): Promise<TestResult> {
  const outline = await first.plan(signal);
  const tally = new TestTally(outline);
  /** The started parts, by index. */
  const jobs: { readonly worker: TestWorker; readonly controller: AbortController }[] = [];
  const end = new AbortController();
  const searchSignal = AbortSignal.any([signal, end.signal]);

  async function runNextPart(worker: TestWorker): Promise<void> {
    const [index, controller] = [jobs.length, new AbortController()];
    jobs.push({ worker, controller });
    const partSignal = AbortSignal.any([searchSignal, controller.signal]);
    try {
      const job = { index, workBefore: tally.getWorkBefore(index) };
      const result = await worker.runPart(job, partSignal, (passed) => {
        tally.setPassed(index, passed);
        onProgress(tally.getProgress('testing'));
      });
      tally.add(index, result);
    } catch (error) {
      if (controller.signal.aborted) return;
      if (!(error instanceof CodeError)) throw error;
      // The watchdog has ended the worker. An earlier part may still fail.
      tally.add(index, { passed: 0, work: 0, problem: toErrorResult(error) });
    }
    for (const [i, job] of jobs.entries()) if (!tally.isNeeded(i)) job.controller.abort();
  }

  const decision = await new Promise<Decision>((resolve, reject) => {
    async function work(worker: TestWorker): Promise<void> {
      while (!end.signal.aborted && tally.isNeeded(jobs.length)) {
        await runNextPart(worker);
        const decided = tally.decide();
        if (decided) return resolve(decided);
        if (!searchSignal.aborted) onProgress(tally.getProgress('testing'));
      }
    }
    work(first).catch(reject);
    // Code that fails without faults has only one part.
    for (const helper of helpers.slice(0, outline.parts.length - 1))
      helper.plan(searchSignal).then(
        () => work(helper).catch(reject),
        () => {},
      );
  }).finally(() => end.abort());

  if (decision.verdict === 'passed') return { ...decision, cost: await first.measureCost(signal) };
  if (decision.verdict !== 'failed') return decision;
  onProgress(tally.getProgress('shrinking'));
  // The worker that found the failure has its runs in its cache.
  const { index, passed } = decision;
  return (jobs[index] as (typeof jobs)[number]).worker.shrinkPart({ index, passed }, signal);
}
