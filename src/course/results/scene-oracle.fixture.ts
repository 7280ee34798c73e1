/** The part of the result oracle that checks a scene's marks, counts and reason against the raw history. */

import type { Mark } from '#/engine/contracts';
import type { Result } from '#/engine/results/result';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { HistoryEvent, View } from '#/engine/sim';
import { checkReason, type Reasons } from './check-reason.fixture';
import { createRunQueries, type RunQueries } from './run-queries.fixture';

/** What the stage shows at the end of a run, and what really happened. */
interface RunEnd {
  readonly history: readonly HistoryEvent[];
  readonly view: View;
  readonly result: Result;
  /** Of the wide layout. */
  readonly marks: readonly Mark[];
}

export interface ShownRun extends RunEnd, RunQueries {
  /** The name of the scene that drew the marks, for a lesson whose puzzles have one of their own. */
  readonly scene: string | undefined;
  /** True if a request failed or has no answer. The result oracle checks those counts. */
  readonly isIncomplete: boolean;
  /** Returns the texts of a node's marks. */
  getTexts(node: string): readonly string[];
  /** Returns an error unless the result has these `numbers`. */
  checkNumbers(expected: Readonly<Record<string, number>>): string | false;
  /** Returns an error unless the result calls a property violated exactly if it is. */
  checkViolation(property: string, isViolated: boolean): string | false;
}

/**
 * Lists the reasons that a lesson's stage may give, and what is false in its marks and counts, as sentences.
 * It must not use the scene's or the spec's code.
 */
export type SceneOracle = (run: ShownRun) => readonly (Reasons | string | false)[];

const oracles = import.meta.glob<{ default: SceneOracle }>(
  ['/lessons/*/tests/oracle.fixture.ts', '/src/course/results/cluster-oracles/*.fixture.ts'],
  { eager: true },
);

/** A lesson's scenario is named after its folder. The Lab's clusters, such as `raft-3`, belong to no lesson. */
function getOraclePath(scenarioName: string): string {
  const clusterName = scenarioName.replace(/-\d$/, '-cluster');
  const clusterPath = `src/course/results/cluster-oracles/${clusterName}.fixture.ts`;
  return `/${clusterPath}` in oracles ? clusterPath : `lessons/${scenarioName}/tests/oracle.fixture.ts`;
}

const MAX_WHY_LENGTH = 80;

/** @throws If the scenario has no oracle. */
export function findSceneErrors({ name, nodes, scene }: Scenario, shown: RunEnd): string[] {
  const path = getOraclePath(name);
  const oracle = oracles[`/${path}`]?.default;
  if (!oracle) throw new Error(`Add ${path}, which checks the stage of that scenario.`);
  const { marks, result } = shown;
  const why = result.why ?? '';
  const getTexts = (node: string) =>
    marks.flatMap((mark) => (mark.node === node && 'text' in mark && mark.text ? mark.text : []));
  const isIncomplete = result.requests.answered < result.requests.total;
  const checks = oracle({
    ...shown,
    ...createRunQueries(nodes, shown.history, shown.view),
    scene,
    isIncomplete,
    getTexts,
    checkNumbers: (expected) =>
      Object.entries(expected)
        .filter(([key, count]) => result.numbers[key] !== count)
        .map(([key, count]) => `the result has ${key} = ${result.numbers[key]}, but the history ${count}`)
        .join('; ') || false,
    checkViolation(property, isViolated) {
      const verdict = result.properties.find((candidate) => candidate.property === property)?.verdict;
      return (!verdict || (verdict === 'violated') !== isViolated) && `“${property}” is ${verdict}`;
    },
  });
  const reasons = checks.filter((check) => typeof check === 'object');
  return [
    /undefined|NaN|null|Infinity/.test(why) && `“${why}” has a missing value`,
    why.length > MAX_WHY_LENGTH && `“${why}” is too long`,
    result.status === 'ok' &&
      result.requests.abandoned > 0 &&
      !result.isNeutral &&
      'is green, but a client crashed',
    why !== '' && checkReason(why, reasons),
    ...checks.filter((check) => typeof check === 'string'),
  ].filter((error) => error !== false);
}
