import { describe, expect, it } from 'vitest';
import { openText } from './open';
import { allVisible, visible } from './visible';

describe('characters that nobody sees', () => {
  it('are written out, and others stay', () => {
    expect(visible('\u001b[31mred\u202e')).toBe('\\u001b[31mred\\u202e');
    expect(visible('schön, 日本語\n\t“quoted”')).toBe('schön, 日本語\n\t“quoted”');
  });
  it('also deep within what was read, in names and in values', () => {
    const given = { name: 'a\u0007', of: [new Map([['b\u200f', { c: 'd\u2066' }]]), 1, null] };
    expect(allVisible(given)).toEqual({
      name: 'a\\u0007',
      of: [new Map([['b\\u200f', { c: 'd\\u2066' }]]), 1, null],
    });
  });
  it('do not come out of a file that was opened', () => {
    const own = {
      name: '\u001b[2Jx',
      ops: [{ process: '\u202ea', type: 'write', value: 'v\u009b', start: 0, end: 1 }],
    };
    for (const text of [JSON.stringify(own), JSON.stringify({ ...own, name: 1 })]) {
      expect(visible(JSON.stringify(openText(text)))).toBe(JSON.stringify(openText(text)));
    }
    expect(openText(JSON.stringify(own))).toMatchObject({
      histories: [{ history: { name: '\\u001b[2Jx', operations: [{ process: '\\u202ea' }] } }],
    });
  });
  it('do not come out of a file that writes them with a short escape', () => {
    const text = '{"name":"x","ops":[{"process":"\\b a","type":"write","value":1,"start":0,"end":1}]}';
    expect(openText(text)).toMatchObject({
      histories: [{ history: { operations: [{ process: '\\u0008 a' }] } }],
    });
  });
});
