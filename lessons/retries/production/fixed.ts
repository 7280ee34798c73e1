type Call<T> = (signal: AbortSignal) => Promise<T>;
declare const isTransient: (error: unknown) => boolean;
declare const sleep: (ms: number) => Promise<void>;
// ---cut---
export const waitMs = (n: number) =>
  Math.random() * Math.min(1600, 200 * 2 ** n);

// call must be safe to repeat, pass the signal
// on, and read the whole reply.
export async function retry<T>(call: Call<T>) {
  for (let n = 0; ; n++) {
    try {
      const signal = AbortSignal.timeout(1500);
      return await call(signal);
    } catch (error) {
      // isTransient: may this error go away?
      if (n >= 5 || !isTransient(error))
        throw error;
    }
    await sleep(waitMs(n));
  }
}
