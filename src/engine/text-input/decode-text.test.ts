import { describe, expect, it } from 'vitest';
import { decodeText } from './decode-text';

const text = '; 履歴 😀\r\n{:process 0, :type :invoke, :f :write, :value "é"}\r\n';

describe('decodeText', () => {
  it.each<[encoding: string, encode: (source: string) => Uint8Array]>([
    ['UTF-8', (source) => Buffer.from(source)],
    ['UTF-16LE', (source) => Buffer.from(source, 'utf16le')],
    ['UTF-16BE', (source) => Buffer.from(source, 'utf16le').swap16()],
  ])('decodes %s with a byte order mark', (_, encode) => {
    expect(decodeText(encode(`\uFEFF${text}`))).toBe(text);
  });

  it('decodes UTF-8 without a byte order mark', () => expect(decodeText(Buffer.from(text))).toBe(text));

  it('keeps a replacement character that the file really has', () =>
    expect(decodeText(Buffer.from('Zo\uFFFD'))).toBe('Zo\uFFFD'));

  it.each([
    ['Windows-1252', Buffer.from('ab\ncé', 'latin1'), { line: 2, column: 2 }],
    ['UTF-16 without a byte order mark', Buffer.from('ab', 'utf16le'), { line: 1, column: 2 }],
  ])('says where %s stops being UTF-8', (_, bytes, position) => {
    expect(decodeText(bytes)).toMatchObject({ ...position, reason: 'The file is not valid UTF-8.' });
  });
});
