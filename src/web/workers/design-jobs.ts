import { attackBrief, type BriefAttempt, type BriefResult } from '#/course/cards/briefs/attack-brief';
import { type DesignVerdict, judgePromises } from '#/engine/cards/judge-promises';
import type { Program } from '#/engine/cards/program';
import type { JobContext } from './jobs';

async function finish<Result>(
  search: Generator<number, Result>,
  { yieldToPage }: JobContext,
): Promise<Result> {
  for (;;) {
    const next = search.next();
    if (next.done) return next.value;
    await yieldToPage?.();
  }
}

export const attackBriefDesign = (attempt: BriefAttempt, context: JobContext): Promise<BriefResult> =>
  finish(attackBrief(attempt), context);

/** Judges a puzzle's design by its promises, with up to two failures. */
export const attackDesign = (program: Program, context: JobContext): Promise<DesignVerdict> =>
  finish(judgePromises(program), context);
