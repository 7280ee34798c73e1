/**
 * Corrupts text for fuzz tests: truncates it, deletes or repeats a span, replaces a character, or swaps two
 * lines.
 */

const REPLACEMENTS = [
  '',
  '"',
  '{',
  '}',
  '[',
  ']',
  ':',
  ',',
  ' ',
  '\n',
  '\\',
  '-1',
  'nil',
  'é',
  '\0',
  '9',
  '\t',
];

/**
 * One edit. Any non-negative integers are valid: they wrap around to the available kinds, positions and
 * characters.
 */
type Corruption = readonly [kind: number, offset: number, length: number, replacement: number];

function applyCorruption(text: string, [kindSeed, offset, length, replacement]: Corruption): string {
  const from = offset % (text.length + 1);
  const to = from + length + 1;
  const kind = kindSeed % 6;
  if (kind === 0) return text.slice(0, from);
  if (kind === 1) return text.slice(0, from) + text.slice(to);
  if (kind === 2) return text.slice(0, to) + text.slice(from);
  if (kind < 5)
    return text.slice(0, from) + REPLACEMENTS[replacement % REPLACEMENTS.length] + text.slice(from + 1);
  const lines = text.split('\n');
  const [lineA, lineB] = [offset % lines.length, replacement % lines.length];
  [lines[lineA], lines[lineB]] = [lines[lineB] ?? '', lines[lineA] ?? ''];
  return lines.join('\n');
}

export const corruptText = (text: string, corruptions: readonly Corruption[]): string =>
  corruptions.reduce(applyCorruption, text);
