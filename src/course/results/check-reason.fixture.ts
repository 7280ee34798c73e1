/**
 * Every reason that a stage may give, as a whole sentence, with the condition under which it is true.
 * `*` stands for a name or a number, which the condition gets as an argument. `(a|b)` stands for either wording.
 */
export type Reasons = Readonly<Record<string, boolean | ((...values: string[]) => boolean)>>;

const toRegExp = (sentence: string): RegExp =>
  new RegExp(
    `^${sentence
      .replace(/[.?+$]/g, '\\$&')
      .replaceAll('(', '(?:')
      .replaceAll('*', '(.+?)')}$`,
  );

/**
 * Checks a reason with the first sentence that matches it. An unknown reason is an error too, so that rewording one
 * can't switch its check off.
 * @returns The error, or false.
 */
export function checkReason(why: string, tables: readonly Reasons[]): string | false {
  for (const [sentence, condition] of tables.flatMap((table) => Object.entries(table))) {
    const match = toRegExp(sentence).exec(why);
    if (!match) continue;
    const isTrue = typeof condition === 'function' ? condition(...match.slice(1)) : condition;
    return !isTrue && `“${why}” is false`;
  }
  return `“${why}” is not among the reasons of the lesson’s scene oracle`;
}
