/** Turns what a learner made in the retired exercises and the retired design editor into text files. */

import type { Progress } from './progress';

export const SAVED_CODE_FILE = 'faultline-code.txt';
export const SAVED_DESIGNS_FILE = 'faultline-designs.txt';

/** Lists the texts of the designs that aren't deleted, the newest first. */
export const listSavedDesigns = ({ designs }: Progress): string[] => [
  ...new Set(designs.flatMap(({ source }) => source ?? []).reverse()),
];

const listExercises = ({ exercises }: Progress, only?: string) =>
  Object.entries(exercises).filter(([slug]) => only === undefined || slug === only);

/** @param exercise Limits it to one exercise. */
export const hasSavedCode = (progress: Progress, exercise?: string): boolean =>
  listExercises(progress, exercise).some(([, { drafts }]) => drafts.length > 0);

/**
 * Returns every draft below a comment that names it. An exercise's newest draft comes first.
 * @param exercise Limits it to one exercise.
 */
export const formatSavedCode = (progress: Progress, exercise?: string): string =>
  listExercises(progress, exercise)
    .flatMap(([slug, { drafts }]) =>
      drafts
        .map(({ source, hasPassed }, i) => {
          const heading = `// ${slug}: draft ${i + 1} of ${drafts.length}${hasPassed ? ', passed' : ''}`;
          return `${heading}\n\n${source}\n`;
        })
        .reverse(),
    )
    .join('\n');
