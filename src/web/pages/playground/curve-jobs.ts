/** The job of `curve.worker.ts`. */

import { type CurveRequest, type FreeCurve, measureFreeCurve } from '#/course/playground/free-curve';
import { resizePlayground } from '#/course/playground/playground';
import type { JobContext } from '#/web/workers/jobs';
import { loadPlayground } from './load-playground';

export interface CurveJob extends CurveRequest {
  readonly slug: string;
  readonly size: number | null;
}

/**
 * Reports the curve after each point.
 * @throws If the lesson has no playground, or its download fails.
 */
export async function measureCurve(
  job: CurveJob,
  { report, yieldToPage }: JobContext<FreeCurve>,
): Promise<void> {
  const playground = await loadPlayground(job.slug);
  if (!playground) throw new Error(`The lesson ${job.slug} has no playground.`);
  for (const curve of measureFreeCurve(resizePlayground(playground, job.size), job)) {
    report(curve);
    await yieldToPage?.();
  }
}
