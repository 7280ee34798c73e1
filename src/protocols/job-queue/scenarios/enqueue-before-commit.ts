/** The app enqueues a job inside its transaction, and the worker looks for the order before the commit. */

import { constantLatency, defineScenario, link, ms, second } from '#/engine/scenario/builders';

export default defineScenario({
  protocol: 'job-queue',
  name: 'enqueue-before-commit',
  title: 'A job that outruns its commit',
  summary:
    'An app inserts Ann’s order, enqueues its job, and commits 2 s later. The worker looks up the order, and deletes the job if there is none. Messages take 100 ms.',
  seed: 1,
  nodes: [
    { id: 'queue', role: 'queue', label: 'Queue' },
    { id: 'A', role: 'worker', label: 'Worker' },
    { id: 'printer', role: 'printer', label: 'Printer' },
    { id: 'database', role: 'database', label: 'Database' },
  ],
  links: ['queue', 'printer', 'database'].map((id) => link('A', id, constantLatency(100 * ms))),
  params: { workUs: 200 * ms, visibilityTimeoutUs: 10 * second },
  workload: [
    { at: 50 * ms, node: 'database', op: { f: 'insert' } },
    { at: 100 * ms, node: 'queue', op: { f: 'enqueue' } },
    { at: 2100 * ms, node: 'database', op: { f: 'commit' } },
  ],
  stop: { atUs: 24 * second },
  knobs: [],
  actions: [],
});
