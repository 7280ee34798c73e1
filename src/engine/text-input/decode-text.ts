import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-browser.js';

/** The first character that isn't text. Its line and column are 1-based. */
interface DecodeFailure {
  readonly ok: false;
  readonly line: number;
  readonly column: number;
  readonly reason: string;
}

function createFailure(text: string, offset: number): DecodeFailure {
  const lines = text.slice(0, offset).split('\n');
  const column = (lines.at(-1) ?? '').length + 1;
  return { ok: false, line: lines.length, column, reason: 'The file is not valid UTF-8.' };
}

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, as Windows PowerShell writes it.
 * @returns The text, or a failure for any other encoding, in which two different names could read the same.
 */
export function decodeText(bytes: Uint8Array): string | DecodeFailure {
  const encoding = getBOMEncoding(bytes) ?? 'utf-8';
  try {
    // A valid file may contain the replacement character itself, so only a fatal decoder can tell.
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return text.includes('\0') ? createFailure(text, text.indexOf('\0')) : text;
  } catch {
    const text = new TextDecoder(encoding).decode(bytes);
    return createFailure(text, text.indexOf('\uFFFD'));
  }
}
