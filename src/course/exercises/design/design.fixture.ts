/** The example designs and the attempts at designs, and a helper that tests one. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CodeError } from '../code-error';
import { host, runTest } from '../exercises.fixture';
import type { ScheduleOptions } from '../generate-schedules';
import { type TestResult, toErrorResult } from '../test-program';
import { loadDesign } from './load-design';

const read = (...path: string[]) => readFileSync(join(import.meta.dirname, ...path), 'utf8');

export const readExample = (id: string) => read('examples', `${id}.js`);
export const readAttempt = (name: string) => read('../attempts/design', `${name}.js`);

export async function testDesign(source: string, options?: ScheduleOptions): Promise<TestResult> {
  try {
    return runTest(await loadDesign(host, source), options);
  } catch (error) {
    if (error instanceof CodeError) return toErrorResult(error);
    throw error;
  }
}
