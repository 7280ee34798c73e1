/** Sums up a failure table in a few phrases. */

import type { FailureTable } from '#/engine/analysis/failure-table';
import type { Harm } from '#/engine/contracts';
import { type DisplayStatus, getDisplayStatus, type Result } from '#/engine/results/result';

type FaultImpact = Harm | Exclude<DisplayStatus, 'running' | 'violated'>;

/** What one fault does, and what several do. Worst first. */
const PHRASES: Readonly<Record<FaultImpact, readonly [string, string]>> = {
  wrong: ['gives a wrong result', 'give a wrong result'],
  lost: ['loses work', 'lose work'],
  stuck: ['leaves the system stuck', 'leave the system stuck'],
  degraded: ['only delays or refuses work', 'only delay or refuse work'],
  untested: ['can’t be judged', 'can’t be judged'],
  neutral: ['breaks no promise', 'break no promise'],
  ok: ['ends well', 'end well'],
};

export interface FailureSummary {
  /** One for the unchanged cells and one for each outcome of the others, unless it has no cells. */
  readonly counts: readonly { readonly status: DisplayStatus; readonly text: string }[];
  /** Null if a run breaks a safety property, or none checks one. */
  readonly safety: string | null;
}

const getOutcome = (result: Result) => result.harm ?? getDisplayStatus(result);

export function summarizeFailures({ baseline, cells }: FailureTable): FailureSummary {
  const count = (results: readonly Result[], [one, many]: readonly [string, string]) =>
    results.slice(0, 1).map((result) => ({
      status: getDisplayStatus(result),
      text: `${results.length} ${results.length === 1 ? one : many}`,
    }));
  const unchanged = cells.flatMap(({ result, isUnchanged }) => (isUnchanged ? result : []));
  const changed = cells.flatMap(({ result, isUnchanged }) => (isUnchanged ? [] : result));
  const remark = baseline.result.harm ? ` (still ${baseline.result.harm})` : '';
  const results = [baseline.result, ...changed, ...unchanged];
  const safety = results.flatMap(({ properties }) => properties.filter(({ kind }) => kind === 'safety'));
  const isSafe = safety.some(({ verdict }) => verdict === 'ok') && safety.every(({ harm }) => harm === null);
  return {
    counts: [
      ...count(unchanged, [`changes nothing${remark}`, `change nothing${remark}`]),
      ...Object.entries(PHRASES).flatMap(([outcome, phrases]) =>
        count(
          changed.filter((result) => getOutcome(result) === outcome),
          phrases,
        ),
      ),
    ],
    safety: isSafe ? `Safety held in all ${results.length} runs.` : null,
  };
}
