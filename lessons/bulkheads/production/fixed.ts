type Call<T> = (signal: AbortSignal) => Promise<T>;
// ---cut---
// Create one for each service that you call.
// Enter it before you take anything shared.
export function createBulkhead(limit: number) {
  let active = 0;
  return async <T>(call: Call<T>) => {
    if (active >= limit)
      throw new Error('Bulkhead is full');
    active++;
    try {
      // call must pass this signal on, and
      // read the whole reply.
      const signal = AbortSignal.timeout(1000);
      return await call(signal);
    } finally {
      active--;
    }
  };
}
