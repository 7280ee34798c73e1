/** Tests one file of untrusted code for the CLI. */

import { CodeError } from '../model/code-error';
import type { Exercise } from '../model/exercise';
import { type Cost, measureCost } from '../model/measure-cost';
import { loadProgram } from '../model/program';
import type { SandboxHost } from '../model/sandbox/sandbox';
import { type TestResult, testProgram, toErrorResult } from '../model/test-program';
import { runWatched } from './run-watched';

/** Never throws: whatever the code breaks is its own `error` verdict, and a batch can go on. */
export async function testSource(
  host: SandboxHost,
  exercise: Exercise,
  source: string,
  seed?: number,
): Promise<TestResult> {
  const options = seed === undefined ? {} : { seed };
  try {
    return await runWatched(host, async (watched) =>
      testProgram(await loadProgram(watched, exercise, source), options),
    );
  } catch (error) {
    if (error instanceof CodeError) return toErrorResult(error);
    return {
      verdict: 'error',
      sentence: `The test could not finish: ${(error as Error).message}`,
      line: null,
    };
  }
}

/** @throws {CodeError} If the code doesn't compile, or breaks or blocks its sandbox. */
export const measureSource = (host: SandboxHost, exercise: Exercise, source: string): Promise<Cost> =>
  runWatched(host, async (watched) => measureCost(await loadProgram(watched, exercise, source)));
