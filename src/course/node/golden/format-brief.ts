import { findFatalStep } from '#/engine/cards/find-fatal-step';
import { finishSearch } from '#/engine/cards/search/check-design';
import {
  type Arrangement,
  formatArrangement,
  getStartArrangement,
  listNeedlessCards,
  parseArrangement,
} from '../../cards/briefs/arrangement';
import { attackBrief } from '../../cards/briefs/attack-brief';
import { compileBrief } from '../../cards/briefs/compile-brief';
import { explainHarm } from '../../cards/briefs/explain-harm';
import { Narrator } from '../../cards/briefs/narrator';
import type { Solution } from '../../puzzles/solution';
import type { Brief } from '../../schema/puzzle';

/** Formats the run that a learner watches after attacking a design. */
function formatReplay(brief: Brief, arrangement: Arrangement | null): string[] {
  if (!arrangement) return [];
  const program = compileBrief(brief, arrangement);
  if (typeof program === 'string') return [program];
  const { attack, rematch } = finishSearch(attackBrief({ brief, arrangement }));
  const loss = attack && explainHarm(brief, arrangement, attack);
  const { events } = new Narrator(brief, arrangement, program).describeRun((attack ?? rematch)?.moves ?? []);
  const [keyIndex, mark] = attack
    ? [findFatalStep(program, events, attack.property)?.index, '✗']
    : [rematch?.safeguardIndex, '✓'];
  return [
    `## ${formatArrangement(brief, arrangement)}`,
    ...events.map(({ text }, i) => `${i === keyIndex ? mark : ' '} ${text}`),
    loss ? `${loss.harm}. ${loss.reason}` : `${brief.rematch.headline}. ${brief.rematch.caption}`,
  ];
}

/** Formats how the first design fails and the solution survives, and the designs that hold with no needless card. */
export function formatBrief(brief: Brief, solution: Solution): string[] {
  const { holding = [] } = solution;
  const minimal = holding.filter(
    (id) => listNeedlessCards(brief, parseArrangement(brief, id) ?? [], holding).length === 0,
  );
  return [
    ...formatReplay(brief, getStartArrangement(brief)),
    ...formatReplay(brief, parseArrangement(brief, solution.moves[0] ?? '')),
    '## Holds',
    ...minimal.map((id) => `  ${id}`),
    `explanation: ${brief.explanation}`,
    `production: ${brief.production}`,
  ];
}
