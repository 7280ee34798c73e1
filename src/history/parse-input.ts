/** The entry point for user-supplied text, shared by the CLI and the history lab. */

import { escapeInvisibleDeep, mayContainInvisible } from './escape-invisible';
import { type ParsedHistories, type ParseHistoriesOptions, parseHistories } from './parse-histories';
import { type ParsedExecutions, parseShiviz } from './shiviz/parse-shiviz';
import type { ParseFailure } from './source-text';
import { describeUnsupportedFormat } from './unsupported-formats';

export type ParsedInput = ParsedHistories | ParsedExecutions | ParseFailure;

/** Matches a clock such as {"host": 1} or [1, 0], or a ShiViz pattern header. */
const TEXT_CLOCK = /\{\s*"[^"\n]*"\s*:\s*\d|[[(]\d+(?:,\s?\d+)+[\])]|\(\?<clock>/;
/** Matches a clock field in a JSON event. */
const CLOCK_FIELD = /"(?:[\w-]*clock|vc|vv|vector)"\s*:\s*[[{]/i;
/** Matches JSON or EDN, but not the "[INFO]" that many logs start with. */
const STRUCTURED_DATA = /^\s*(?:[{;]|\[(?!\s*[A-Za-z]))/;

/**
 * Detects the format and parses histories or a ShiViz log. Invalid input returns a ParseFailure instead of
 * throwing. Invisible characters in the result are escaped, so it is safe to display.
 */
export function parseInput(text: string, options: ParseHistoriesOptions = {}): ParsedInput {
  const parsed = parseAnyFormat(text, options);
  return mayContainInvisible(text) ? escapeInvisibleDeep(parsed) : parsed;
}

function parseAnyFormat(text: string, options: ParseHistoriesOptions): ParsedInput {
  const histories = parseHistories(text, options);
  if (histories.ok || histories.isUnsupported) return histories;
  const log = (STRUCTURED_DATA.test(text) ? CLOCK_FIELD : TEXT_CLOCK).test(text)
    ? parseShiviz(text)
    : histories;
  const formatHint = log.ok ? null : describeUnsupportedFormat(text);
  return formatHint === null ? log : { ok: false, line: 1, column: 1, reason: formatHint };
}
