import { assert, expect, it } from 'vitest';
import type { ModelName } from '#/engine/checkers';
import { quiz } from '../../../../lessons/sequential/lesson';
import { checkRecordedHistory } from './check-recorded-history';
import { parseInput } from './parse-input';

function parse(text: string) {
  const parsed = parseInput(text);
  assert(parsed.ok && parsed.histories[0], JSON.stringify(parsed));
  return parsed.histories[0];
}

function check(text: string, model: ModelName) {
  const { history, object } = parse(text);
  return checkRecordedHistory(history, object, model);
}

it('finds two orders of concurrent writes causal but not sequential, with monotonic reads', () => {
  const text = 'P1: W(y)5\nP2: W(y)6\nP3: R(y)6 R(y)5\nP4: R(y)5 R(y)6\n';
  expect([check(text, 'causal').verdict, check(text, 'sequential').verdict]).toEqual(['ok', 'violated']);
  expect(check(text, 'monotonic-reads').verdict).toBe('ok');
  expect(check('P1: W(x)1 W(x)2\nP2: R(x)2 R(x)1', 'monotonic-reads').verdict).toBe('violated');
});

it.each([
  'W(x)1 R(x)1',
  'W(x)1 | R(x)1',
  'Wx1 Rx=1',
  '|-W(x)1-|-R(x)1-|',
  'w(x,1), r(x, 1)',
  'W(x=1); R(x)=1',
  'write(x, 1) read(x) -> 1',
  '--W1(x) 1---R1(x):1-->',
  'w[x:=1] r[x]→1 # done',
])('reads %s', (line) => {
  const { operations } = parse(`# An exam\nClient A: ${line}`).history;
  expect(operations).toMatchObject(
    ['write', 'read'].map((type) => ({ process: 'Client A', type, key: 'x', value: 1 })),
  );
});

it.each(['P1: W(x)1', 'P1: R(x)0', 'P1: W(x)1 R(y)0'])('infers registers from %s', (text) => {
  expect(parse(text)).toMatchObject({ object: 'register', objectSource: 'operations' });
});

it.each(['0', 'NIL'])('judges two variables together, which start as %s', (initial) => {
  expect(check(`P1: W(x)a R(y)${initial}\nP2: W(y)b R(x)${initial}`, 'sequential').verdict).toBe('violated');
  expect(check(`P1: W(x)a R(y)${initial}\nP2: W(y)b R(x)a`, 'sequential').verdict).toBe('ok');
});

it('takes time from the columns, and says so', () => {
  const stale = 'P1: W(x)1\nP2:\t\tR(x)0';
  expect([check(stale, 'linearizable').verdict, check(stale, 'sequential').verdict]).toEqual([
    'violated',
    'ok',
  ]);
  expect(check('P1: W(x)1\nP2:   R(x)0', 'linearizable').verdict).toBe('ok');
  expect(parse(stale).remarks).toContainEqual({
    text: expect.stringContaining('left to right'),
    isWarning: true,
  });
});

it.each([
  ['P1: W(x)1 R(x) W(x)2', 1, 11],
  ['P1: |--W(x)1---->', 1, 8],
  ['P1: W(x)1 |------|', 1, 5],
  ['P1: |-W(x)1--R(x)1-|', 1, 7],
  ['P1: --W(x)1--------\nP2:        --R(x)0--', 2, 14],
  ['P1: W(x)1\nW(x)2', 2, 1],
  ['P1: W(x)1\nP1: R(x)1', 2, 1],
])('points at the mistake in %j', (text, line, column) => {
  expect(parseInput(text)).toMatchObject({ ok: false, line, column });
});

it('agrees with the answers to a lesson’s question in this notation', () => {
  const question = quiz.find(({ id }) => id === 'two-variables');
  assert(question?.kind === 'possibilities' && question.exhibit);
  const runs = question.exhibit.text.split(/^# .*$/m).slice(1);
  expect(runs.map((text) => check(text, 'sequential').verdict)).toEqual(
    question.items.map(({ isYes }) => (isYes ? 'ok' : 'violated')),
  );
});

it.each(['|-|', '[-]', '[ ]', '<->', '├─┤', '|=|', '(.)'])(
  'reads bars drawn with %s as intervals',
  (marks) => {
    const [start, stroke = '', end] = marks;
    const draw = (call: string, before: number, after: number) =>
      start + stroke.repeat(before) + call + stroke.repeat(after) + end;
    const judge = (write: string, indent: number, read: string) =>
      check(`A: ${write}\nB: ${' '.repeat(indent)}${read}`, 'linearizable').verdict;
    expect(judge(draw('W(x)1', 1, 17), 11, draw('R(x)0', 1, 1))).toBe('ok');
    expect(judge(draw('W(x)1', 17, 1), 2, draw('R(x)1', 1, 1))).toBe('ok');
    expect(judge(draw('Wx1', 2, 2), 3, draw('Rx1', 2, 2))).toBe('ok');
    expect(judge(draw('W(x)1', 1, 1), 8, draw('R(x)0', 1, 1))).toBe('ok');
    expect(judge(draw('W(x)1', 1, 1), 9, draw('R(x)0', 1, 1))).toBe('violated');
  },
);

it('tells bars from the time axis that they lie on', () => {
  const { operations } = parse('A:\t--|-Wx1-|---|Rx1|-->').history;
  expect(operations).toMatchObject([
    { start: 10, end: 16 },
    { start: 20, end: 24 },
  ]);
});

it('says that each session guarantee is checked alone, if those that make up PRAM hold without it', () => {
  const text = 'P1: W(x)1\nP2: W(x)2 R(x)1 R(x)2';
  const reason = expect.stringContaining('checked alone');
  expect(check(text, 'pram')).toMatchObject({ verdict: 'violated', reason });
  expect(check(text, 'causal')).toMatchObject({ verdict: 'violated', reason });
  expect(check('P1: W(x)1 W(x)2 R(x)1', 'pram').reason).not.toEqual(reason);
  const alone = expect.stringContaining('holds only when checked alone');
  expect(check(text, 'monotonic-reads')).toMatchObject({ verdict: 'ok', reason: alone });
  expect(check('P1: W(x)1\nP2: W(x)2 R(x)1', 'monotonic-reads').reason).not.toEqual(alone);
});

it('finds a queue that skips an earlier item sequential, but not linearizable', () => {
  const text = 'A: |-q.enq(1)-|\nB:              |-q.enq(2)-|  |-q.deq(2)-|';
  expect([check(text, 'linearizable').verdict, check(text, 'sequential').verdict]).toEqual([
    'violated',
    'ok',
  ]);
  expect(check(text.replace('deq(2)', 'deq(1)'), 'linearizable').verdict).toBe('ok');
});

it.each([
  ['q.enq(1) q.deq(1) q.deq(empty)', 'queue'],
  ['Enq(1), Deq() -> 1, Deq() -> nil', 'queue'],
  ['q.enqueue(1) q.dequeue():1 p.dequeue()=null', 'queue'],
  ['s.push(1) s.pop()1 s.pop(empty)', 'stack'],
  ['r.write(1) r.read(1) s.read(nil)', 'register'],
])('reads %s as a %s', (line, object) => {
  const operations = [{ value: 1 }, { value: 1 }, { value: null }];
  expect(parse(`A: ${line}`)).toMatchObject({ object, history: { operations } });
});

it.each(['q.deq() q.deq(1)', 'deq() deq(1)', 'enq(1) q.deq(1)'])('doesn’t guess what %s means', (line) => {
  expect(parseInput(`A: ${line}`)).toMatchObject({ ok: false, line: 1, column: 4 });
});

it('doesn’t take a call in a Jepsen log’s error for an operation', () => {
  const log =
    'Caused by: db.connect(n1)\nINFO  jepsen.util - 0 :invoke :write 1\nINFO  jepsen.util - 0 :ok :write 1';
  expect(parseInput(log)).toMatchObject({ ok: true, format: 'jepsen-log' });
});
