/** Servers reject very long addresses, and a sign-in page has to wrap this one. */
const MAX_URL_LENGTH = 6_000;

interface Report {
  readonly term: string;
  readonly lessonUrl?: string;
  /** Null if the run has no link. */
  readonly runUrl?: string | null;
}

/** Returns the address of a new issue's form, filled in with GitHub's parameters. Leaves out a run that doesn't fit. */
export function createReportUrl(repository: string, report: Report): string {
  const { term, lessonUrl = term, runUrl } = report;
  const run = runUrl ?? '(paste its link from the ⋯ menu, or name the puzzle and describe what you did)';
  const query = new URLSearchParams({
    title: `A mistake in “${term}”`,
    body: `What is wrong, and what did you expect?\n\n\n\nLesson: ${lessonUrl}\nRun: ${run}`,
  });
  const url = `${repository.replace(/(\.git)?\/*$/, '')}/issues/new?${query}`;
  return runUrl && url.length > MAX_URL_LENGTH
    ? createReportUrl(repository, { ...report, runUrl: null })
    : url;
}
