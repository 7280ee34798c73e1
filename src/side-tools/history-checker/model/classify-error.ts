/** Many clients record an answer, such as "no such key", as an error. This tells those from real failures. */

/** `unavailable` and `timeout` say nothing about the object. */
type ErrorKind = 'mismatch' | 'missing-key' | 'empty' | 'timeout' | 'unavailable' | 'other';

/** The first match wins. 22 and 20 are Maelstrom's codes. */
const PATTERNS: readonly (readonly [ErrorKind, RegExp])[] = [
  ['mismatch', /precondition.?failed|(?:value|cas|compare|^\W*).?mismatch|^\W*(?:code\W*)?22\b/i],
  [
    'missing-key',
    /key.?(?:does.?n.?t.?exist|not.?(?:found|exist)|missing)|(?:no.?such|missing|unknown).?key(?!space)/i,
  ],
  // Only at the start, because a leader or a table may not be found either.
  [
    'missing-key',
    /^\W*(?:(?:type|name|code|error)\W+)?(?:not.?found|does.?not.?exist|404|enoent|missing\W*$)/i,
  ],
  ['missing-key', /^\W*20\b(?!\s*m?s)|\bcode\W*20\b/],
  ['empty', /^\W*(?:(?:queue|stack).?(?:is.?)?)?(?:empty|exhausted)(?:.?(?:queue|stack))?\W*$/i],
  ['timeout', /timed?.?out|deadline/i],
  ['unavailable', /unavailable|leader|connect|unreachable|quorum/i],
];

export const classifyError = (error: string): ErrorKind =>
  PATTERNS.find(([, pattern]) => pattern.test(error))?.[0] ?? 'other';
