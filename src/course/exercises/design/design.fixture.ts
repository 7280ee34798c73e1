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

const FIELDS = {
  nodes: "['a', 'b']",
  calls: "[['a', 'put', 1], ['a', 'put', 2]]",
  faults: '[]',
  outputs: "{ seen: ['b'] }",
  always: '{ Positive: ({ outputs }) => outputs.seen.every(({ value }) => value > 0) }',
};
export const NODE_CODE =
  "node.on('put', (n) => node.send('b', 'note', n)); node.on('note', (n) => seen.add(n));";

/** The fields are on lines 2 to 6, and a further one on line 7. Without one, `rest` starts on line 8. */
export const writeDesign = (fields: Record<string, string | null> = {}, rest = '', code = NODE_CODE) =>
  [
    'design({',
    ...Object.entries({ ...FIELDS, ...fields }).map(([key, value]) => (value ? `${key}: ${value},` : '')),
    '});',
    rest,
    code,
  ].join('\n');
