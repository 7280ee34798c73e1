/** Maelstrom and many clients record "no such key" as a failure, but it is an answer: the key held nothing. */

import { formatCount } from '#/engine/text';
import type { MissingKeyReader, OperationEvent } from './pair-events';
import type { ParseOptions, ParseRemark } from './parse-options';

const MISSING_KEY_ERRORS = [
  /key.?(?:does.?n.?t.?exist|not.?(?:found|exist)|missing)|(?:no.?such|missing|unknown).?key(?!space)/i,
  // Only at the start, because a leader or a table may not be found either.
  /^\W*(?:(?:type|name|code|error)\W+)?(?:not.?found|does.?not.?exist)\b/i,
  // Maelstrom's code.
  /^\W*20\b(?!\s*m?s)|\bcode\W*20\b/,
];

export function createMissingKeyReader(
  events: readonly OperationEvent[],
  options: ParseOptions,
): MissingKeyReader {
  const types = new Set(events.map(({ f }) => f));
  // A counter or a set has no value that stands for a missing key.
  if (options.nil === 'unknown' || types.has('add')) return () => null;
  const readType = types.has('get') || types.has('put') ? 'get' : 'read';
  return ({ f, error = '' }) => {
    const readsKey = f === readType || (f === 'cas' && options.cas !== 'nothing');
    return readsKey && MISSING_KEY_ERRORS.some((pattern) => pattern.test(error)) ? readType : null;
  };
}

export const createMissingKeyRemark = (count: number): ParseRemark => ({
  text: `${formatCount(count, 'operation')} failed because the key did not exist. That is an answer, so it is checked as a read that found nothing.`,
  choice: { label: 'Leave out reads that found nothing', options: { nil: 'unknown' } },
  isWarning: true,
});
