/** Converts the tools' JSON reports into counts. Skipped tests and files that failed to load count as failures. */

export interface Counts {
  readonly passed: number;
  readonly failed: number;
}

/** Adds a failure if the tool ran nothing, or exited with an error that its report does not explain. */
export const applyExitCode = ({ passed, failed }: Counts, exitCode: number): Counts => ({
  passed,
  failed: Math.max(failed, exitCode !== 0 || passed === 0 ? 1 : 0),
});

function countResults(results: readonly boolean[]): Counts {
  const passed = results.filter(Boolean).length;
  return { passed, failed: results.length - passed };
}

export function countVitest(report: { testResults: { assertionResults: { status: string }[] }[] }): Counts {
  return countResults(
    report.testResults.flatMap(({ assertionResults: tests }) =>
      tests.length === 0 ? [false] : tests.map(({ status }) => status === 'passed'),
    ),
  );
}

/** A test that passed on its retry counts as passed. Playwright's own output names it. */
export function countPlaywright({
  stats,
}: {
  stats: Record<'expected' | 'flaky' | 'unexpected' | 'skipped', number>;
}): Counts {
  return { passed: stats.expected + stats.flaky, failed: stats.unexpected + stats.skipped };
}

export interface LessonVerdict {
  readonly lesson: string;
  readonly verdict: string;
  readonly cpuSeconds?: number;
}

export const countVerdicts = (verdicts: readonly LessonVerdict[]): Counts =>
  countResults(verdicts.map(({ verdict }) => verdict === 'passed'));

export interface FuzzResult {
  readonly properties: {
    property: string;
    isGuaranteed: boolean;
    violatedBy: number | null;
    hasUndecided: boolean;
  }[];
  readonly exploration: { violated: string[] } | null;
}

/** Counts one check for each property that a scenario guarantees. An undecided property fails. */
export function countFuzzResults(scenarios: readonly FuzzResult[]): Counts {
  return countResults(
    scenarios.flatMap(({ properties, exploration }) =>
      properties
        .filter(({ isGuaranteed }) => isGuaranteed)
        .map(
          ({ property, violatedBy, hasUndecided }) =>
            violatedBy === null && !hasUndecided && !exploration?.violated.includes(property),
        ),
    ),
  );
}
