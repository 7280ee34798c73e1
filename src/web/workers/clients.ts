/** The workers for simulations, checkers and parsers. Each client owns one worker, so use separate clients for jobs that may run in parallel. */

import type * as checkerJobs from './checker-jobs';
import type * as parserJobs from './parser-jobs';
import type * as simulationJobs from './simulation-jobs';
import { WorkerClient } from './worker-client';

export type SimulationClient = WorkerClient<typeof simulationJobs>;
export type CheckerClient = WorkerClient<typeof checkerJobs>;

export const createSimulationClient = (): SimulationClient =>
  new WorkerClient(() => new Worker(new URL('./simulation.worker.ts', import.meta.url), { type: 'module' }));

const startCheckerWorker = () =>
  new Worker(new URL('./checker.worker.ts', import.meta.url), { type: 'module' });

export const createCheckerClient = (): CheckerClient => new WorkerClient(startCheckerWorker);

export const createParserClient = (): WorkerClient<typeof parserJobs> => new WorkerClient(startCheckerWorker);
