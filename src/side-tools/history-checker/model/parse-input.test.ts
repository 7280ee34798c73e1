import { describe, expect, it } from 'vitest';
import { escapeInvisible } from '#/engine/text-input/escape-invisible';
import { parseInput } from './parse-input';

describe('invisible characters', () => {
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
  it('are escaped if the file uses a short JSON escape', () => {
    const text = '{"name":"x","ops":[{"process":"\\b a","type":"write","value":1,"start":0,"end":1}]}';
    expect(parseInput(text)).toMatchObject({
      histories: [{ history: { operations: [{ process: '\\u0008 a' }] } }],
    });
  });
});
