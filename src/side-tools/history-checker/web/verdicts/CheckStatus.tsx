/** The checker's status line: the strongest satisfied models, progress, and buttons to stop or retry. */

import { useEffect, useState } from 'react';
import type { ModelName } from '#/engine/checkers';
import { modelNames } from '#/engine/checkers';
import { formatCount, formatList, formatNumber } from '#/engine/text';
import { Button, Status } from '#/web/ui';
import styles from './CheckStatus.module.css';
import type { Verdicts } from './check-machine';
import { MAIN_THREAD_BUDGET } from './check-machine';
import { findStrongest } from './lattice-layout';
import { MODEL_LABELS } from './model-labels';
import type { DraftCheck } from './use-draft-check';

/** Progress is shown only after this delay, to avoid flicker. */
const PROGRESS_DELAY_MS = 500;

const formatModels = (models: readonly ModelName[]): string =>
  formatList(models.map((model) => MODEL_LABELS[model].name));

/** Names the strongest satisfied models, and any undecided ones. */
function summarizeVerdicts(verdicts: Verdicts): string {
  const getModelsWith = (verdict: string) =>
    modelNames.filter((model) => verdicts[model]?.result.verdict === verdict);
  const undecidedModels = getModelsWith('unknown');
  const undecidedText = undecidedModels.length === 0 ? '' : ` Not decided: ${formatModels(undecidedModels)}.`;
  const strongestModels = findStrongest(getModelsWith('ok'));
  if (strongestModels.length > 0)
    return `Strongest models satisfied: ${formatModels(strongestModels)}.${undecidedText}`;
  if (undecidedModels.length > 3) return 'No model is known to be satisfied; most are not decided.';
  return getModelsWith('violated').length > 0
    ? `None of these models is satisfied.${undecidedText}`
    : undecidedText.trim();
}

export function CheckStatus({ check, operations }: { check: DraftCheck; operations: number }) {
  const { mode, progress, isOnMainThread, reason, currentModels, verdicts } = check;
  const isBusy = mode === 'waiting' || mode === 'checking';
  const isSlow = useIsSlow(isBusy);
  const isFinished = mode === 'done' || mode === 'idle';
  return (
    <div className={styles.status} data-part="check-status" data-mode={mode}>
      <Status className={styles.statusText}>
        {isFinished && `${summarizeVerdicts(verdicts)} Checked: ${formatCount(operations, 'operation')}.`}
        {mode === 'cancelled' &&
          `Stopped after ${currentModels.length} of ${modelNames.length} models. The others have no verdict.`}
        {mode === 'failed' && `The checker had to stop: ${reason}`}
        {isBusy &&
          (isSlow
            ? `Checking: ${currentModels.length} of ${modelNames.length} models done.`
            : summarizeVerdicts(verdicts))}
      </Status>
      {isBusy && isSlow && (
        <div className={styles.progress}>
          <progress max={modelNames.length} value={currentModels.length} aria-label="Models checked" />
          <span>
            {progress
              ? `${MODEL_LABELS[progress.model].name}, ${formatNumber(progress.steps)} steps`
              : 'waiting'}
          </span>
          <Button onClick={check.cancel}>Stop checking</Button>
        </div>
      )}
      {(mode === 'cancelled' || mode === 'failed') && <Button onClick={check.retry}>Check again</Button>}
      {isOnMainThread && (
        <p className={styles.note}>
          This browser runs no workers for Faultline, so the page does a shorter check: at most{' '}
          {formatNumber(MAIN_THREAD_BUDGET.steps)} steps a model. What it cannot decide it leaves unknown.
        </p>
      )}
    </div>
  );
}

function useIsSlow(isBusy: boolean): boolean {
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    if (!isBusy) return setSlow(false);
    const timer = setTimeout(() => setSlow(true), PROGRESS_DELAY_MS);
    return () => clearTimeout(timer);
  }, [isBusy]);
  return isSlow;
}
