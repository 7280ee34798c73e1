/** The `<Term>` markup of lessons and of puzzles' rules: `<Term>saga</Term>`, or `<Term name="saga">sagas</Term>`. */

/** Matches a well-formed element, with its name and text, or else just the start of its tag. */
export const TERM_ELEMENT = /<Term(?: name="([^"]+)")?>([^<]+)<\/Term>|<Term\b/g;

/** The glossary's definitions, by the name that the markup uses. */
export type TermDefinitions = Readonly<Record<string, string>>;

export const stripTerms = (markup: string): string => markup.replace(TERM_ELEMENT, '$2');

/** Splits markup into plain texts and terms. Only a term has a `name`. */
export function splitTerms(markup: string): readonly { readonly text: string; readonly name?: string }[] {
  const [text = '', ...rest] = markup.split(TERM_ELEMENT);
  const parts: { text: string; name?: string }[] = [{ text }];
  while (rest.length > 0) {
    const [name, term = '', after = ''] = rest.splice(0, 3);
    parts.push({ text: term, name: name ?? term }, { text: after });
  }
  return parts;
}
