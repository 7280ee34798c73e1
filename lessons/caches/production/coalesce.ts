// Not for a read that must be fresh.
// load needs a timeout: all readers wait.
export function coalesce<T>(
  load: (key: string) => Promise<T>,
) {
  const running = new Map<string, Promise<T>>();
  return (key: string) => {
    const call =
      running.get(key) ??
      load(key).finally(() => {
        running.delete(key);
      });
    running.set(key, call);
    return call;
  };
}
