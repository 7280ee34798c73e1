/** The progress and the outcome of a test. */

import type { Exercise } from '#/course/exercises/exercise';
import type { ExerciseRun } from '#/course/exercises/exercise-run';
import { NO_ERRORS } from '#/course/exercises/properties';
import type { TestProgress, TestResult } from '#/course/exercises/test-program';
import { formatCount } from '#/engine/text';
import { formatTime } from '#/web/figure';
import { InlineCode } from '#/web/pages/lesson/questions/InlineCode';
import { Button, Notice } from '#/web/ui';
import { CostComparison } from './CostComparison';
import styles from './Exercise.module.css';
import { listFailureSteps } from './list-failure-steps';
import type { RunnerStatus } from './use-code-runner';

interface Props {
  status: RunnerStatus;
  /** The code that is in the editor now. */
  source: string;
  exercise: Exercise;
  /** The run that the figure shows. */
  shownRun: ExerciseRun | undefined;
  /** Shows the failing run in the figure. */
  onWatch: (position: 'start' | 'end') => void;
}

function Progress({ phase, passed, total }: TestProgress) {
  const text =
    phase === 'shrinking'
      ? 'Found a failure. Making it smaller…'
      : total === 1
        ? 'Starting…'
        : `${passed} of ${total} runs passed…`;
  return (
    <label className={styles.progress}>
      {text}
      <progress value={passed} max={total} />
    </label>
  );
}

function Outcome({
  result,
  exercise,
  onWatch,
}: Pick<Props, 'exercise' | 'onWatch'> & { result: TestResult }) {
  switch (result.verdict) {
    case 'passed': {
      const { authored, singleFault, random } = result.schedules;
      return (
        <Notice tone="done" title="Passed">
          <p>
            Every property held without faults, under {singleFault} single faults, in {authored} hard cases,
            and in {random} random ones. That is evidence, not a proof: another schedule may still break your
            code.
          </p>
          <CostComparison cost={result.cost} />
        </Notice>
      );
    }
    case 'failed': {
      const { property, sentence, run } = result;
      return (
        <Notice
          tone="error"
          title={<InlineCode text={sentence} />}
          actions={
            <>
              <Button onClick={() => onWatch('start')}>Watch it fail</Button>
              <Button variant="quiet" onClick={() => onWatch('end')}>
                Skip to the end
              </Button>
            </>
          }
        >
          <p>
            {property !== NO_ERRORS && `That breaks “${property}”. `}
            The smallest failing run that the lab found has {formatCount(run.calls.length, 'call')}
            {run.steps.length === 0 ? ', and needs no fault.' : ' and the faults below.'}
          </p>
          <ol className={styles.steps}>
            {listFailureSteps(exercise, result).map(({ at, text, isCall }, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: steps have no id.
              <li key={i}>
                <span className={styles.time}>{formatTime(at)}</span>
                {isCall ? <span>{text}</span> : <b>{text}</b>}
              </li>
            ))}
          </ol>
        </Notice>
      );
    }
    case 'error':
    case 'unknown':
      return (
        <Notice
          tone="error"
          title={result.line === null ? 'The test could not finish' : `Line ${result.line}`}
        >
          <p>
            <InlineCode text={result.sentence} />
          </p>
        </Notice>
      );
  }
}

export function TestReport({ status, source, shownRun, ...rest }: Props) {
  return (
    <div className={styles.report} data-part="test-report">
      {status.state === 'testing' && <Progress {...status.progress} />}
      <div role="status">
        {status.state === 'idle' && (
          <p className={styles.note}>
            Test runs your code under single faults, hard cases and hundreds of random fault schedules.
          </p>
        )}
        {status.state === 'testing' && <p className="visually-hidden">Testing.</p>}
        {status.state === 'stopped' && <p className={styles.note}>The test was stopped.</p>}
        {status.state === 'finished' && <Outcome result={status.result} {...rest} />}
      </div>
      {status.state === 'finished' &&
        status.result.verdict === 'failed' &&
        status.result.run !== shownRun && (
          <p className={styles.note}>This is the last test’s result. The figure now shows another run.</p>
        )}
      {status.state === 'finished' && status.source !== source && (
        <p className={styles.note}>You have changed the code since then. Test it again.</p>
      )}
    </div>
  );
}
