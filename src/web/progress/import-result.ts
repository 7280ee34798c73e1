/** What an import added and skipped, and the message that says so. */

/** The singular and plural of everything that an import counts. */
const ITEM_NAMES = {
  lesson: ['progress in 1 lesson', 'progress in # lessons'],
  answer: ['1 answer', '# answers'],
  run: ['1 run', '# runs'],
  draft: ['1 draft', '# drafts'],
  design: ['1 design', '# designs'],
  system: ['1 system', '# systems'],
  exercise: ['the hints or result of 1 exercise', 'the hints or results of # exercises'],
  puzzle: ['progress in 1 puzzle', 'progress in # puzzles'],
  round: ['progress in 1 sandbox round or harder goal', 'progress in # sandbox rounds or harder goals'],
  playground: ['progress in 1 playground step', 'progress in # playground steps'],
  dare: ['1 attack on a design', '# attacks on designs'],
  tour: ['1 step of the tour', '# steps of the tour'],
  place: ['your place in the tour', 'your place in the tour'],
  incident: ['progress in 1 incident', 'progress in # incidents'],
  hint: ['the hints for 1 unanswered question', 'the hints for # unanswered questions'],
  assigned: ['your cases of 1 assigned exercise', 'your cases of # assigned exercises'],
  drawing: ['1 drawing of a history', '# drawings of histories'],
  drill: ['practice in 1 exercise', 'practice in # exercises'],
  checklist: ['1 checklist entry', '# checklist entries'],
  name: ['1 name', '# names'],
  setting: ['1 setting', '# settings'],
} as const;
export type ItemKind = keyof typeof ITEM_NAMES;
export type Counts = Partial<Record<ItemKind, number>>;

export type ImportResult =
  | {
      readonly ok: true;
      readonly added: Counts;
      /** Items that conflict with the learner's own or exceed a limit. Those that were already here don't count. */
      readonly skipped: Counts;
      readonly invalidPaths: readonly string[];
      /** False if the additions are only in memory. */
      readonly isSaved: boolean;
    }
  | { readonly ok: false; readonly reason: string };

const formatCounts = (counts: Counts): string =>
  Object.entries(ITEM_NAMES)
    .flatMap(([kind, [singular, plural]]) => {
      const count = counts[kind as ItemKind];
      if (!count) return [];
      return count === 1 ? singular : plural.replace('#', String(count));
    })
    .join(', ');

const MAX_LISTED_PATHS = 3;
const MAX_PATH_LENGTH = 80;

/** Tells the learner what an import added, and what it didn't. */
export function formatImportResult(result: ImportResult, fileName: string): string {
  if (!result.ok) return `Nothing was changed. ${fileName} could not be imported: ${result.reason}`;
  const [added, skipped] = [formatCounts(result.added), formatCounts(result.skipped)];
  const paths = result.invalidPaths.slice(0, MAX_LISTED_PATHS).map((path) => path.slice(0, MAX_PATH_LENGTH));
  const unlistedCount = result.invalidPaths.length - paths.length;
  return [
    added ? `Added from ${fileName}: ${added}.` : `Nothing new was added from ${fileName}.`,
    skipped && `Not added, because you have your own version or the list is full: ${skipped}.`,
    paths.length > 0 &&
      `These parts could not be read: ${paths.join(', ')}${unlistedCount > 0 ? ` and ${unlistedCount} more` : ''}.`,
    added && !result.isSaved && 'This browser could not save the additions, so keep the file.',
  ]
    .filter(Boolean)
    .join(' ');
}
