import { describe, expect, it } from 'vitest';
import { MAX_CHARACTERS } from './parse-error';
import { type ParseHistoriesOptions, parseHistories } from './parse-histories';

const parseOrThrow = (text: string, options?: ParseHistoriesOptions) => {
  const result = parseHistories(text, options);
  if (!result.ok) throw new Error(`${result.line}:${result.column} ${result.reason}`);
  return result.histories;
};
const parseOperations = (text: string, options?: ParseHistoriesOptions) =>
  parseOrThrow(text, options).map(({ history }) => history.operations);
const parseFirst = (text: string, options?: ParseHistoriesOptions) => parseOperations(text, options)[0] ?? [];
const getError = (text: string, options?: ParseHistoriesOptions) => {
  const result = parseHistories(text, options);
  return result.ok ? null : `${result.line}:${result.column} ${result.reason}`;
};

const formatOpJson = (extraFields: string, type = 'read') =>
  `{"process":"a","type":"${type}","start":0,"end":1${extraFields}}`;
const formatHistoryJson = (...ops: string[]) => `{"name":"h",\n"ops":[\n${ops.join(',\n')}]}`;

describe('native JSON', () => {
  it('parses one history', () => {
    const result = parseHistories(
      '{"name":"h","initial":0,"ops":[{"process":1,"type":"cas","key":"x","value":[0,1],"result":true,"start":2,"end":3}]}',
    );
    expect(result).toEqual({
      ok: true,
      format: 'json',
      histories: [
        {
          history: {
            name: 'h',
            initial: 0,
            operations: [
              {
                process: '1',
                type: 'cas',
                key: 'x',
                value: [0, 1],
                result: true,
                start: 2,
                end: 3,
                outcome: 'ok',
              },
            ],
          },
          object: 'cas-register',
          objectSource: 'operations',
          remarks: [],
        },
      ],
    });
  });
  it('parses a list of histories and ignores fields that only describe them', () => {
    const text = '[{"ops":[]},{"name":"b","ops":[],"source":"a book","verdict":{},"dependsOnDefinition":[]}]';
    const result = parseHistories(text, { name: 'file' });
    expect(result.ok && result.histories.map(({ history }) => history.name)).toEqual(['file 1', 'b']);
  });
  it('takes the object and initial value from the options, or else from the file', () => {
    const text = '{"model":"cas-register","initial":1,"ops":[]}';
    const [fromFile] = parseOrThrow(text);
    expect(fromFile).toMatchObject({ object: 'cas-register', objectSource: 'file', history: { initial: 1 } });
    const [fromOptions] = parseOrThrow(text, { object: 'set', initial: [] });
    expect(fromOptions).toMatchObject({ object: 'set', objectSource: 'options', history: { initial: [] } });
  });
  it('lets a process continue after an operation with an unknown outcome', () => {
    const ops = parseFirst(
      formatHistoryJson(formatOpJson(',"value":1,"outcome":"unknown"', 'write'), formatOpJson(',"value":2')),
    );
    expect(ops.map(({ process }) => process)).toEqual(['a', 'a']);
  });

  it.each([
    [formatHistoryJson('3'), '3:1 Operation 1: Expected an object'],
    [formatHistoryJson('{"type":"read","start":0,"end":1}'), '3:1 Operation 1: It names no process'],
    [
      formatHistoryJson(formatOpJson(',"outcom":"unknown"')),
      '3:57 Operation 1: The field "outcom" is unknown',
    ],
    [
      formatHistoryJson(formatOpJson(',"outcome":"lost"')),
      '3:58 Operation 1: "outcome" is "lost", but an outcome is',
    ],
    [formatHistoryJson('{"process":"a","type":"read","start":0}'), '3:1 Operation 1: end is missing'],
    [
      formatHistoryJson('{"process":"a","type":"read","start":3,"end":1}'),
      '3:46 Operation 1: It ends at 1, before it starts at 3.',
    ],
    [
      formatHistoryJson(formatOpJson('', 'reed')),
      '3:23 No object has an operation "reed". There are: read, write',
    ],
    [
      formatHistoryJson(formatOpJson(',"value":1'), formatOpJson('', 'push')),
      '4:23 No object has the operations read and push.',
    ],
    [formatHistoryJson(formatOpJson('', 'write')), '3:1 A write needs a value.'],
    [formatHistoryJson(formatOpJson(',"value":[1]', 'cas')), '3:55 A cas needs the pair [expected, new].'],
    [
      formatHistoryJson(formatOpJson(''), formatOpJson('')),
      '4:1 Process a does two things at a time: read from 0 to 1, and read from 0.',
    ],
    ['{"ops":{}}', '1:8 ops is missing or is no list.'],
    ['{"name":"h"}', '1:1 ops is missing or is no list.'],
    ['[1]', '1:2 A history is an object'],
    ['{"model":"rgister","ops":[]}', '1:10 model is one of register,'],
    [
      '{"initial":0,"ops":[{"process":"a","type":"push","value":1,"start":0,"end":1}]}',
      '1:12 A stack begins',
    ],
    ['{"ops":[}', '1:9 Expected a value, found }.'],
  ])('rejects %j', (text, expected) => {
    expect(getError(text)).toContain(expected);
  });

  it('rejects operations that the requested data type does not support', () => {
    expect(getError(formatHistoryJson(formatOpJson('')), { object: 'queue' })).toBe(
      '3:23 A queue has no operation "read", only enqueue, dequeue and length.',
    );
  });
  it('enforces the size limits', () => {
    expect(getError(' '.repeat(MAX_CHARACTERS + 1))).toMatch(/^1:1 This is longer than the checker reads/);
    const oversizedHistory = `{"ops":[${'1,'.repeat(200_000)}1]}`;
    expect(getError(oversizedHistory)).toBe('1:1 More than 200000 operations.');
  });
});

describe('object inference', () => {
  const parseTypes = (types: string[], extraFields = '') =>
    parseHistories(
      `{"ops":[${types.map((type, i) => `{"process":"${i}","type":"${type}","start":0,"end":1${extraFields}}`)}]}`,
    );
  it.each([
    [[], 'register'],
    [['read'], 'register'],
    [['read', 'cas'], 'cas-register'],
    [['get', 'append'], 'kv'],
    [['txn'], 'multi-register'],
    [['dequeue', 'length'], 'queue'],
    [['pop'], 'stack'],
    [['release'], 'mutex'],
    [['add', 'read'], 'counter'],
  ])('%j: %s', (types, object) => {
    const fields = types.includes('add') ? ',"value":1' : ',"outcome":"failed"';
    expect(parseTypes(types, fields)).toMatchObject({ histories: [{ object }] });
  });
  it('distinguishes a set from a counter by the values read', () => {
    expect(parseTypes(['read', 'add'], ',"value":[1]')).toMatchObject({ histories: [{ object: 'set' }] });
  });
});

const toLog = (...lines: string[]) => lines.map((line) => `INFO  jepsen.util - ${line}`).join('\n');

describe('Jepsen logs', () => {
  it('pairs an invoke with the next event of its process, using line numbers as times', () => {
    const text = toLog(
      '0\t:invoke\t:read\tnil',
      '1\t:invoke\t:write\t4',
      '0\t:ok\t:read\tnil',
      '1\t:ok\t:write\t4',
    );
    expect(parseFirst(text)).toEqual([
      { process: '0', type: 'read', value: null, start: 1, end: 3, outcome: 'ok', line: 1 },
      { process: '1', type: 'write', value: 4, start: 2, end: 4, outcome: 'ok', line: 2 },
    ]);
  });
  it('treats a failed cas as a failed comparison, and a failed write as having no effect', () => {
    const text = toLog(
      '0\t:invoke\t:cas\t[1 2]',
      '0\t:fail\t:cas\t[1 2]',
      '0\t:invoke\t:write\t1',
      '0\t:fail\t:write\t1',
    );
    expect(parseFirst(text)).toMatchObject([
      { type: 'cas', value: [1, 2], result: false, outcome: 'ok', end: 2 },
      { type: 'write', outcome: 'failed' },
    ]);
    expect(parseFirst(toLog('0\t:invoke\t:cas\t[1 2]', '0\t:ok\t:cas\t[1 2]'))).toMatchObject([
      { result: true },
    ]);
  });
  it('drops timed-out reads and leaves other timed-out operations open', () => {
    const text = toLog(
      '3\t:invoke\t:read\tnil',
      '3\t:fail\t:read\t:timed-out',
      '3\t:invoke\t:write\t1',
      '3\t:info\t:write\t:timed-out',
      '3\t:invoke\t:read\tnil',
      '3\t:info\t:read\t:timed-out',
      '3\t:invoke\t:cas\t[1 2]',
      '3\t:invoke\t:write\t5',
    );
    expect(parseFirst(text)).toEqual([
      { process: '3', type: 'write', value: 1, start: 3, end: null, outcome: 'unknown', line: 3 },
      { process: '3/2', type: 'cas', value: [1, 2], start: 7, end: null, outcome: 'unknown', line: 7 },
      { process: '3/3', type: 'write', value: 5, start: 8, end: null, outcome: 'unknown', line: 8 },
    ]);
  });
  it('skips nemesis events, blank lines and other loggers', () => {
    const text = `INFO  jepsen.core - Running\n\n${toLog(':nemesis\t:info\t:start\tnil', '1\t:invoke\t:write\t4')}\r\n`;
    expect(parseFirst(text)).toMatchObject([{ process: '1', line: 4 }]);
  });
  it.each([
    ['0\t:invok\t:read\tnil', '2:23 Expected :invoke, :ok, :fail or :info, found :invok.'],
    ['x\t:invoke\t:read\tnil', '2:21 Expected the number of a process, found x.'],
    ['0\t:invoke\tread\tnil', '2:31 Expected a function, as :read, found read.'],
    ['0\t:invoke\t:read', '2:36 A value is missing.'],
    ['0\t:invoke\t:cas\t[1 2', '2:36 This [ is never closed.'],
    ['0\t:invoke\t:cas\t[1 2] 3', '2:42 One value is enough.'],
    ['1\t:ok\t:read\t3', '2:1 Process 1 has begun no read that could end here.'],
    ['0\t:ok\t:write\t3', '2:1 This ends a write, and process 0 began a read in line 1.'],
    ['0\t:ok\t:read\t:timed-out', '2:1 A read that timed out cannot be :ok.'],
    ['0\t:invoke\t:reed\tnil', '2:1 No object has an operation "reed".'],
  ])('rejects %j', (line, expected) => {
    expect(getError(toLog('0\t:invoke\t:read\tnil', line, line))).toContain(expected);
  });
  it('accepts events from any logger, and rejects a write that completes with another value', () => {
    const mixedLoggers = `${toLog('0\t:invoke\t:write\t3')}\njepsn.util - 0\t:ok\t:write\t3`;
    expect(parseFirst(mixedLoggers)).toMatchObject([{ value: 3, start: 1, end: 2 }]);
    expect(getError(toLog('0\t:invoke\t:write\t3', '0\t:ok\t:write\t4'))).toMatch(
      /^2:1 This write ends with 4, and/,
    );
  });
});

describe('EDN', () => {
  it('parses maps in a vector or in sequence', () => {
    const maps =
      '{:type :invoke, :process 1, :f :write :value 3} ; a comment\n{:process 1N :type :ok :f :write :value 3}';
    const expected = [{ process: '1', type: 'write', value: 3, start: 1, end: 2, outcome: 'ok', line: 1 }];
    expect(parseFirst(maps)).toEqual(expected);
    expect(parseFirst(`[${maps}]`)).toEqual(expected);
    expect(parseFirst(`; first\n${maps}`)).toMatchObject([{ start: 1, end: 2, line: 2 }]);
    expect(parseFirst(maps.replaceAll('{:', '#jepsen.history.Op{:'))).toEqual(expected);
  });
  it('keeps failed operations as failed, and takes nil for an answer', () => {
    const toEdnMap = (type: string, f: string, value: string) =>
      `{:process 1 :type ${type} :f ${f} :value ${value}}`;
    const text = [
      toEdnMap(':invoke', ':cas', '[1 2]'),
      toEdnMap(':fail', ':cas', '[1 2]'),
      toEdnMap(':invoke', ':read', 'nil'),
      toEdnMap(':ok', ':read', 'nil'),
      toEdnMap(':invoke', ':write', '1'),
      toEdnMap(':info', ':write', '1'),
      '{:process :nemesis :type :info :f :start :value nil}',
    ].join('\n');
    expect(parseFirst(text)).toEqual([
      { process: '1', type: 'cas', value: [1, 2], start: 1, end: 2, outcome: 'failed', line: 1 },
      { process: '1', type: 'read', value: null, start: 3, end: 4, outcome: 'ok', line: 3 },
      { process: '1', type: 'write', value: 1, start: 5, end: null, outcome: 'unknown', line: 5 },
    ]);
  });
  it('converts unsafe integers to strings and keeps safe ones as numbers', () => {
    const write = (value: string, process: number) =>
      `{:process ${process} :type :invoke :f :write :value ${value}}`;
    const text = `${write('9007199254740993', 1)}${write('9007199254740992', 2)}${write('5N', 3)}${write('"a\\n"', 4)}`;
    expect(parseFirst(text).map(({ value }) => value)).toEqual([
      '9007199254740993',
      '9007199254740992',
      5,
      'a\n',
    ]);
  });
  it('parses transactions', () => {
    const text =
      '{:process 0 :type :invoke :f :txn :value [[:r :x nil] [:w 1 2]]}\n{:process 0 :type :ok :f :txn :value [[:r :x 3] [:w 1 2]]}';
    expect(parseFirst(text)).toMatchObject([
      {
        type: 'txn',
        value: [
          ['read', ':x', 3],
          ['write', '1', 2],
        ],
      },
    ]);
  });
  it.each([
    ['{:a 1', '1:1 This { is never closed.'],
    ['[{:a 1}', '1:1 This [ is never closed.'],
    ['{:a 1}\n}', '2:1 This } closes nothing.'],
    ['[{:a (1]}]', '1:8 This ] closes nothing.'],
    ['{:a}', '1:1 A name in this map has no value.'],
    ['{:a "b}', '1:5 This text has no closing quotation mark.'],
    ['{:a "\\x"}', '1:6 EDN has no such escape.'],
    ['{:a 1x}', '1:5 1x is no number.'],
    ['{:a 1/2}', '1:5 1/2 is no number.'],
    ['{:a ##NaN}', '1:5 ##NaN stands for nothing.'],
    ['{:a \\b}', '1:5 The checker reads no characters here'],
    ['{:a 1 :a 2}', '1:1 This map gives a name twice.'],
    ['[{:a 1}] 2', '1:10 Nothing may follow the closing ].'],
    ['; only\n; comments\n1', '3:1 Entry 1: Expected an object'],
    ['{:type :invoke}', '1:1 Entry 1: It names no process'],
    ['{:process 1 :f :read}', '1:1 Entry 1: It has no type'],
    ['{:process 1 :type :invoke}', '1:1 Entry 1: It names no operation'],
    ['{:process 1 :type :ok :f :read}', '1:1 Operation 1 (read by 1): It has no value'],
  ])('rejects %j', (text, expected) => {
    expect(getError(text)).toContain(expected);
  });
});

it('rejects excessive nesting', () => {
  expect(getError(`{:a ${'['.repeat(100_000)}`)).toBe('1:69 This is nested deeper than 64 levels.');
  expect(getError(`{:a ${'#a '.repeat(100_000)}`)).toMatch(/nested deeper/);
  expect(getError(`{:a ${'#_ '.repeat(100_000)}`)).toMatch(/nested deeper/);
});

it('rejects text in no known format', () => {
  expect(getError('Dear diary')).toMatch(/^1:1 This does not begin as any history the checker knows: /);
  expect(getError('Dear diary', { format: 'jepsen-log' })).toMatch(/^1:1 A line of a Jepsen log is/);
  expect(getError('  \n ')).toBe('1:1 There is nothing in it.');
  expect(getError('[INFO] a {"a":1} b')).toMatch(/does not begin as any/);
});
