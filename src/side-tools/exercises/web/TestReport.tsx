/** The progress and the verdict of a test. */

import type { ReactNode } from 'react';
import { formatDuration, groupDigits } from '#/engine/text';
import { InlineCode } from '#/web/question/InlineCode';
import { Link } from '#/web/router';
import { ArrowRightIcon, CheckIcon, CloseIcon } from '#/web/ui';
import { NO_ERRORS } from '../model/properties';
import type { TestProgress, TestResult } from '../model/test-program';
import { CostComparison } from './CostComparison';
import styles from './Exercise.module.css';
import type { TestStatus } from './use-code-runner';

export interface NextExercise {
  readonly slug: string;
  readonly title: string;
}

interface Props {
  status: TestStatus;
  /** The code that is in the editor now. */
  source: string;
  /** Where a pass leads. */
  next: NextExercise | undefined;
}

function formatProgress({ phase, passed, total }: TestProgress): string {
  if (phase === 'shrinking') return 'Found a failure. Making it smaller…';
  if (total === 1) return 'Starting…';
  return `Runs without a failure: ${groupDigits(String(passed))}`;
}

function Progress({ phase, passed, total }: TestProgress) {
  const text = formatProgress({ phase, passed, total });
  return (
    <label className={styles.progress}>
      {text}
      <progress value={passed} max={total} />
    </label>
  );
}

function Headline({ icon: Icon = CloseIcon, children }: { icon?: typeof CloseIcon; children: ReactNode }) {
  return (
    <p className={styles.headline}>
      <span className={styles.badge}>
        <Icon size={14} />
      </span>
      <b>{children}</b>
    </p>
  );
}

function formatUnfinishedTitle(result: { readonly line: number | null; readonly verdict: string }): string {
  if (result.line !== null) return `Line ${result.line}`;
  if (result.verdict === 'unknown') return 'Inconclusive';
  return 'The test could not finish';
}

function TestSummary({
  result,
  passedRuns,
  next,
}: Pick<Props, 'next'> & { result: TestResult; passedRuns: number }) {
  switch (result.verdict) {
    case 'passed':
      return (
        <>
          <div className={styles.passed}>
            <Headline icon={CheckIcon}>Passed</Headline>
            {next && (
              <Link to={`/exercises/${next.slug}/`} className={styles.next}>
                Next: {next.title} <ArrowRightIcon size={16} />
              </Link>
            )}
          </div>
          <p>Every property held in {groupDigits(String(passedRuns))} runs. That is evidence, not a proof.</p>
          <CostComparison cost={result.cost} />
        </>
      );
    case 'failed':
      return (
        <>
          <Headline>
            <InlineCode text={result.sentence} />
          </Headline>
          <p>
            {result.property === NO_ERRORS ? (
              result.line !== null && 'That is a mistake in the code, not in the protocol.'
            ) : (
              <>
                That breaks “{result.property}”{result.run.steps.length === 0 && ', without any fault'}.{' '}
                {result.hasTimedOut && `The test waited ${formatDuration(result.run.endUs)}.`}
              </>
            )}
          </p>
        </>
      );
    case 'error':
    case 'unknown':
      return (
        <>
          <Headline>{formatUnfinishedTitle(result)}</Headline>
          <p>
            <InlineCode text={result.sentence} />
          </p>
        </>
      );
  }
}

export function TestReport({ status, source, next }: Props) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
    <section className={styles.report} aria-label="Verdict" data-part="test-report" tabIndex={0}>
      {status.state === 'testing' && <Progress {...status.progress} />}
      <div role="status">
        {status.state === 'idle' && <p>Test runs the code hundreds of times, with different faults.</p>}
        {status.state === 'testing' && <p className="visually-hidden">Testing.</p>}
        {status.state === 'stopped' && <p>The test was stopped.</p>}
        {status.state === 'finished' && (
          <TestSummary result={status.result} passedRuns={status.passedRuns} next={next} />
        )}
      </div>
      {status.state === 'finished' && status.source !== source && (
        <p>You have changed the code since then. Test it again.</p>
      )}
    </section>
  );
}
