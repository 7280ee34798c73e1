/** Consistency checks, for the checker worker or the main thread. */

import type { Budget, CheckResult, History, ModelName, ObjectName } from '#/engine/checkers';
import type { JobContext } from '#/web/workers/jobs';
import { checkRecordedHistory } from '../../model/check-recorded-history';

export interface CheckRequest {
  readonly history: History;
  readonly object: ObjectName;
  /** Checked in this order. */
  readonly models: readonly ModelName[];
  readonly budget: Budget;
  /** Replaces `budget` on the main thread. Small enough to keep the page responsive. */
  readonly mainThreadBudget?: Budget;
}

export type CheckProgress =
  | { readonly type: 'STARTED'; readonly model: ModelName }
  | { readonly type: 'STEPS'; readonly model: ModelName; readonly steps: number }
  | { readonly type: 'CHECKED'; readonly model: ModelName; readonly result: CheckResult };

/** Returns one result per model. A checker that throws yields `unknown`, and the remaining models are still checked. */
export async function checkModels(
  request: CheckRequest,
  { report, yieldToPage }: JobContext<CheckProgress>,
): Promise<CheckResult[]> {
  const budget = (yieldToPage && request.mainThreadBudget) ?? request.budget;
  const results: CheckResult[] = [];
  for (const model of request.models) {
    await yieldToPage?.();
    report({ type: 'STARTED', model });
    let result: CheckResult;
    try {
      const reportSteps = (steps: number) => report({ type: 'STEPS', model, steps });
      result = checkRecordedHistory(request.history, request.object, model, {
        budget,
        onProgress: reportSteps,
      });
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      result = { verdict: 'unknown', reason: `The checker failed: ${message}`, operations: [], steps: 0 };
    }
    report({ type: 'CHECKED', model, result });
    results.push(result);
  }
  return results;
}
