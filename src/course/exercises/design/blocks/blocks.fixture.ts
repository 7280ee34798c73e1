import { expect } from 'vitest';
import type { FaultEvent } from '#/engine/search/trial';
import type { Entry } from '#/engine/sim';
import { getFaultFreeRun, getWorkload } from '../../exercise-run';
import { host } from '../../exercises.fixture';
import { judgeTrial } from '../../judge-trial';
import { loadDesign } from '../load-design';

const FIELDS = {
  nodes: "['app', 'worker1', 'worker2']",
  calls: "[['app', 'go']]",
  tables: "{ users: { unique: ['email', ['room', 'day']] }, stock: { rows: [{ id: 'tea', count: 5 }] } }",
  queues: "{ jobs: { consumers: ['worker'], visibilityTimeout: 1000, maxAttempts: 3 } }",
  services: '{ pay: { idempotencyKeys: 3000, declines: { amount: { gt: 99 } } }, mail: { duration: 2500 } }',
  always: '{ Rule: ({ calls }) => calls.length < 9 }',
};

/** The fields are on lines 2 to 7, `body` is on line 9, and `rest` on line 10. */
export const write = (body: string, rest = '', fields: Record<string, string> = {}) =>
  [
    'design({',
    ...Object.entries({ ...FIELDS, ...fields }).map(([key, value]) => `${key}: ${value},`),
    '});',
    `node.on('go', async () => { ${body} });`,
    rest,
    'function log(value) { console.log(JSON.stringify([value])); }',
    'const logError = (error) => log(error.message);',
  ].join('\n');

/** Makes the call at 100 ms, and returns what the nodes pass to `log` within a minute. */
export async function run(body: string, rest = '', faults: readonly FaultEvent[] = []) {
  const program = await loadDesign(host, write(body, rest));
  const calls = getWorkload(program.exercise, getFaultFreeRun(program.exercise).calls);
  const trace: Entry[] = [];
  const options = { trace, endUs: 60_000_000, stopAt: 'end' } as const;
  expect(judgeTrial(program, { seed: null, calls, faults }, options).violation).toBeNull();
  return trace.flatMap((entry) =>
    entry.type === 'note' && entry.text[0] === '[' ? JSON.parse(entry.text) : [],
  );
}

export const TAKE = "update('stock', { id: 'tea' }, { count: { increment: -1 } })";
