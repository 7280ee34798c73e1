import { legacyHookDecode } from '@exodus/bytes/encoding-browser.js';

/** The first character that isn't text. Its line and column are 1-based. */
interface DecodeFailure {
  readonly ok: false;
  readonly line: number;
  readonly column: number;
  readonly reason: string;
}

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, as Windows PowerShell writes it.
 * @returns The text, or a failure for any other encoding, in which two different names could read the same.
 */
export function decodeText(bytes: Uint8Array): string | DecodeFailure {
  const text = legacyHookDecode(bytes, 'utf-8');
  const offset = text.search(/[\0\uFFFD]/);
  if (offset < 0) return text;
  const lines = text.slice(0, offset).split('\n');
  const column = (lines.at(-1) ?? '').length + 1;
  return { ok: false, line: lines.length, column, reason: 'The file is not valid UTF-8.' };
}
