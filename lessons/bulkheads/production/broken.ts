type Call<T> = () => Promise<T>;
// ---cut---
// Any number of calls can wait at once.
export const callService = <T>(call: Call<T>) =>
  call();
