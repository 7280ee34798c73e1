/** Decides which cases of a sweep run, for Vitest and Playwright alike. CONTRIBUTING lists the samples. */

/**
 * `npm test` and its slow stage are `quick`, and `npm run test:full` is `release`. With `--exhaustive` or `--lesson`,
 * and under plain `vitest` or `playwright`, every case runs.
 */
export type TestScope = 'quick' | 'release' | 'exhaustive';

const scope = (process.env.FAULTLINE_SCOPE ?? 'exhaustive') as TestScope;

export const isSampleRun = scope !== 'exhaustive';

/** A quick run also leaves out the runs of the cascade protocol, which are by far the longest. */
export const isQuickRun = scope === 'quick';

/** Returns how many of `fullCount` generated cases to run: a fifth in a sample run. */
export const getCaseCount = (fullCount: number): number =>
  isSampleRun ? Math.ceil(fullCount / 5) : fullCount;

/** Selects the samples and the random trials. `npm test` prints it, and the nightly workflow varies it. */
export const testSeed = Number(process.env.FAULTLINE_SEED ?? 1);
if (!Number.isSafeInteger(testSeed) || testSeed < 0)
  throw new Error(`FAULTLINE_SEED must be a whole number, not "${process.env.FAULTLINE_SEED}".`);

/** Returns one in every `stride` items, and at least one. Any `stride` consecutive seeds select every item. */
export function selectBySeed<T>(items: readonly T[], stride: number, seed = testSeed): readonly T[] {
  const size = Math.min(stride, items.length);
  // The offset moves with each block, because generated lists often repeat with a period.
  return items.filter((_item, i) => i % size === (seed + Math.floor(i / size)) % size);
}

/** Returns one in every `stride` items in a sample run, and otherwise all of them. */
export const sample = <T>(items: readonly T[], stride: number): readonly T[] =>
  isSampleRun ? selectBySeed(items, stride) : items;
