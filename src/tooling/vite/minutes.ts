/**
 * How long a lesson takes somebody who does everything in it. It is counted from the lesson's own files, so that no
 * author has to guess, and rounded up: a lesson never takes longer than its page says.
 */

export interface Work {
  /** Of the text on the page. */
  readonly words: number;
  /** The opening prediction, and all that are asked later. */
  readonly questions: number;
  /** How long its runs play. */
  readonly playedMs: number;
}

const WORDS_A_MINUTE = 200;

/** The opening run and the story: a run is watched in at most 15 seconds (`player/film`). */
const TWO_RUNS_MS = 30_000;

export function minutesOf({ words, questions, playedMs }: Work): number {
  return Math.ceil(words / WORDS_A_MINUTE + questions + playedMs / 60_000);
}

/** What a lesson asks of its reader, from the source of its page and of the data beside it. */
export function workIn(page: string, data: string): Work {
  return {
    words: wordsIn(page),
    questions: (data.match(/^\s*question:/gm) ?? []).length,
    playedMs: TWO_RUNS_MS,
  };
}

/** Words that are read: no front matter, no tags with what they hold, no addresses, no list of sources. */
export function wordsIn(page: string): number {
  const text = page
    .replace(/^---\r?\n[\s\S]*?\r?\n---/, '')
    .replace(/<Sources>[\s\S]*?<\/Sources>/g, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/\]\([^)]*\)/g, ' ');
  return (text.match(/[\p{L}\p{N}][\p{L}\p{N}’'.,-]*/gu) ?? []).length;
}
