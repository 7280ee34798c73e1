import { describeRun } from '#/engine/designs/describe-run';
import { checkDesign } from '#/engine/designs/search/check-design';
import {
  formatArrangement,
  getStartArrangement,
  listNeedlessCards,
  parseArrangement,
} from '../../briefs/arrangement';
import { compileBrief } from '../../briefs/compile-brief';
import { explainHarm } from '../../briefs/explain-harm';
import type { Solution } from '../../puzzles/solution';
import type { Brief } from '../../schema/puzzle';

function formatFirstAttack(brief: Brief): string[] {
  const start = getStartArrangement(brief);
  const program = compileBrief(brief, start);
  if (typeof program === 'string') return [program];
  const { attack } = checkDesign(program, { maxFailures: 1 });
  if (!attack) return ['One failure doesn’t break the first design.'];
  const { harm, reason } = explainHarm(brief, start, attack.property);
  return [
    `## ${formatArrangement(brief, start)}`,
    ...describeRun(program, attack.moves).events.map(({ text }) => `  ${text}`),
    `${harm}. ${reason}`,
  ];
}

/** Formats how the first design fails, and the designs that hold and have no needless card. */
export function formatBrief(brief: Brief, { holding = [] }: Solution): string[] {
  const minimal = holding.filter(
    (id) => listNeedlessCards(brief, parseArrangement(brief, id) ?? [], holding).length === 0,
  );
  return [
    ...formatFirstAttack(brief),
    '## Holds',
    ...minimal.map((id) => `  ${id}`),
    `explanation: ${brief.explanation}`,
    `production: ${brief.production}`,
  ];
}
