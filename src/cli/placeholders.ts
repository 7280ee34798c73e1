/** What `lesson:new` has left for the author to write. Each such text begins with the word WRITE. */

import type { Verdict } from '#/course/verify/verdict';

const placeholder = /\bWRITE ([^'"`<]+)/g;

/** One verdict for each placeholder that is left in the texts of a lesson, by the names of its files. */
export function placeholdersIn(lesson: string, texts: Readonly<Record<string, string>>): readonly Verdict[] {
  return Object.entries(texts).flatMap(([file, text]) =>
    text.split('\n').flatMap((line, i) =>
      [...line.matchAll(placeholder)].map(([, wanted = '']) => ({
        lesson,
        kind: 'placeholder' as const,
        id: `${file}:${i + 1}`,
        verdict: 'failed' as const,
        detail: `Still to write: ${wanted.replace(/[.,\s]+$/, '')}.`,
      })),
    ),
  );
}
