type Call<T> = (signal: AbortSignal) => Promise<T>;
declare const isTransient: (error: unknown) => boolean;
declare const sleep: (ms: number) => Promise<void>;
// ---cut---
// Create one for each service that you call.
// call must be safe to repeat, pass the signal
// on, and read the whole reply.
export function createRetry() {
  let budget = 100;
  return async <T>(call: Call<T>) => {
    const attempt = () =>
      call(AbortSignal.timeout(400));
    // A call earns 1, and a retry costs 10.
    budget = Math.min(100, budget + 1);
    try {
      return await attempt();
    } catch (error) {
      // isTransient: may this error go away?
      if (budget < 10 || !isTransient(error))
        throw error;
      budget -= 10;
      await sleep(Math.random() * 200);
      return attempt();
    }
  };
}
