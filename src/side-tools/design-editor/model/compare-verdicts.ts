/** What an edit has changed in the result. */

import { type Cause, formatCauses } from '#/engine/designs/verdict/causes';
import type { DesignVerdict } from '#/engine/designs/verdict/judge-design';
import type { Problem } from '#/engine/designs/verdict/problems';
import { canonicalJson } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { formatEnding } from './format-problem';

export interface VerdictChanges {
  /** By key: the problems that are new, or have other causes. `detail` may be empty. */
  readonly changed: ReadonlyMap<
    string,
    { readonly label: 'New' | 'Causes changed'; readonly detail: string }
  >;
  /** Only a promise that is still stated, and now holds, is cured. Any other harm may just have another title. */
  readonly removed: readonly { readonly label: 'Cured' | 'No longer listed'; readonly problem: Problem }[];
  readonly isGoodDayChanged: boolean;
}

const subtract = (causes: readonly Cause[], others: readonly Cause[]) =>
  causes.filter((cause) => !others.some((other) => canonicalJson(other) === canonicalJson(cause)));

/**
 * Returns an empty text if the causes are the same.
 * @param isCertain False if a cause may only have moved to another row, or beyond the search's budget.
 */
function compareCauses(before: Problem, after: Problem, isCertain: boolean): string {
  if (before.failures !== after.failures)
    return `${isCertain ? 'It now takes' : 'It is now listed with'} ${after.failures === 0 ? 'no failure' : formatCount(after.failures, 'failure')}, instead of ${before.failures || 'none'}.`;
  const [gone, added] = [subtract(before.causes, after.causes), subtract(after.causes, before.causes)];
  const sentences = [
    gone.length > 0 && `No longer ${isCertain ? 'if' : 'in this row:'} ${formatCauses(gone)}.`,
    added.length > 0 && `Now also if ${formatCauses(added)}.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

/** Making a promise of a problem, or removing that promise, leaves it the same problem. */
const isSameProblem = (a: Problem, b: Problem): boolean =>
  a.key === b.key ||
  [...a.brokenPromises, ...a.prohibitions].some((promise) =>
    [...b.brokenPromises, ...b.prohibitions].some((other) => canonicalJson(other) === canonicalJson(promise)),
  );

/** Compares the final verdicts before and after an edit. */
export function compareVerdicts(before: DesignVerdict, after: DesignVerdict): VerdictChanges {
  const changed = after.problems.flatMap((problem) => {
    const earlier =
      before.problems.find(({ key }) => key === problem.key) ??
      before.problems.find((other) => isSameProblem(other, problem));
    const isCertain =
      after.report.searchedFailures >= 1 &&
      after.problems.every((other) => other === problem || other.severity !== 'broken');
    const detail = earlier ? compareCauses(earlier, problem, isCertain) : '';
    if (earlier && !detail) return [];
    return [[problem.key, { label: earlier ? 'Causes changed' : 'New', detail }] as const];
  });
  const isCured = ({ brokenPromises }: Problem) =>
    brokenPromises.length > 0 &&
    brokenPromises.every((broken) =>
      after.keptPromises.some((kept) => canonicalJson(kept) === canonicalJson(broken)),
    );
  const listGoodFacts = ({ goodDays }: DesignVerdict) =>
    goodDays.map((day) => formatEnding({ ...day, left: day.left.toSorted() })).join();
  return {
    changed: new Map(changed),
    removed: before.problems
      .filter((problem) => !after.problems.some((other) => isSameProblem(other, problem)))
      .map((problem) => ({ label: isCured(problem) ? 'Cured' : 'No longer listed', problem })),
    isGoodDayChanged: listGoodFacts(before) !== listGoodFacts(after),
  };
}
