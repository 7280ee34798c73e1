/** Strips the types from a learner's code, and says where its syntax is wrong. */

import { tokenizer } from 'acorn';
import { transform } from 'sucrase';
import { CodeError } from '../code-error';

/** An error of Acorn or Sucrase. `pos` is an offset in the parsed text. */
type ParseError = Error & { pos?: number; loc?: { line: number } };

/** What word processors and phones put in place of ASCII. Unicode normalization finds the full-width forms. */
const LOOK_ALIKES: Readonly<Record<string, string>> = {
  "'": '‘’‚‛′´',
  '"': '“”„‟″«»',
  '-': '‐‑‒–—−',
  '*': '×∗',
  '/': '÷⁄∕',
  '<=': '≤',
  '>=': '≥',
  '!==': '≠',
  '=>': '⇒→',
};

/**
 * Keeps line numbers.
 * @throws Sucrase's error, at the position of the mistake.
 */
export function stripTypes(source: string): string {
  try {
    return transform(source, {
      transforms: ['typescript'],
      disableESTransforms: true,
      keepUnusedImports: true,
    }).code;
  } catch (error) {
    // Sucrase blames an arrow for any mistake in its body, unless the arrow is async.
    const start = findArrowStart(source, (error as ParseError).pos ?? 0);
    if (start !== null) stripTypes(`${source.slice(0, start)} async ${source.slice(start)}`);
    throw error;
  }
}

/** Returns the offset of the parameters that end before `position`, if they belong to an arrow that isn't async. */
function findArrowStart(source: string, position: number): number | null {
  // A return type may come between the parameters and the arrow.
  const before = source
    .slice(0, position)
    .replace(/\)\s*:[^()]*$/, ')')
    .trimEnd();
  if (!before.endsWith(')') || !/^(=>|:)/.test(source.slice(position))) return null;
  for (let i = before.length - 1, depth = 0; i >= 0; i--) {
    if (before[i] === ')') depth++;
    if (before[i] === '(' && --depth === 0) return before.slice(0, i).trimEnd().endsWith('async') ? null : i;
  }
  return null;
}

function explainLookAlike(character: string): string | null {
  if (/\p{Cf}/u.test(character)) return 'This line has an invisible character. Type the line again.';
  const ascii =
    Object.keys(LOOK_ALIKES).find((key) => LOOK_ALIKES[key]?.includes(character)) ??
    character.normalize('NFKC');
  return ascii !== character && /^[!-~]+$/.test(ascii)
    ? `Type \`${ascii}\` instead of \`${character}\`. They only look alike.`
    : null;
}

/** Turns a parser's error into one that says what to do. */
export function explainSyntaxError(source: string, { message, loc }: ParseError): CodeError {
  let advice = '';
  try {
    const labels = [...tokenizer(source, { ecmaVersion: 2023 })].map(({ type }) => type.label);
    const count = (pattern: RegExp) => labels.filter((label) => pattern.test(label)).length;
    if (count(/[([{]$/) > count(/^[)\]}]$/))
      advice = ' A bracket is never closed: look for a missing `}` or `)`.';
  } catch (error) {
    const { pos = 0, loc: tokenLoc } = error as ParseError;
    // A string that doesn't end may have been closed with a curly quote.
    const [, closingQuote, character = ''] = /^(?:['"].*([‘’“”])|(.))/u.exec(source.slice(pos)) ?? [];
    const lookAlike = (closingQuote ?? character) && explainLookAlike(closingQuote ?? character);
    if (lookAlike) return new CodeError(`Syntax error: ${lookAlike}`, tokenLoc?.line);
  }
  return new CodeError(`Syntax error: ${message.replace(/\.? \(\d+:\d+\)$/, '')}.${advice}`, loc?.line);
}
