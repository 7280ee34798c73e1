/** Keeps a default from hiding a violation: where a file has two readings and they disagree, the user chooses. */

import { isLinearizable } from '#/engine/checkers';
import { resolveInitialValues } from './initial-values';
import { ParseError } from './parse-error';
import type { ParseChoice, ParseOptions } from './parse-options';
import type { ParsedHistory } from './validate-history';

/** Something that a file leaves open, and for which the parser took a default. */
export interface Assumption {
  /** Asks the user which reading is right. */
  readonly question: string;
  readonly getOffset: () => number;
  readonly assumed: ParseChoice;
  /** The reading that may show a violation which the default hides. */
  readonly stricter: ParseChoice;
}

export interface Reading {
  readonly parsed: ParsedHistory;
  readonly assumptions: readonly Assumption[];
}

/** Returns null if the search runs out of budget. */
const decide = ({ history, object }: ParsedHistory): boolean | null =>
  isLinearizable(resolveInitialValues(history, object), object, {});

/**
 * Returns the history as `read` builds it with `options`.
 * @throws {ParseError} With both choices, if that history may be linearizable while a stricter reading is not.
 */
export function settleAssumptions(
  read: (options: ParseOptions) => Reading,
  options: ParseOptions,
): ParsedHistory {
  const { parsed, assumptions } = read(options);
  let stricterOptions = options;
  for (const { question, getOffset, assumed, stricter } of assumptions) {
    if (Object.keys(stricter.options).some((name) => name in stricterOptions)) continue;
    let other: ParsedHistory;
    try {
      other = read({ ...stricterOptions, ...stricter.options }).parsed;
    } catch (error) {
      // The file makes no sense in that reading, so it has only one.
      if (error instanceof ParseError) continue;
      throw error;
    }
    stricterOptions = { ...stricterOptions, ...stricter.options };
    const holdsIfStricter = decide(other);
    if (holdsIfStricter) continue;
    const holds = decide(parsed);
    if (holds === false || holds === holdsIfStricter) break;
    throw new ParseError(getOffset(), `${question} The verdict may depend on it.`, {
      choices: [stricter, assumed],
    });
  }
  return parsed;
}
