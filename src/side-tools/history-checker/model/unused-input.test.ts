/** "ok" needs every operation and every answer of the input to have been used. */

import { assert, describe, expect, it } from 'vitest';
import { type History, type HistoryOperation, modelNames } from '#/engine/checkers';
import { serializeHistory } from '#/engine/run-export/serialize-history';
import { checkRecordedHistory } from './check-recorded-history';
import { checkText } from './check-text.fixture';
import { parseInput } from './parse-input';
import { getWarnings } from './parse-options';

const json = JSON.stringify;
/** Operations of different processes, one after another. */
const inTurn = (...ops: readonly object[]) =>
  ops.map((op, i) => ({ process: `P${i + 1}`, start: 2 * i, end: 2 * i + 1, ...op }));
const ops = (...list: readonly object[]) => json(inTurn(...list));
/** Each operation as two events. `reply` holds the fields of its completion. */
const events = (...list: readonly (readonly [call: object, reply?: object])[]) =>
  json(
    list.flatMap(([call, reply], process) => [
      { process, type: 'invoke', ...call },
      { process, type: 'ok', ...call, ...reply },
    ]),
  );
const edn = (...maps: readonly string[]) => maps.map((map) => `{:process ${map}}`).join('\n');
const log = (...lines: readonly string[]) => ['INFO jepsen.core - Running', ...lines].join('\n');

const write = { type: 'write', value: 1 };
const writeEvents = [{ f: 'write', value: 1 }] as const;
const ednWrite = ['0 :type :invoke :f :write :value 1', '0 :type :ok :f :write :value 1'];
const ednRead = (reply: string, process = '1') => [
  `${process} :type :invoke :f :read :value nil`,
  `${process} :type :ok :f :read ${reply}`,
];
const logWrite = ['0 :invoke :write 1', '0 :ok :write 1'];

describe('reads a clear meaning, and finds the violation', () => {
  it.each(
    Object.entries({
      'a pop’s answer in result': ops({ type: 'push', value: 1 }, { type: 'pop', result: 9 }),
      'an answer beside a null value': ops(write, { type: 'read', value: null, output: 9 }),
      'an event’s answer in result': events(writeEvents, [{ f: 'read' }, { result: 9 }]),
      'a transaction’s answer in result': ops({ type: 'txn', result: [['r', 'x', 9]] }),
      'times called timestamp': events(
        [
          { f: 'read', timestamp: 30 },
          { value: null, timestamp: 40 },
        ],
        [{ f: 'write', value: 1, timestamp: 10 }, { timestamp: 20 }],
      ),
      'a client named by a keyword': edn(...ednWrite, ...ednRead(':value 9', ':reader')),
      'a client named by a keyword, in a log': log(
        ...logWrite,
        ':reader :invoke :read nil',
        ':reader :ok :read 9',
      ),
      'a nemesis that reads': edn(...ednWrite, ...ednRead(':value 9', ':nemesis')),
      'nil after a write': edn(...ednWrite, ...ednRead(':value nil')),
      'nil without its key': edn(
        '0 :type :invoke :f :write :value [:x 1]',
        '0 :type :ok :f :write :value [:x 1]',
        '1 :type :invoke :f :read :value [:x nil]',
        '1 :type :ok :f :read :value nil',
      ),
      'keys called register': events(
        [{ f: 'write', register: 'x', value: 1 }],
        [{ f: 'read', register: 'y' }, { value: 1 }],
      ),
      'keys that are objects': events(
        [{ f: 'write', key: { id: 1 }, value: 1 }],
        [{ f: 'read', key: { id: 2 } }, { value: 1 }],
      ),
      'a cas that says no in result': events(writeEvents, [{ f: 'cas', value: [1, 2] }, { result: false }]),
      'a cas that says no in success': events(writeEvents, [{ f: 'cas', value: [1, 2] }, { success: false }]),
      'a write that threw': ops({ ...write, exception: 'DiskFull' }, { type: 'read', value: 1 }),
      'a write that says no': ops({ ...write, ok: false }, { type: 'read', value: 1 }),
      'a write whose result is a failure': ops({ ...write, result: 'failed' }, { type: 'read', value: 1 }),
      'a dequeue whose error is an answer': events(
        [{ f: 'enqueue', value: 1 }],
        [{ f: 'dequeue' }, { type: 'fail', error: 'empty' }],
      ),
      'a read whose status is an answer': ops(write, { type: 'read', status: 'not_found' }),
      'an initial value under another name': json({
        initial_value: 5,
        ops: inTurn({ type: 'read', value: null }),
      }),
      'decimals that differ in a late digit': edn(
        '0 :type :invoke :f :write :value 0.1',
        '0 :type :ok :f :write',
        ...ednRead(':value 0.10000000000000000001M'),
      ),
    }),
  )('%s', (_, text) => expect(checkText(text).verdict).toBe('violated'));
});

describe('refuses, and says where and why', () => {
  const read = { type: 'read', value: 1 };
  it.each<[text: string, reason: RegExp]>([
    ['[]', /nothing to check/],
    [
      ops({ ...write, key: 'x' }, { ...write, value: 2 }, { ...read, key: 'x' }),
      /Operation 2 \(write by P2\).*Give it a key/,
    ],
    [json({ inital: 5, ops: inTurn({ type: 'read', value: null }) }), /"inital" is unknown/],
    [
      json({ initial: { X: 5 }, ops: inTurn({ type: 'read', key: 'x', value: null }) }),
      /key "X", which no operation uses/,
    ],
    [json({ ops: inTurn(write), events: [] }), /"ops" and "events"/],
    [json({ model: 'queue', events: JSON.parse(events(writeEvents)) }), /queue has no operation "write"/],
    [ops(write, { type: 'read' }), /Operation 2 \(read by P2\): It has no value/],
    [ops({ type: 'length' }), /no value/],
    [events([{ f: 'pop' }]), /no value/],
    [events([{ f: 'read', value: 9 }, { value: undefined }]), /ends with null, and began with 9/],
    [events(writeEvents, [{ f: 'read', value: 'y' }, { value: 1 }]), /ends with 1, and began with "y"/],
    [ops({ type: 'txn', value: [['read', 'x']] }), /read of "x" has no value/],
    [ops({ type: 'txn', key: 'y', value: [['write', 'x', 1]] }), /Remove its key/],
    [ops(write, { ...read, result: 9 }), /Operation 2: "result" is 9, but "value" is 1/],
    [ops({ type: 'add', value: 1, result: 1 }), /"result" is 1, which can’t be checked/],
    [ops({ type: 'add', value: 1 }, { type: 'read', value: [1, 1] }), /element twice/],
    [ops({ type: 'acquire', value: 'door' }), /a lock has no value/],
    [ops(write, { type: 'read', value: 9, end: null }), /an answer, but no end/],
    [ops(write, { type: 'read', value: 9, outcome: 'unknown' }), /has the answer 9/],
    [events(writeEvents, [{ f: 'read' }, { type: 'fail', value: 9 }]), /has the answer 9/],
    [
      events([
        { f: 'write', value: 1 },
        { type: 'info', value: 2 },
      ]),
      /ends with 2, and began with 1/,
    ],
    [events([{ f: 'write', value: 1 }, { ok: false }]), /"ok" is false, but another field/],
    [events([{ f: 'write', value: 1 }, { status: 'failed' }]), /"status" is "failed", but another field/],
    [events([{ f: 'write', value: 1 }, { error: 'disk full' }]), /"error" is "disk full", but/],
    [ops({ ...write, status: 'maybe' }), /"status" is "maybe"/],
    [events([{ f: 'read', result: 9 }, { result: null }]), /an invocation has no reply/],
    [events([{ f: 'write', value: 1, when: 1 }]), /Entry 1: The field "when" is unknown/],
    [events([{ f: 'write', value: 1, time: 5 }, { time: undefined }]), /Entry 2: "time" is missing/],
    [events([{ f: 'write', value: 1, time: 'noon' }]), /no number or ISO date/],
    [events(writeEvents, [{ f: 'write', value: 2, start: 0 }]), /Entry 3: It has "start"/],
    [json([{ process: 0, ...write, start_ms: 0, end_s: 1 }]), /different units/],
    [edn(...ednWrite, ...ednRead(':value nil :saw 9')), /"saw" is unknown/],
    [edn(...ednWrite, ...ednRead(':value 1 :applied? false')), /"applied\?" is unknown/],
    [edn('0 :type :invoke :f :write :value 1 :row 1', '1 :type :invoke :f :read :row 2'), /"row" is unknown/],
    ...['1 :okay :read 9', '1 ok read 9', 'reader :ok :read 9', '1 :read 9', '1 :ok'].map(
      (line): [string, RegExp] => [log(...logWrite, '1 :invoke :read nil', line), /looks like an event/],
    ),
    [events([{ f: 'write', value: 1, index: 0 }]), /Entry 2: An earlier event has the same "index"/],
    [ops(write, { type: 'read', value: null, result: 'pending' }), /the answer or the outcome/],
    ['A: W(x)1 R(X)nil', /Are x and X the same/],
  ])('%s', (text, reason) => {
    expect(checkText(text)).toMatchObject({ verdict: 'rejected', text: expect.stringMatching(reason) });
  });

  it('and offers to ignore an unknown field', () => {
    const text = json({
      cluster: 'eu',
      ops: inTurn({ ...write, attempt: 1 }, { type: 'read', value: 9, shard: 2 }),
    });
    expect(parseInput(text)).toMatchObject({ choices: [{ options: { ignore: ['cluster'] } }] });
    const ignore = ['cluster', 'attempt', 'shard'];
    expect(parseInput(text, { ignore: ['cluster'] })).toMatchObject({ choices: [{ options: { ignore } }] });
    expect(checkText(text, { ignore }).verdict).toBe('violated');
  });
});

describe('asks if a default would hide a violation', () => {
  const atSecond = (second: number, line: string) =>
    `2026-01-02 10:00:0${second},000 INFO jepsen.util: ${line}`;
  it.each(
    Object.entries({
      'a cas that failed without a reason': events(writeEvents, [
        { f: 'cas', value: [1, 2] },
        { type: 'fail' },
      ]),
      'a dequeue that failed without a reason': ops(
        { type: 'enqueue', value: 1 },
        { type: 'dequeue', ok: false },
      ),
      'a read with an error of its own': ops(write, { type: 'read', error: 'KeyError' }),
      'a read that says no': ops(write, { type: 'read', ok: false }),
      'operations without times': json([
        { process: 'A', ...write },
        { process: 'B', type: 'read', value: null },
      ]),
      'times that disagree with the indices': events(
        [
          { f: 'read', index: 0, time: 30 },
          { value: null, index: 1, time: 40 },
        ],
        [
          { f: 'write', value: 1, index: 2, time: 10 },
          { index: 3, time: 20 },
        ],
      ),
      'a log whose times disagree with its lines': [
        atSecond(3, '1 :invoke :read nil'),
        atSecond(4, '1 :ok :read nil'),
        atSecond(1, '0 :invoke :write 1'),
        atSecond(2, '0 :ok :write 1'),
      ].join('\n'),
      'a release by another process': ops({ type: 'acquire' }, { type: 'release' }),
      'a free lock that is refused': ops({ type: 'acquire', result: false }),
    }),
  )('%s', (_, text) => {
    const failure = parseInput(text);
    assert(!failure.ok);
    const [stricter, assumed] = (failure.choices ?? []).map(
      ({ options }) => checkText(text, options).verdict,
    );
    expect(stricter).toBe('violated');
    expect(assumed).toMatch(/^(?:ok|unknown)$/);
  });

  it('but not if both readings agree', () => {
    expect(checkText(events(writeEvents, [{ f: 'cas', value: [7, 2] }, { type: 'fail' }])).verdict).toBe(
      'ok',
    );
    expect(checkText(ops({ type: 'acquire' }, { type: 'acquire', result: false })).verdict).toBe('ok');
  });
});

it('opens a Jepsen history with a nemesis and fields of its own', () => {
  const text = edn(
    '0 :index 0 :time 10 :type :invoke :f :write :value 1 :node "n1"',
    ':nemesis :index 1 :type :info :f :start :value [:isolated {"n1" #{"n2"}}] :result 3',
    '0 :index 2 :time 30 :type :ok :f :write :value 1 :node "n1" :revision 7',
    '1 :index 3 :time 29 :type :invoke :f :read :value nil :final? true',
    '1 :index 4 :time 50 :type :ok :f :read :value 1 :revision 7',
    '2 :index 5 :time 60 :type :invoke :f :write :value 2',
    '2 :index 6 :time 70 :type :info :f :write :value 2 :error :timeout :exception {:via []}',
  );
  expect(checkText(text)).toMatchObject({
    verdict: 'ok',
    text: expect.stringContaining('doesn’t use "revision"'),
  });
});

it('opens an export whose failed operations keep what they were drawn with', () => {
  const operations = inTurn(
    { ...write, outcome: 'ok' },
    { type: 'cas', value: [1, 2], result: true, outcome: 'failed' },
    { type: 'read', value: 9, outcome: 'unknown' },
  ) as HistoryOperation[];
  const history = { name: 'drawing', initial: null, operations };
  expect(parseInput(serializeHistory(history, 'cas-register'))).toMatchObject({ histories: [{ history }] });
});

describe('a drawing', () => {
  const draw = (...list: readonly object[]): History => ({
    name: 'drawing',
    initial: null,
    operations: inTurn(...list).map((op) => ({ outcome: 'ok', ...op }) as HistoryOperation),
  });
  it.each(
    Object.entries({
      'no operations': draw(),
      'a read without a value': draw(write, { type: 'read' }),
      'an answer in result': draw(write, { type: 'read', result: 9 }),
      'one key missing': draw({ ...write, key: 'x' }, write),
    }),
  )('with %s is ok in no model', (_, history) => {
    for (const model of modelNames)
      expect(checkRecordedHistory(history, 'register', model).verdict).not.toBe('ok');
    expect(checkText(serializeHistory(history, 'register')).verdict).toMatch(/^(?:unknown|violated)$/);
  });
});

/** Each is written twice: `bad` is the answer of a broken system, and `good` that of a correct one. */
const OWN_FORMATS: readonly (readonly [bad: string, good: string, text: string])[] = [
  [
    '1',
    '2',
    '[{"client":"a","op":"put","key":"k","value":1,"start":0,"end":1},{"client":"a","op":"put","key":"k","value":2,"start":2,"end":3},{"client":"b","op":"get","key":"k","result":$,"start":4,"end":5}]',
  ],
  [
    'null',
    '"x"',
    '{"description":"lost write","operations":[{"id":1,"clientId":1,"operation":"SET","key":"k","value":"x","startTime":0,"endTime":5,"status":"OK"},{"id":2,"clientId":2,"operation":"GET","key":"k","returned":$,"startTime":6,"endTime":9,"status":"OK"}]}',
  ],
  [
    '2',
    '1',
    '[{"thread":1,"method":"enqueue","arg":1,"call":0,"return":1},{"thread":1,"method":"enqueue","arg":2,"call":2,"return":3},{"thread":2,"method":"dequeue","ret":$,"call":4,"end":5}]',
  ],
  [
    'true',
    'false',
    '{"initial":0,"history":[{"client":1,"op":"cas","expected":0,"new":1,"success":true,"start":0,"end":1},{"client":2,"op":"cas","expected":0,"new":2,"success":$,"start":2,"end":3}]}',
  ],
  [
    'true',
    'false',
    '[{"client":"a","action":"lock","resource":"db","ok":true,"begin":0,"finish":1},{"client":"b","action":"lock","resource":"db","ok":$,"begin":2,"finish":3}]',
  ],
  [
    '1',
    '2',
    '[{"worker":1,"op":"increment","t0":0,"t1":2},{"worker":2,"op":"increment","t0":1,"t1":3},{"worker":1,"op":"get","value":$,"t0":4,"t1":5}]',
  ],
  [
    '0',
    '5',
    '{"ts":1,"client":"a","event":"call","op":"write","value":5}\n{"ts":2,"client":"a","event":"return","op":"write"}\n{"ts":3,"client":"b","event":"call","op":"read"}\n{"ts":4,"client":"b","event":"return","op":"read","result":$}',
  ],
  [
    '"v"',
    'null',
    '[{"process":1,"type":"put","key":"k","value":"v","start":0,"end":1},{"process":1,"type":"delete","key":"k","start":2,"end":3},{"process":2,"type":"get","key":"k","value":$,"start":4,"end":5}]',
  ],
  [
    '"old"',
    '"new"',
    '{"initial_state":{"k":"old"},"ops":[{"session":"s1","node":"n1","op":"write","key":"k","val":"new","started_at":"2026-01-02T10:00:00Z","finished_at":"2026-01-02T10:00:01Z"},{"session":"s2","node":"n2","op":"read","key":"k","val":$,"started_at":"2026-01-02T10:00:02Z","finished_at":"2026-01-02T10:00:03Z"}]}',
  ],
  [
    '1',
    '2',
    '[{"pid":1,"kind":"push","input":1,"output":null,"invoke":0,"response":1},{"pid":1,"kind":"push","input":2,"output":null,"invoke":2,"response":3},{"pid":2,"kind":"pop","input":null,"output":$,"invoke":4,"response":5}]',
  ],
  [
    '"rejected"',
    '"timeout"',
    '[{"client":1,"op":"write","value":7,"status":$,"start_ms":0,"end_ms":9},{"client":2,"op":"read","value":7,"status":"ok","start_ms":10,"end_ms":12}]',
  ],
  [
    '"disk full"',
    '"timed out"',
    '[{"client":1,"op":"write","value":7,"error":$,"start":0,"end":9},{"client":2,"op":"read","value":7,"error":null,"start":10,"end":12}]',
  ],
  [
    '[1]',
    '[2,1]',
    '[{"actor":"a","op":"add","value":1,"start":0,"end":1},{"actor":"b","op":"add","value":2,"start":0,"end":1},{"actor":"a","op":"read","result":$,"start":2,"end":3}]',
  ],
  [
    'false',
    'true',
    '[{"client":1,"op":"write","value":1,"result":"ok","start":0,"end":1},{"client":2,"op":"compare_and_swap","value":{"from":1,"to":2},"swapped":$,"start":2,"end":3}]',
  ],
  [
    '1',
    '2',
    '[{"client":"a","op":"write","value":1},{"client":"a","op":"write","value":2},{"client":"a","op":"read","value":$}]',
  ],
  [
    '"a"',
    'null',
    '[{"client":1,"op":"enq","queue":"q","value":"a","start":0,"end":1},{"client":2,"op":"deq","queue":"q","got":"a","start":2,"end":4},{"client":3,"op":"deq","queue":"q","got":$,"start":3,"end":5}]',
  ],
  [
    '"k"',
    '"other"',
    '[{"client":1,"op":"put","key":"k","value":1,"status":200,"sent":0,"received":1},{"client":2,"op":"get","key":$,"status":404,"sent":2,"received":3}]',
  ],
  [
    '0',
    '1',
    '{"type":"register","init":0,"events":[{"time":1,"process":"A","phase":"start","op":"W","value":1},{"time":2,"process":"A","phase":"end","ok":true},{"time":3,"process":"B","phase":"start","op":"R"},{"time":4,"process":"B","phase":"end","ok":true,"value":$}]}',
  ],
  [
    'null',
    '1',
    '[{"client":1,"op":"transaction","value":[["w","x",1],["w","y",1]],"start":0,"end":9},{"client":2,"op":"transaction","value":[["r","x",1],["r","y",$]],"start":1,"end":8}]',
  ],
  [
    '"b"',
    '"ab"',
    '[{"Client":1,"Op":"Put","Key":"k","Value":"a","Start":0,"End":1},{"Client":2,"Op":"Append","Key":"k","Value":"b","Start":2,"End":3},{"Client":1,"Op":"Get","Key":"k","Output":$,"Start":4,"End":5}]',
  ],
];

it.each(OWN_FORMATS)('tells %s from %s in a user’s own JSON (%#)', (bad, good, text) => {
  expect(checkText(text.replace('$', bad))).toMatchObject({ verdict: 'violated' });
  expect(checkText(text.replace('$', good))).toMatchObject({ verdict: 'ok' });
});

describe('what a hurried user does', () => {
  const staleRead = { type: 'read', value: null };

  it.each(
    Object.entries({
      'Unix times in two units': [
        /Operation 2: .*another unit/,
        ops({ ...write, start: 1.7e12, end: 1.7e12 + 9 }, { ...staleRead, start: 1.7e9 + 1, end: 1.7e9 + 2 }),
      ],
      'a date beside Unix seconds, in events': [
        /Entry 3: .*another unit/,
        events(
          [{ f: 'write', value: 1, time: '2025-03-01T10:00:00Z' }, { time: '2025-03-01T10:00:01Z' }],
          [
            { f: 'read', time: 1_740_823_202 },
            { value: null, time: 1_740_823_203 },
          ],
        ),
      ],
      'a confirmed write without an end': [
        /ok, but has no end/,
        ops({ ...write, status: 'ok', end: null }, staleRead),
      ],
      'what an increment returned': [/"result" is 1/, ops({ type: 'add', value: 1, result: 1 })],
      'an unknown status': [
        /"status" is "Undone"/,
        ops({ ...write, status: 'Undone' }, { type: 'read', value: 1 }),
      ],
      'a second list of operations': [
        /"finalReads" holds operations/,
        json({ ops: inTurn(write), finalReads: inTurn(staleRead) }),
      ],
      'operations by client': [/"clients" holds operations/, json({ clients: { ann: inTurn(write) } })],
    } as const),
  )('refuses %s, and doesn’t offer to ignore it', (_, [reason, text]) => {
    const parsed = parseInput(text);
    assert(!parsed.ok);
    expect(parsed.reason).toMatch(reason);
    expect(parsed.choices ?? []).toEqual([]);
  });

  it('reads nanoseconds since a test began, of which some look like Unix times', () => {
    const times = [5e8, 2e9, 3e9, 2e12];
    const text = ops(
      { ...write, start: times[0], end: times[1] },
      { ...staleRead, start: times[2], end: times[3] },
    );
    expect(checkText(text).verdict).toBe('violated');
  });

  it('warns beside the verdict of each ignored field', () => {
    const parsed = parseInput(ops({ ...write, applied: false }), { ignore: ['applied'] });
    assert(parsed.ok);
    expect(getWarnings(parsed.histories[0]?.remarks ?? [])).toEqual([
      expect.stringContaining('ignores "applied"'),
    ]);
  });

  it.each([['1'], [{ value: 1, version: 7 }]])(
    'points out that a read of %j may be the written 1',
    (value) => {
      expect(checkText(ops(write, { type: 'read', value })).text).toContain('stands for the written value 1');
    },
  );
});
