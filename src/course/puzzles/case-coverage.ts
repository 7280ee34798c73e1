import type { Case } from '../schema/puzzle';

/**
 * Reports the texts that no play shows, unless they say why, and those that say so wrongly.
 * @param shown The members of `cases` that an audit has seen.
 */
export const validateCoverage = (
  cases: readonly Pick<Case, 'text' | 'unreached'>[],
  shown: ReadonlySet<unknown>,
): readonly string[] =>
  [...new Set(cases)].flatMap((item) => {
    if (shown.has(item))
      return item.unreached ? `A play shows “${item.text}”, so remove its \`unreached\`.` : [];
    return item.unreached
      ? []
      : `No play shows “${item.text}”. Delete it, or give the reason in \`unreached\`.`;
  });
