/** `npm test` and its slow stage run a sample of the cases. `npm run test:full` and plain `vitest` run all of them. */

export const isSampleRun = process.env.FAULTLINE_SAMPLE === 'true';

/** Returns how many of `fullCount` generated cases to run: a fifth in `npm test`. */
export const getCaseCount = (fullCount: number): number =>
  isSampleRun ? Math.ceil(fullCount / 5) : fullCount;

/** Selects the samples and the random trials. `npm test` prints it, and the nightly workflow varies it. */
export const testSeed = Number(process.env.FAULTLINE_SEED ?? 1);
if (!Number.isSafeInteger(testSeed) || testSeed < 0)
  throw new Error(`FAULTLINE_SEED must be a whole number, not "${process.env.FAULTLINE_SEED}".`);

/** Returns one in every `stride` items, and at least one. Any `stride` consecutive seeds select every item. */
export function sample<T>(items: readonly T[], stride: number, seed = testSeed): T[] {
  const size = Math.min(stride, items.length);
  // The offset moves with each block, because generated lists often repeat with a period.
  return items.filter((_item, i) => i % size === (seed + Math.floor(i / size)) % size);
}
