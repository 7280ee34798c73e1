/** More than most sliders have stops. A dragged fault has hundreds of positions, and a run under load takes megabytes. */
const MAX_RUNS = 16;

/**
 * Returns `prepare` with a cache of its latest results. A hand passes the same values again and again during a drag.
 * Each result has a player, whose position can change, so the cache must not outlive the drag.
 */
export function cacheRuns<Args extends unknown[], Run>(
  prepare: (...args: Args) => Run,
  getKey: (...args: Args) => string,
): (...args: Args) => Run {
  const runs = new Map<string, Run>();
  return (...args) => {
    const key = getKey(...args);
    const run = runs.get(key) ?? prepare(...args);
    runs.delete(key);
    runs.set(key, run);
    if (runs.size > MAX_RUNS) runs.delete(runs.keys().next().value as string);
    return run;
  };
}
