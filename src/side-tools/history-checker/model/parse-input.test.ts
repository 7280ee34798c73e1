import { assert, describe, expect, it } from 'vitest';
import { escapeInvisible } from '#/engine/text-input/escape-invisible';
import { checkText } from './check-text.fixture';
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

describe('JSON with Jepsen’s "f"', () => {
  const operations = [
    { process: 'A', f: 'enq', value: 1, start: 0, end: 1 },
    { process: 'B', f: 'enqueue', value: 2, start: 2, end: 3 },
    { process: 'B', f: 'deq', value: 2, start: 4, end: 5 },
  ];
  const events = operations.flatMap(({ start, end, ...rest }) =>
    ['invoke', 'ok'].map((type) => ({ ...rest, type })),
  );

  it.each([[operations], [{ ops: operations }], [events]])('is checked in the form %j', (history) => {
    const text = JSON.stringify(history);
    expect([checkText(text).verdict, checkText(text, {}, 'sequential').verdict]).toEqual(['violated', 'ok']);
  });

  it.each([
    [{ type: 'ok' }, 'violated'],
    [{ type: 'fail' }, 'ok'],
    [{ type: 'info' }, 'ok'],
    [{ type: 'invoke' }, 'rejected'],
    [{ type: 'ok', outcome: 'failed' }, 'rejected'],
  ])('takes %j as the first operation’s outcome', (fields, verdict) => {
    const [first, ...rest] = operations;
    expect(checkText(JSON.stringify([{ ...first, ...fields }, ...rest])).verdict).toBe(verdict);
  });
});

it.each([
  ['', 'W(x)1'],
  ['Dear checker', 'W(x)1'],
  ['a,b,c\n1,2,3', 'W(x)1'],
  ['A: W(x)', 'W(x)1'],
  ['A: q.enq(1) q.peek(1)', 'q.enq(1)'],
  ['[{"process": 0, "op": "write", "start": 0}]', '"start"'],
  ['{"ops": [', '"start"'],
  ['[{"process": 0, "f": "write"}]', '"invoke"'],
  ['{:process 0, :type :done}', '{:process'],
  ['0 :invoke :write 1\n0 :ok :read 1', '0 :invoke'],
])('the error for %j has a valid example with %s', (text, part) => {
  const failure = parseInput(text);
  assert(!failure.ok);
  expect(failure.example).toContain(part);
  expect(checkText(failure.example ?? '').verdict).toBe('ok');
});
