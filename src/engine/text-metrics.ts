/** Measures text without a browser, so that the build, the tests and the page lay it out in the same way. */

/** The advance widths of Atkinson Hyperlegible Next from U+0020 to U+007E, in hundredths of an em. */
const REGULAR_WIDTHS = [
  28, 29, 31, 66, 60, 92, 74, 16, 30, 30, 49, 61, 21, 37, 21, 39, 65, 41, 55, 58, 62, 59, 60, 51, 62, 60, 21,
  21, 56, 63, 56, 48, 78, 63, 62, 65, 67, 57, 56, 70, 70, 40, 52, 64, 55, 83, 70, 72, 60, 73, 62, 60, 56, 69,
  60, 86, 63, 58, 61, 32, 39, 35, 56, 38, 25, 53, 57, 49, 57, 54, 32, 56, 55, 26, 25, 50, 27, 85, 55, 55, 57,
  58, 35, 48, 33, 54, 47, 69, 49, 45, 46, 35, 24, 35, 56,
];
const BOLD_WIDTHS = [
  32, 31, 41, 80, 62, 98, 73, 23, 35, 35, 49, 60, 29, 38, 29, 46, 67, 45, 59, 61, 63, 62, 64, 55, 63, 57, 29,
  29, 58, 61, 58, 57, 79, 69, 65, 67, 70, 61, 57, 73, 71, 44, 58, 68, 56, 87, 73, 76, 64, 77, 66, 62, 62, 69,
  66, 90, 70, 67, 63, 35, 46, 35, 59, 41, 30, 56, 61, 52, 61, 57, 38, 61, 58, 32, 27, 57, 34, 89, 58, 59, 61,
  61, 39, 52, 39, 58, 55, 76, 56, 54, 52, 39, 26, 39, 54,
];
const MONO_WIDTH = 60;
const NARROW_CHARACTERS = '‘’“”·\u00a0\u202f';
const WIDE_CHARACTERS = '→←…—';
const FIRST_EAST_ASIAN_CHARACTER = '\u2e80';

const DEFAULT_SIZE = 14;

function estimateCharacterWidth(character: string): number {
  if (NARROW_CHARACTERS.includes(character)) return 38;
  if (WIDE_CHARACTERS.includes(character) || character >= FIRST_EAST_ASIAN_CHARACTER) return 100;
  return 62;
}

/** Returns the width in pixels. It ignores kerning, so it is slightly too large. */
export function textWidth(text: string, size = DEFAULT_SIZE, isBold = false): number {
  const widths = isBold ? BOLD_WIDTHS : REGULAR_WIDTHS;
  let sum = 0;
  for (const character of text) {
    sum += widths[character.charCodeAt(0) - 32] ?? estimateCharacterWidth(character);
  }
  return (sum * size) / 100;
}

/** Returns the width in pixels in JetBrains Mono, the font of code. */
export const monoTextWidth = (text: string, size: number): number => (text.length * MONO_WIDTH * size) / 100;

/** Shortens a text that is wider than `width` pixels, and ends it with an ellipsis. */
export function truncateText(text: string, width: number, size = DEFAULT_SIZE, isBold = false): string {
  if (textWidth(text, size, isBold) <= width) return text;
  let start = text;
  while (start.length > 1 && textWidth(`${start}…`, size, isBold) > width) start = start.slice(0, -1);
  return `${start.trimEnd()}…`;
}

/** Breaks text into at most `maxLines` lines. A line that is wider than `width` ends in an ellipsis. */
export function wrapText(
  text: string,
  width: number,
  maxLines: number,
  size = DEFAULT_SIZE,
): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const extended = `${lines.at(-1)} ${word}`;
    const canExtend = lines.length > 0 && (textWidth(extended, size) <= width || lines.length === maxLines);
    if (canExtend) lines[lines.length - 1] = extended;
    else lines.push(word);
  }
  return lines.map((line) => truncateText(line, width, size));
}
