import { onTestFinished, vi } from 'vitest';
import { exposeJobs, type Jobs } from './jobs';
import { WorkerClient } from './worker-client';

/** Creates a client whose workers run in this thread behind a real message channel, so that values are cloned. */
export function createTestClient<J extends Jobs>(jobs: J, idleTimeoutMs?: number) {
  const workers: (MessagePort & { terminate: () => void })[] = [];
  const client = new WorkerClient<J>(() => {
    const { port1, port2 } = new MessageChannel();
    exposeJobs(jobs, port2);
    const worker = Object.assign(port1, { terminate: vi.fn(() => port1.close()) });
    workers.push(worker);
    return worker;
  }, idleTimeoutMs);
  onTestFinished(() => {
    for (const worker of workers) worker.close();
  });
  return { client, workers };
}
