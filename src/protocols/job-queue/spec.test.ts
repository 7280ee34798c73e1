import { expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { bothWays, crash, cut, drop, message } from '#/engine/scenario/builders';
import { scenario as schema, variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { testSpecCases } from '../spec-cases.fixture';
import earlyJob from './scenarios/enqueue-before-commit';
import slowJob from './scenarios/job-queues';

const TWO_BOOKS = 'violated: wrong: Ann ordered 1 book, and 2 were printed.';
const cutOff = cut(bothWays('queue', 'A'));

await testSpecCases(slowJob, [
  ['repeats a job that outlasts the timeout', {}, [], TWO_BOOKS],
  ['repeats a job whose delete outlasts the timeout', { timeout: 5 }, [], TWO_BOOKS],
  ['prints once with a long timeout', { timeout: 6 }, [], 'ok: Ann got one book, after 5 s.'],
  [
    'waits out the timeout after a crash',
    { timeout: 10 },
    [[2000, crash('A')]],
    'ok: Ann got one book, after 15.1 s.',
  ],
  ['prints once with heartbeats', { heartbeats: true }, [], 'ok: Ann got one book, after 5 s.'],
  ['prints once with a key', { key: true }, [], 'ok: Ann got one book, after 5 s.'],
  [
    'keeps the job while the printer is down',
    { key: true },
    [[2000, crash('printer')]],
    'degraded: Ann still waits',
  ],
  ['never ends a poison job', { poison: true }, [], 'violated: stuck: The job comes back for ever.'],
  [
    'sets a poison job aside',
    { poison: true, dlq: true },
    [],
    'degraded: The job is in the dead-letter queue.',
  ],
  ['loses a waiting job with the disk', {}, [[400, 'wipe', 'queue']], 'violated: lost: The job is gone'],
]);
await testSpecCases(earlyJob, [
  ['loses a job that runs before the commit', {}, [], 'violated: lost: The job is gone'],
]);

const scenario = schema.parse(slowJob);
const module = await loadProtocol(scenario.protocol);

it.each([
  ['Worker A still had the job when the visibility timeout ran out.', { heartbeats: false }, []],
  ['Worker A still had the job, but no heartbeat reached the queue in time.', {}, [[1000, cutOff]]],
  [
    'Worker A had finished, but its “delete” didn’t reach the queue in time.',
    {},
    [[5800, drop(message('A', 'queue', 'delete'))]],
  ],
  [
    'Worker A got no reply in time, so it left the job in the queue.',
    {},
    [[5400, drop(message('printer', 'A', 'printed'))]],
  ],
  ['Worker A crashed, and the job stayed hidden until the timeout ran out.', {}, [[2000, crash('A')]]],
  [
    'The timeout ran out before a worker had started the job.',
    {},
    [[600, drop(message('queue', 'A', 'job'))]],
  ],
  ['The printer knew the idempotency key, and ignored the repeat.', { key: true }, [[1000, cutOff]]],
  ['The queue is down.', {}, [[400, crash('queue')]]],
] as const)('explains: %s', (why, knobs, faults) => {
  const script = faults.map(([atMs, command]) => ({ at: atMs * 1000, command }));
  const run = simulateFullRun(
    scenario,
    module,
    variant.parse({ knobs: { heartbeats: true, ...knobs }, script }),
  );
  expect(getResult(scenario, module, run).why).toBe(why);
});
