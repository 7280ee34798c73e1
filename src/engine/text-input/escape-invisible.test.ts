import { describe, expect, it } from 'vitest';
import { parseInput } from '#/side-tools/history-checker/model/parse-input';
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
  it('never appear in the output of parseInput', () => {
    const history = {
      name: '\u001b[2Jx',
      ops: [{ process: '\u202ea', type: 'write', value: 'v\u009b', start: 0, end: 1 }],
    };
    for (const text of [JSON.stringify(history), JSON.stringify({ ...history, name: 1 })]) {
      expect(escapeInvisible(JSON.stringify(parseInput(text)))).toBe(JSON.stringify(parseInput(text)));
    }
    expect(parseInput(JSON.stringify(history))).toMatchObject({
      histories: [{ history: { name: '\\u001b[2Jx', operations: [{ process: '\\u202ea' }] } }],
    });
  });
  it('are also escaped if the file uses a short JSON escape', () => {
    const text = '{"name":"x","ops":[{"process":"\\b a","type":"write","value":1,"start":0,"end":1}]}';
    expect(parseInput(text)).toMatchObject({
      histories: [{ history: { operations: [{ process: '\\u0008 a' }] } }],
    });
  });
});
