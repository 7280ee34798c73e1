/** The first invalid byte. Its line and column are 1-based. */
interface DecodeFailure {
  readonly ok: false;
  readonly line: number;
  readonly column: number;
  readonly reason: string;
}

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** A global in both Node and browsers, whose types this layer doesn't load. */
declare const TextDecoder: new (
  encoding: Encoding,
  options?: { fatal: boolean },
) => { decode(bytes: Uint8Array): string };

const SAMPLE_BYTES = 4096;

/**
 * Detects UTF-16 by its byte order mark, or else by its zero bytes: each ASCII character has one, and UTF-8
 * text has none.
 */
function detectEncoding(bytes: Uint8Array): Encoding {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  const sample = bytes.subarray(0, SAMPLE_BYTES);
  const countZeros = (parity: number) => sample.filter((byte, i) => byte === 0 && i % 2 === parity).length;
  const [evenZeros, oddZeros] = [countZeros(0), countZeros(1)];
  if (Math.abs(evenZeros - oddZeros) <= sample.length / 16) return 'utf-8';
  return oddZeros > evenZeros ? 'utf-16le' : 'utf-16be';
}

/**
 * Decodes UTF-8 or UTF-16, which Windows PowerShell writes by default, and drops the byte order mark.
 * @returns The text, or the position of the first invalid byte.
 */
export function decodeText(bytes: Uint8Array): string | DecodeFailure {
  const encoding = detectEncoding(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    const [validPrefix = ''] = new TextDecoder(encoding).decode(bytes).split('\uFFFD', 1);
    const lines = validPrefix.split('\n');
    return {
      ok: false,
      line: lines.length,
      column: (lines.at(-1) ?? '').length + 1,
      reason: `The file is not valid ${encoding === 'utf-8' ? 'UTF-8' : 'UTF-16'}.`,
    };
  }
}
