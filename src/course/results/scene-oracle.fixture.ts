/** The part of the result oracle that checks a scene's marks and tile against the raw history. */

import type { Mark } from '#/engine/contracts';
import type { Result } from '#/engine/scenario/result';
import type { HistoryEvent, View } from '#/engine/sim';

/** What the stage shows at the end of a run, and what really happened. */
export interface ShownRun {
  readonly history: readonly HistoryEvent[];
  readonly view: View;
  readonly result: Result;
  /** The outcome on the try's tile. */
  readonly summary: string;
  /** Of the wide layout. */
  readonly marks: readonly Mark[];
  /** Returns the texts of a node's marks. */
  getTexts(node: string): readonly string[];
}

/** Lists what is false in a lesson's stage, as sentences. It must not use the scene's or the spec's code. */
export type SceneOracle = (run: ShownRun) => readonly (string | false)[];

/** One for each scenario with a scene, in a file of its name. */
const oracles = import.meta.glob<{ default: SceneOracle }>('./scene-oracles/*.fixture.ts', { eager: true });

const MAX_SUMMARY_LENGTH = 28;
const MAX_WHY_LENGTH = 80;

/** @throws If the scenario has no oracle. */
export function findSceneErrors(scenarioName: string, shown: Omit<ShownRun, 'getTexts'>): string[] {
  const oracle = oracles[`./scene-oracles/${scenarioName}.fixture.ts`]?.default;
  if (!oracle)
    throw new Error(`Add scene-oracles/${scenarioName}.fixture.ts, which checks the stage of that lesson.`);
  const { summary, marks, result } = shown;
  const why = result.why ?? '';
  const getTexts = (node: string) =>
    marks.flatMap((mark) => (mark.node === node && 'text' in mark && mark.text ? mark.text : []));
  return [
    /undefined|NaN|null|Infinity/.test(`${summary} ${why}`) && `“${summary}” or “${why}” has a missing value`,
    (summary === '' || summary.length > MAX_SUMMARY_LENGTH) && `the tile “${summary}” doesn’t fit`,
    why.length > MAX_WHY_LENGTH && `“${why}” is too long`,
    result.status === 'ok' &&
      result.requests.abandoned > 0 &&
      !result.isNeutral &&
      'is green, but a client crashed',
    ...oracle({ ...shown, getTexts }),
  ].filter((error) => error !== false);
}
