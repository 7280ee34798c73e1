/** Checks that some design shows each of a brief's reasons, and with it the promise's harm. */

import { checkDesign } from '#/engine/cards/search/check-design';
import { canonicalJson } from '#/engine/sim';
import { validateCoverage } from '../../puzzles/case-coverage';
import type { Solution } from '../../puzzles/solution';
import type { Brief } from '../../schema/puzzle';
import { type Arrangement, formatArrangement } from './arrangement';
import { compileBrief } from './compile-brief';
import { findReason } from './explain-harm';
import { listArrangements } from './solve-brief';

export interface BriefAudit {
  /** What to change. */
  readonly problems: readonly string[];
  /** Each harm and reason with the smallest design that shows it, so that an author can check the text. */
  readonly examples: readonly { readonly text: string; readonly design: string }[];
}

/** Lists the promises that the learner can watch a design break: in its first attack, or from its failure map. */
function listBrokenPromises(brief: Brief, arrangement: Arrangement): Brief['promises'] {
  const program = compileBrief(brief, arrangement);
  if (typeof program === 'string') return [];
  const { attack, failureMap } = checkDesign(program);
  const broken = [attack, ...failureMap.map(({ attacks }) => attacks[0])].flatMap((each) =>
    each ? canonicalJson(each.property) : [],
  );
  return brief.promises.filter(({ promise }) => broken.includes(canonicalJson(promise)));
}

/** Attacks only the designs that could show a reason which no smaller design has shown. */
export function auditBrief(brief: Brief, { holding = [] }: Solution): BriefAudit {
  const examples = new Map<unknown, BriefAudit['examples'][number]>();
  for (const arrangement of listArrangements(brief)) {
    if (brief.promises.every((promise) => examples.has(findReason(promise, arrangement)))) continue;
    const design = formatArrangement(brief, arrangement);
    if (holding.includes(design)) continue;
    for (const promise of listBrokenPromises(brief, arrangement)) {
      const found = findReason(promise, arrangement);
      if (!examples.has(found)) examples.set(found, { text: `${promise.harm}. ${found.reason}`, design });
    }
  }
  const cases = brief.promises
    .flatMap((promise) => [promise, ...(promise.cases ?? [])])
    .map((item) => ({ text: item.reason, unreached: item.unreached, isShown: examples.has(item) }));
  const shown = new Set(cases.filter(({ isShown }) => isShown));
  const silent = brief.promises
    .filter(({ reaction }) => !reaction)
    .map(({ harm }) => `Add a reaction to “${harm}”.`);
  return { problems: [...validateCoverage(cases, shown), ...silent], examples: [...examples.values()] };
}
