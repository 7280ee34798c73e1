import { readdirSync } from 'node:fs';

/** The slugs of all lessons. Start a test's title with `lesson <slug>:`, so that `--lesson` selects it. */
export const lessonSlugs = readdirSync(new URL('../../lessons/', import.meta.url))
  .filter((folder) => /^\d\d-/.test(folder))
  .map((folder) => folder.slice(3));
