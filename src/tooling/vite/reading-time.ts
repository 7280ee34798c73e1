/** Estimates how long a lesson takes from its source files. */

import type { LessonMinutes } from '../../web/pages/lesson/lesson-module';

export interface LessonLength {
  readonly words: number;
  readonly pictures: number;
  readonly snippets: number;
  /** The steps of the narrated opening. */
  readonly storySteps: number;
  /** Includes the opening prediction, but neither twins nor the reserve. */
  readonly questions: number;
}

/** Technical text, for a reader who may not be a native speaker. */
export const WORDS_PER_MINUTE = 180;
const MINUTES = { picture: 1, snippet: 0.5, storyStep: 0.25, question: 1.25, puzzles: 4 };

const roundToFive = (minutes: number): number => Math.max(5, Math.round(minutes / 5) * 5);

export function estimateMinutes({
  words,
  pictures,
  snippets,
  storySteps,
  questions,
}: LessonLength): LessonMinutes {
  const looking = pictures * MINUTES.picture + snippets * MINUTES.snippet + storySteps * MINUTES.storyStep;
  return {
    reading: roundToFive(words / WORDS_PER_MINUTE + looking),
    practice: roundToFive(MINUTES.puzzles + questions * MINUTES.question),
  };
}

/** Measures a lesson's main path, which ends at the quiz, from its MDX source and its data source. */
export function measureLesson(mdxSource: string, dataSource: string): LessonLength {
  const count = (source: string, pattern: RegExp) => source.match(pattern)?.length ?? 0;
  const mainPath = mdxSource.replace(/<Quiz\b[\s\S]*/, '');
  const tasksSource = /^export const tasks\b[\s\S]*?\];$/m.exec(dataSource)?.[0] ?? '';
  const taskTexts = tasksSource.match(/(?<=\btext: ')[^']*/g) ?? [];
  return {
    words: countWords([mainPath, ...taskTexts].join('\n')),
    pictures: count(mainPath, /<Picture\b/g),
    snippets: count(mainPath, /<Snippet\b/g),
    storySteps: count(dataSource, /^\s*step\(/gm),
    questions: count(dataSource.replace(/^export const reserve\b[\s\S]*?\];$/m, ''), /\bask\.\w+\(/g),
  };
}

/** Counts visible words, without front matter, tags, URLs or the list of sources. */
export function countWords(mdxSource: string): number {
  const text = mdxSource
    .replace(/^---\r?\n[\s\S]*?\r?\n---/, '')
    .replace(/<Sources>[\s\S]*?<\/Sources>/g, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/\]\([^)]*\)/g, ' ');
  return (text.match(/[\p{L}\p{N}][\p{L}\p{N}’'.,-]*/gu) ?? []).length;
}
