/** The glossary: the terms of all lessons in alphabetical order. */
import { lessons } from 'virtual:lesson-search';
import { getHeadingId } from '#/course/heading-id';
import type { StatementTitle } from '#/course/statement';

export interface GlossaryEntry {
  /** The entry's anchor on the glossary page. */
  id: string;
  term: string;
  means: string;
  /** Synonyms. */
  also: readonly string[];
  /** The lesson that defines the term. */
  lesson: { slug: string; topic: string };
  /** The kind of that lesson's statement, if it states this term. */
  statementKind: StatementTitle['kind'] | undefined;
  /** Where the term is taught, from the site's root: that statement, or else the lesson. */
  path: string;
}

export const glossaryEntries: readonly GlossaryEntry[] = lessons
  .flatMap(({ slug, term: topic, terms, statements }) =>
    terms.map((entry) => {
      const id = getHeadingId(entry.term);
      const statement = statements.find(({ name }) => getHeadingId(name) === id);
      const path = `/learn/${slug}/${statement ? `#${statement.anchor}` : ''}`;
      return { ...entry, id, lesson: { slug, topic }, statementKind: statement?.kind, path };
    }),
  )
  // Not `localeCompare`, whose order may differ between the build and the browser.
  .sort((a, b) => (a.id < b.id ? -1 : 1));

const toWords = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

/** Returns the entries with a name that contains every word of the query, or else those whose definition does. */
export function filterEntries(entries: readonly GlossaryEntry[], query: string): GlossaryEntry[] {
  const words = toWords(query);
  const isMatch = (text: string) => words.every((word) => text.toLowerCase().includes(word));
  const nameMatches = entries.filter(({ term, also }) => [term, ...also].some(isMatch));
  return nameMatches.length > 0 ? nameMatches : entries.filter(({ means }) => isMatch(means));
}

/** Groups entries by their first letter, keeping their order. Those that start with a digit share a group. */
export function groupByLetter(entries: readonly GlossaryEntry[]) {
  const getLetter = ({ id }: GlossaryEntry) => (/^\d/.test(id) ? '0–9' : id.charAt(0).toUpperCase());
  return [...new Set(entries.map(getLetter))].map((letter) => ({
    id: `letter-${letter.charAt(0).toLowerCase()}`,
    letter,
    entries: entries.filter((entry) => getLetter(entry) === letter),
  }));
}
