/** The status of a fuzzing run: a live status line, a progress grid and a chart of the shrinking. */

import { formatFuzzResult } from '#/engine/analysis/format-fuzz';
import type { FuzzProgress, FuzzScenarioResult } from '#/engine/analysis/fuzz';
import { formatCount, formatNumber } from '#/engine/text';
import type { FuzzRequest } from '#/web/workers/simulation-jobs';
import styles from './FuzzLab.module.css';
import { ScheduleGrid, ShrinkChart } from './FuzzProgressCharts';
import type { FuzzMode } from './fuzz-machine';

interface FuzzStatusProps {
  mode: FuzzMode;
  request: FuzzRequest | null;
  progress: FuzzProgress | null;
  result: FuzzScenarioResult | null;
  isOnMainThread: boolean;
  reason: string;
  shrinkSizes: readonly number[];
}

function formatStatus({ mode, progress, request, reason, result }: FuzzStatusProps): string {
  const requestedSchedules = request?.options.schedules ?? 0;
  switch (mode) {
    case 'idle':
      return 'Ready to search.';
    case 'searching':
      return progress?.phase === 'shrinking' ? 'Found a violation. Shrinking it.' : 'Searching.';
    case 'stopped':
      return `Stopped after ${formatCount(progress?.schedules ?? 0, 'schedule')} without a violation. That is no proof.`;
    case 'failed':
      return `The search had to stop: ${reason}`;
    default:
      return result ? formatFuzzResult(result, requestedSchedules) : '';
  }
}

function formatProgress(progress: FuzzProgress | null, total: number): string {
  if (!progress) return 'Starting.';
  const { phase, events, schedules, steps } = progress;
  const prefix = `${formatNumber(schedules)} of ${formatNumber(total)} survived, ${formatCount(events, 'event')}`;
  return phase === 'searching'
    ? `${prefix}; ${formatCount(steps, 'fault')} in the current schedule`
    : `${prefix}; ${formatCount(steps, 'step')} left in the counterexample`;
}

/** Returns how many schedules passed, however the search ended. */
const countPassed = ({ progress, result }: FuzzStatusProps): number =>
  result?.schedules ?? progress?.schedules ?? 0;

function getFailedSchedule({ progress, result }: FuzzStatusProps): number | null {
  if (result) return result.counterexample?.scheduleNumber ?? null;
  return progress?.phase === 'shrinking' ? progress.schedules : null;
}

export function FuzzStatus(props: FuzzStatusProps) {
  const { mode, isOnMainThread, progress, request, shrinkSizes } = props;
  const total = request?.options.schedules ?? 1;
  const isSearching = mode === 'searching';
  return (
    <div className={styles.status} data-part="fuzz-status" data-mode={mode}>
      <p className={styles.statusText} aria-live="polite">
        {formatStatus(props)}
      </p>
      {isSearching && (
        <p className={styles.progress}>
          <progress
            className="visually-hidden"
            max={total}
            value={progress?.schedules ?? 0}
            aria-label="Schedules survived"
          />
          {formatProgress(progress, total)}
        </p>
      )}
      {request && (
        <ScheduleGrid
          total={total}
          passedCount={countPassed(props)}
          failedIndex={getFailedSchedule(props)}
          isRunning={isSearching && progress?.phase !== 'shrinking'}
        />
      )}
      {request && !isSearching && mode !== 'failed' && (
        <p className={styles.note}>
          A cell stands for {total === 100 ? 'one schedule' : `${formatNumber(total / 100)} schedules`}:
          filled, it survived {total === 100 ? 'it' : 'them'}; crossed out, it broke.
        </p>
      )}
      {shrinkSizes.length > 1 && <ShrinkChart shrinkSizes={shrinkSizes} />}
      {isOnMainThread && (
        <p className={styles.note}>
          This browser runs no worker for the search, so the page itself searches, more slowly.
        </p>
      )}
    </div>
  );
}
