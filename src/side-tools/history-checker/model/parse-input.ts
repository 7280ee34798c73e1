/** The entry point for user-supplied text, shared by the CLI and the history checker. */

import { escapeInvisibleDeep, mayContainInvisible } from '#/engine/text-input/escape-invisible';
import type { ParseFailure } from './parse-error';
import { type ParsedHistories, type ParseHistoriesOptions, parseHistories } from './parse-histories';
import { selectExample } from './select-example';
import { describeUnsupportedFormat } from './unsupported-formats';

export type ParsedInput = ParsedHistories | ParseFailure;

/**
 * Detects the format and parses the histories. Invalid input returns a ParseFailure instead of
 * throwing. Invisible characters in the result are escaped, so it is safe to display.
 */
export function parseInput(text: string, options: ParseHistoriesOptions = {}): ParsedInput {
  const parsed = dropFailingChoices(parseAnyFormat(text, options), text, options);
  const escaped = mayContainInvisible(text) ? escapeInvisibleDeep(parsed) : parsed;
  return escaped.ok || escaped.isUnsupported ? escaped : { ...escaped, example: selectExample(text) };
}

/** Keeps only the suggested options with which the text can be parsed, or leads to another choice. */
function dropFailingChoices(parsed: ParsedInput, text: string, options: ParseHistoriesOptions): ParsedInput {
  if (parsed.ok || parsed.isUnsupported || !parsed.choices) return parsed;
  const choices = parsed.choices.filter((choice) => {
    const retry = parseHistories(text, { ...options, ...choice.options });
    return retry.ok || retry.isUnsupported || (retry.choices?.length ?? 0) > 0;
  });
  return { ...parsed, choices };
}

function parseAnyFormat(text: string, options: ParseHistoriesOptions): ParsedInput {
  const result = parseHistories(text, options);
  const formatHint = result.ok || result.isUnsupported ? null : describeUnsupportedFormat(text);
  return formatHint === null ? result : { ok: false, line: 1, column: 1, reason: formatHint };
}
