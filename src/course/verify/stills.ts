/** Verifies the caption of each `<Still>` on the frames that it shows. */

import { formatCheck } from '#/engine/results/format-check';
import { isStillDefinition, type StillDefinition } from '../pictures/still';
import type { Judge } from '../puzzles/judge';
import type { SolutionStill, StillSelection } from '../puzzles/solution-stills';
import { check } from '../schema/claim';
import { type Condition, condition } from '../schema/puzzle';
import type { ComponentUsage } from './component-usage';
import type { PictureExports } from './pictures';

/** A `<Still>` on a page, with its checks. */
export interface PlacedStill extends Pick<StillDefinition, 'checks'>, StillSelection {
  readonly line: number;
  readonly caption: string;
  /** The id of the puzzle in whose explanation it stands, if it is inside one. */
  readonly puzzleId: string | undefined;
}

/** Lists a page's stills. One whose name isn't that of a still in `pictures` has no checks. */
export function listPlacedStills(
  usages: readonly ComponentUsage[],
  pictures: PictureExports = {},
): readonly PlacedStill[] {
  return usages.flatMap(
    ({ component, parent, line, attributes: { name = '', caption = '', trial, at } }, i) => {
      if (component !== 'Still') return [];
      const explanation = usages.slice(0, i).findLast((usage) => usage.component === 'Explanation');
      const puzzleId = parent === 'Explanation' ? explanation?.attributes.of : undefined;
      const definition = pictures[name];
      return {
        line,
        caption,
        puzzleId,
        trial,
        isAtKeyMoment: at === 'key moment',
        checks: isStillDefinition(definition) ? definition.checks : [],
      };
    },
  );
}

/** Returns what to change if a part of the caption has no check. No program can tell whether a check fits its quote. */
export function validateCoverage({ line, caption, checks }: PlacedStill): readonly string[] {
  if (checks.length === 0 || checks.some(({ expect }) => expect.length === 0))
    return [
      `Line ${line}: the caption needs checks, and each must expect something. Export still({ checks }) from pictures.ts, and give <Still> that name.`,
    ];
  const quoted = checks.map(({ quote }) => quote).join(' ');
  return quoted === caption
    ? []
    : [
        `Line ${line}: the checks are for another caption, “${quoted}” Quote and check each claim of this one.`,
      ];
}

function formatFailure(failed: Condition, judge: Judge): string {
  const { data } = check.safeParse(failed);
  return data
    ? `Expected: ${formatCheck(data)}. Actual: ${judge.evaluateCheck(data).actual}.`
    : `Expected: ${JSON.stringify(failed)}.`;
}

/**
 * Returns a message for each expectation that fails in a frame.
 * @throws If an expectation is malformed, or has an unknown name.
 */
export function verifyStill(
  { line, checks }: PlacedStill,
  frames: readonly SolutionStill[],
): readonly string[] {
  return checks.flatMap(({ quote, of, expect }) => {
    const prefix = `The still on line ${line} says “${quote}”`;
    const selected = frames.filter(({ trial }) => of === undefined || trial === of);
    if (selected.length === 0) return `${prefix} It has no frame${of === undefined ? '' : ` of "${of}"`}.`;
    const conditions = expect.map((input) => condition.parse(input));
    return selected.flatMap(({ judge }) =>
      conditions.flatMap((one) => (judge.meets([one]) ? [] : `${prefix} ${formatFailure(one, judge)}`)),
    );
  });
}
