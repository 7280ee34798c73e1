import { compileDesign } from '../compile-design';
import { parseDesign } from '../parse-design';
import type { Design } from '../schema';
import { type CheckOptions, finishSearch } from '../search/check-design';
import { judgeDesign } from './judge-design';
import type { Problem } from './problems';

/** Judges a design after a trip through its file. */
export function judge(design: Design, options?: CheckOptions) {
  const program = compileDesign(parseDesign(JSON.stringify(design)));
  const verdict = finishSearch(judgeDesign(program, options));
  const { problems } = verdict;
  return { ...verdict, program, first: problems[0] as Problem, titles: problems.map(({ title }) => title) };
}

/** Adds the promises that "Must not happen" makes. */
export const forbid = (design: Design, { prohibitions }: Problem): Design => ({
  ...design,
  promises: [...design.promises, ...prohibitions],
});
