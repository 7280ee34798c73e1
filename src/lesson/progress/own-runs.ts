/**
 * The runs that a learner has made, oldest first. A run that goes on from another holds all of it and takes its place,
 * so what was done step by step is one run and not many.
 */

import type { KeptRun } from '../questions/answer';
import { fittingRun, fittingRuns, MOST_RUNS } from './limits';
import type { OwnRun } from './progress';
import { sameText } from './same-text';

/** Whether a run is another one carried on, or the same. Settings are tried on a run; they don't make another of it. */
const goesOn = (longer: KeptRun, run: KeptRun): boolean =>
  longer.steps.length >= run.steps.length &&
  run.steps.every((step, i) => sameText(step) === sameText(longer.steps[i] as object));

const wholeText = (run: OwnRun): string => sameText({ steps: run.steps, knobs: run.knobs });

/** By when they were made, and where that is the same in an order that every tab agrees on. */
function byAge(a: OwnRun, b: OwnRun): number {
  if (a.made !== b.made) return a.made - b.made;
  return wholeText(a) < wholeText(b) ? -1 : 1;
}

/**
 * All runs of two lists, each once. In whatever order and however often lists are put together, the same comes of it:
 * tabs that tell each other what they have come to agree, and stop.
 */
export function together(some: readonly OwnRun[], others: readonly OwnRun[]): readonly OwnRun[] {
  const kept: OwnRun[] = [];
  // The longest first, and of the same run the latest, with its settings.
  const all = [...some, ...others].sort((a, b) => b.steps.length - a.steps.length || byAge(b, a));
  for (const run of all) {
    const i = kept.findIndex((longer) => goesOn(longer, run));
    if (i < 0) kept.push(run);
    else if ((kept[i] as OwnRun).made < run.made) kept[i] = { ...(kept[i] as OwnRun), made: run.made };
  }
  return fittingRuns(kept.sort(byAge));
}

/** Keeps a run beside the others. `gone` is how many had to go for it. */
export function withRun(
  runs: readonly OwnRun[],
  { steps, knobs }: KeptRun,
  made: number,
): { readonly runs: readonly OwnRun[]; readonly gone: number } {
  const run: OwnRun = fittingRun({ steps, ...(knobs ? { knobs } : {}), made });
  const longer = runs.find((other) => goesOn(other, run));
  const isKept =
    longer !== undefined &&
    (longer.steps.length > run.steps.length || sameText(longer.knobs ?? {}) === sameText(knobs ?? {}));
  if (steps.length === 0 || isKept) return { runs, gone: 0 };
  const others = runs.filter((other) => !goesOn(run, other));
  return { runs: fittingRuns([...others, run]), gone: Math.max(0, others.length + 1 - MOST_RUNS) };
}
