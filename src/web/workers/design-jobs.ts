import type { Program } from '#/engine/designs/program';
import { type DesignReport, searchDesign } from '#/engine/designs/search/check-design';
import type { JobContext } from './jobs';

/** Searches a design with up to two failures. */
export async function attackDesign(program: Program, { yieldToPage }: JobContext): Promise<DesignReport> {
  const search = searchDesign(program);
  for (;;) {
    const next = search.next();
    if (next.done) return next.value;
    await yieldToPage?.();
  }
}
