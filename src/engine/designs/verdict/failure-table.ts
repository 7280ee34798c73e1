/** Parts against failures: which problems a single failure can cause. */

import { formatList } from '#/engine/text';
import type { Program } from '../program';
import type { FailureKind } from '../schema';
import type { FailureSite } from '../search/state-space';
import { getPart } from './causes';
import type { Problem, Story } from './problems';

/** @sideTools */
export const FAILURE_COLUMNS = ['Crashes or is unreachable', 'Its reply is lost', 'Is too slow'] as const;

const COLUMN_INDEXES: Readonly<Record<FailureKind, number>> = {
  crash: 0,
  'lost request': 0,
  outage: 0,
  eviction: 0,
  'lost reply': 1,
  late: 2,
  slow: 2,
  'early expiry': 2,
};

/** The problems that a failure can cause, each as its index in the list, and a run. Null if no run has that failure. */
export type FailureCell = readonly { readonly index: number; readonly story: Story }[] | null;

export interface FailureRow {
  readonly part: string;
  /** By column. */
  readonly cells: readonly FailureCell[];
}

/** Returns a row for each part that can fail. */
export function createFailureTable(
  program: Program,
  firstSites: readonly FailureSite[],
  problems: readonly Problem[],
): FailureRow[] {
  function getCell(part: string, column: number): FailureCell {
    const isHere = (site: FailureSite) =>
      COLUMN_INDEXES[site.kind] === column && getPart(program, site) === part;
    if (!firstSites.some(isHere)) return null;
    return problems.flatMap(({ siteStories }, index) => {
      const story = siteStories.find(({ site }) => isHere(site));
      return story ? { index, story } : [];
    });
  }
  return Object.keys(program.design.parts)
    .map((part) => ({ part, cells: FAILURE_COLUMNS.map((_, column) => getCell(part, column)) }))
    .filter(({ cells }) => cells.some(Boolean));
}

/** Refers to problems by their indexes in the list: "Problems 1 and 3". @sideTools */
export const formatProblemNumbers = (indexes: readonly number[]): string =>
  `${indexes.length > 1 ? 'Problems' : 'Problem'} ${formatList(indexes.map((index) => String(index + 1)))}`;

export function formatCell(cell: FailureCell, problems: readonly Problem[]): string {
  if (!cell) return 'Doesn’t occur';
  if (cell.length > 0) return formatProblemNumbers(cell.map(({ index }) => index));
  if (problems.some(({ failures }) => failures === 0)) return 'No other problem';
  return problems.length > 0 ? 'No problem alone' : 'No problem';
}
