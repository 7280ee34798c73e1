type Queue = (
  job: () => Promise<void>,
) => Promise<void>;
type Query = (options: {
  timeoutMs: number;
}) => Promise<void>;
declare const queue: Queue;
declare const query: Query;
// ---cut---
// leftMs: how long the caller will still wait
export function handle(leftMs: number) {
  const limitMs = Math.min(leftMs, 5000);
  const end = performance.now() + limitMs;
  return queue(async () => {
    // Check after the wait in the queue.
    const ms = end - performance.now();
    if (Number.isNaN(ms) || ms < 100)
      throw new Error('No time left');
    // The database must get this timeout.
    return query({ timeoutMs: Math.floor(ms) });
  });
}
