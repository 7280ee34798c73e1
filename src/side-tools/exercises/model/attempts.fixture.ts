/** Reads the right and wrong attempts at an exercise, which are files or edits of files. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

export type Replacement = readonly [before: string, after: string];

/** Matches a text however the formatter has wrapped it. */
const toPattern = (text: string) =>
  new RegExp([...text.replace(/\s/g, '')].map((char) => char.replace(/\W/, '\\$&')).join('[\\s,]*'));

/** @throws {Error} Unless each text to replace occurs exactly once. */
export const applyEdits = (source: string, edits: readonly Replacement[]): string =>
  edits.reduce((text, [before, after]) => {
    const parts = text.split(toPattern(before));
    if (parts.length !== 2) throw new Error(`“${before}” occurs ${parts.length - 1} times.`);
    return parts.join(after);
  }, source);

const EDITS_FILE = 'edits.yaml';

/** The replacements of each attempt, by its name and then by the one file that they apply to. */
type Edits = Readonly<Record<string, Readonly<Record<string, readonly Replacement[]>>>>;

/**
 * Returns the sources in `attempts/<slug>/`, sorted by name.
 * @param solution The source that edits of `solution.js` apply to.
 * @throws {Error} If an edit no longer applies.
 */
export function readAttempts(slug: string, solution: string): readonly { file: string; source: string }[] {
  const folder = join(import.meta.dirname, 'attempts', slug);
  const names = existsSync(folder) ? readdirSync(folder) : [];
  const read = (name: string) =>
    name === 'solution.js' ? solution : readFileSync(join(folder, name), 'utf8');
  const attempts = names.filter((name) => name !== EDITS_FILE).map((name) => ({ name, source: read(name) }));
  const edits: Edits = names.includes(EDITS_FILE) ? parse(read(EDITS_FILE)) : {};
  for (const [name, bases] of Object.entries(edits)) {
    for (const [base, replacements] of Object.entries(bases)) {
      try {
        attempts.push({ name, source: applyEdits(read(base), replacements) });
      } catch (cause) {
        throw new Error(`The edits of ${slug}/${name} don’t apply to ${base}.`, { cause });
      }
    }
  }
  return attempts
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, source }) => ({ file: `attempts/${name}`, source }));
}
