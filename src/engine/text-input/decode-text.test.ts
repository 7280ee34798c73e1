import { describe, expect, it } from 'vitest';
import { decodeText } from './decode-text';

const text = '; 履歴 😀\r\n{:process 0, :type :invoke, :f :write, :value "é"}\r\n';

describe('decodeText', () => {
  it.each<[encoding: string, encode: (source: string) => Uint8Array]>([
    ['UTF-8', (source) => Buffer.from(source)],
    ['UTF-16LE', (source) => Buffer.from(source, 'utf16le')],
    ['UTF-16BE', (source) => Buffer.from(source, 'utf16le').swap16()],
  ])('decodes %s with and without a byte order mark', (_, encode) => {
    expect(decodeText(encode(text))).toBe(text);
    expect(decodeText(encode(`\uFEFF${text}`))).toBe(text);
  });

  it('reports where truncated UTF-16 ends', () => {
    const bytes = Buffer.from('\uFEFFab\ncd', 'utf16le').subarray(0, -1);
    expect(decodeText(bytes)).toMatchObject({ line: 2, column: 2, reason: 'The file is not valid UTF-16.' });
  });
});
