/** The worker for simulations. Each client owns one worker, so use separate clients for jobs that may run in parallel. */

import type * as simulationJobs from './simulation-jobs';
import { WorkerClient } from './worker-client';

export type SimulationClient = WorkerClient<typeof simulationJobs>;

export const createSimulationClient = (): SimulationClient =>
  new WorkerClient(() => new Worker(new URL('./simulation.worker.ts', import.meta.url), { type: 'module' }));
