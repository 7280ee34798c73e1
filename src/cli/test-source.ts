/** Tests one file of untrusted code for the CLI. */

import { CodeError, MAX_TEST_MS, TEST_TIMEOUT_MESSAGE } from '#/course/exercises/code-error';
import type { Exercise } from '#/course/exercises/exercise';
import { loadProgram } from '#/course/exercises/program';
import type { SandboxHost } from '#/course/exercises/sandbox/sandbox';
import { type TestResult, testProgram } from '#/course/exercises/test-program';

/** Never throws: whatever the code breaks is its own `error` verdict, and a batch can go on. */
export async function testSource(
  host: SandboxHost,
  exercise: Exercise,
  source: string,
  seed?: number,
): Promise<TestResult> {
  const deadlineMs = performance.now() + MAX_TEST_MS;
  const watch: SandboxHost['watch'] = (work) => {
    if (performance.now() > deadlineMs) throw new CodeError(TEST_TIMEOUT_MESSAGE);
    return host.watch(work);
  };
  try {
    const search = testProgram(
      await loadProgram({ ...host, watch }, exercise, source),
      seed === undefined ? {} : { seed },
    );
    for (;;) {
      const next = search.next();
      if (next.done) return next.value;
    }
  } catch (error) {
    if (error instanceof CodeError) return { verdict: 'error', sentence: error.message, line: error.line };
    return {
      verdict: 'error',
      sentence: `The test could not finish: ${(error as Error).message}`,
      line: null,
    };
  }
}
