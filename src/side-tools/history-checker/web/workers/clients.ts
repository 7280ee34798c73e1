import { WorkerClient } from '#/web/workers/worker-client';
import type * as checkerJobs from './checker-jobs';
import type * as parserJobs from './parser-jobs';

const startCheckerWorker = () =>
  new Worker(new URL('./checker.worker.ts', import.meta.url), { type: 'module' });

export const createCheckerClient = (): WorkerClient<typeof checkerJobs> =>
  new WorkerClient(startCheckerWorker);

export const createParserClient = (): WorkerClient<typeof parserJobs> => new WorkerClient(startCheckerWorker);
