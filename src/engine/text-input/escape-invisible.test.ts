import { describe, expect, it } from 'vitest';
import { escapeInvisible, escapeInvisibleDeep } from './escape-invisible';

describe('invisible characters', () => {
  it('are escaped, while other characters are kept', () => {
    expect(escapeInvisible('\u001b[31mred\u202e')).toBe('\\u001b[31mred\\u202e');
    expect(escapeInvisible('schön, 日本語\n\t“quoted”')).toBe('schön, 日本語\n\t“quoted”');
  });
  it('are escaped in nested keys and values', () => {
    const input = { name: 'a\u0007', items: [new Map([['b\u200f', { c: 'd\u2066' }]]), 1, null] };
    expect(escapeInvisibleDeep(input)).toEqual({
      name: 'a\\u0007',
      items: [new Map([['b\\u200f', { c: 'd\\u2066' }]]), 1, null],
    });
  });
});
