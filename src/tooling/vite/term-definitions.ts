/** Gives each `<Term>` its definition at build time, so that a lesson ships only the definitions that it shows. */
import { join, relative } from 'node:path';
import type { Plugin } from 'vite';
import { getHeadingId } from '../../course/heading-id.ts';
import { TERM_ELEMENT, type TermDefinitions } from '../../course/term-markup.ts';
import { type LessonFolder, readLessons } from './read-lessons.ts';

type DefiningLesson = Pick<LessonFolder, 'folder' | 'terms'>;

const normalize = (name: string): string => name.toLowerCase().replace(/\s+/g, ' ').trim();

/** Lists every term and synonym with its entry and the lesson that defines it. */
const listNames = (lessons: readonly DefiningLesson[]) =>
  lessons.flatMap(({ folder, terms }) =>
    terms.flatMap((entry) =>
      [entry.term, ...entry.also].map((name) => ({ name: normalize(name), entry, folder })),
    ),
  );

/** Returns a message for each term or synonym that is defined more than once. */
export function findDuplicateTerms(lessons: readonly DefiningLesson[]): string[] {
  return listNames(lessons).flatMap(({ name, folder }, i, names) => {
    const first = names.slice(0, i).find((other) => other.name === name);
    return first
      ? [`"${name}" is defined in ${first.folder} and again in ${folder}. Keep one definition.`]
      : [];
  });
}

/**
 * Adds the definition and the glossary link to each `<Term>` in a source file. A term is looked up by its `name`, or else by its text.
 * @returns The new source, the definitions that it uses, and the folders of their lessons.
 * @throws If a term is malformed or not defined. The message names `file` and the line.
 */
export function expandTerms(
  source: string,
  file: string,
  lessons: readonly DefiningLesson[],
): { code: string; definitions: TermDefinitions; folders: Set<string> } {
  const names = listNames(lessons);
  const folders = new Set<string>();
  const definitions: Record<string, string> = {};
  const code = source.replace(
    TERM_ELEMENT,
    (_, name: string | undefined, text: string | undefined, offset: number) => {
      const location = `${file}, line ${source.slice(0, offset).split('\n').length}`;
      if (text === undefined)
        throw new Error(
          `${location}: write <Term>saga</Term> or <Term name="saga">sagas</Term>. The definition belongs under "terms" in the front matter.`,
        );
      const match = names.find((candidate) => candidate.name === normalize(name ?? text));
      if (!match)
        throw new Error(
          `${location}: no lesson defines the term "${name ?? text}". Add it under "terms" in the front matter, or refer to an existing term with <Term name="…">.`,
        );
      definitions[name ?? text] = match.entry.means;
      folders.add(match.folder);
      // Every lesson is at `learn/<slug>/`.
      const href = `../../glossary/#${getHeadingId(match.entry.term)}`;
      return `<Term href="${href}" definition={${JSON.stringify(match.entry.means)}}>${text}</Term>`;
    },
  );
  return { code, definitions, folders };
}

/** Expands terms. Must come before the snippets plugin, which moves lines, and before the MDX plugin. */
export function termDefinitions(): Plugin {
  let root = '.';
  return {
    name: 'faultline:term-definitions',
    enforce: 'pre',
    configResolved(config) {
      root = config.root;
    },
    transform: {
      filter: { id: /lesson\.mdx$/ },
      handler(source, id) {
        const { code, folders } = expandTerms(source, relative(root, id), readLessons(root));
        for (const folder of folders) {
          const path = join(root, folder, 'lesson.mdx');
          if (relative(path, id) !== '') this.addWatchFile(path);
        }
        return { code, map: null };
      },
    },
  };
}
