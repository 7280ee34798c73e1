import { afterEach, expect, it, vi } from 'vitest';
import { compile } from './compile';
import type { Input } from './effects';
import { boot, evaluate } from './sandbox.fixture';

afterEach(() => vi.unstubAllEnvs());

it('reads back copies of what was set and appended, without the appends of a failed transaction', async () => {
  const source = `const list = [1]; node.disk.set('a', list); list.push('unsaved');
    node.disk.get('a').push('unsaved'); node.disk.append('a', 2); node.disk.get('a').push('unsaved');
    try { node.transaction(() => { node.disk.append('a', 'undone'); throw 0 }) } catch {}
    node.disk.append('a', 3); console.log(node.disk.get('a'))`;
  expect((await boot(source)).at(-1)).toEqual(['log', '[1, 2, 3]']);
});

it('has no access to the network, storage, the DOM or the host', async () => {
  const names =
    'fetch XMLHttpRequest WebSocket importScripts localStorage indexedDB document postMessage process require std os';
  const isDefined = `'${names}'.split(' ').filter((name) => name in node.on.constructor('return this')())`;
  expect(await evaluate(isDefined)).toBe('[]');
  expect((await boot("await import('os')")).at(-1)?.[0]).toBe('error');
});

it('forgets globals and changed prototypes on a reset', async () => {
  const source = `globalThis.n = (globalThis.n ?? 0) + 1; Map.prototype.m = (Map.prototype.m ?? 0) + 1;
    globalThis.data = Array.from({ length: 2e4 }, (_, i) => ({ ['key' + i]: String(i) }));
    console.log(n, Map.prototype.m, data.at(-1), Symbol.for('a').toString(), Math.random() < 1)`;
  expect(await boot(source)).toEqual([['log', "1 1 { key19999: '19999' } Symbol(a) true"]]);
});

it('uses virtual time in UTC, whatever the host’s time zone', async () => {
  vi.stubEnv('TZ', 'Asia/Kolkata');
  expect(
    await evaluate('new Date().toISOString(), new Date().getHours(), new Date().getTimezoneOffset()'),
  ).toBe('2026-01-01T00:00:00.005Z 0 0');
  expect(
    await evaluate("+new Date(1970, 0, 1), +new Date('1970-01-01T00:00'), Date.parse('Jan 1 1970'), Date()"),
  ).toBe('0 0 0 Thu Jan 01 2026 00:00:00 GMT+0000 (Coordinated Universal Time)');
});

it.each(['2026-03-09T00:05:07Z', '2026-12-24T12:00:00Z', '2027-01-31T21:30:59Z', 'never'])(
  'formats the date %s as Node does in UTC',
  async (text) => {
    vi.stubEnv('TZ', 'UTC');
    const date = new Date(text);
    const options = { timeZone: 'UTC' };
    const expected = {
      toDateString: date.toDateString(),
      toLocaleDateString: date.toLocaleDateString('en-US', options),
      toLocaleTimeString: date.toLocaleTimeString('en-US', options),
      toLocaleString: date.toLocaleString('en-US', options),
    };
    for (const [method, result] of Object.entries(expected))
      expect(await evaluate(`new Date('${text}').${method}()`)).toBe(result.replace(/\s/g, ' '));
  },
);

it('parses its own text of a date', async () => {
  expect(
    await evaluate('Date.parse(String(new Date(1e12))), Date.parse(new Date(864e5).toDateString())'),
  ).toBe('1000000000000 86400000');
});

it('offers UUIDs and structuredClone', async () => {
  expect(await evaluate('crypto.randomUUID()')).toMatch(
    /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-8[\da-f]{3}-[\da-f]{12}$/,
  );
  const source = `const a = { m: new Map([[1, new Set([2])]]) }; a.a = a; const b = structuredClone(a);
    a.m.get(1).add(3); console.log(b.m, b.a === b)`;
  expect(await boot(source)).toEqual([['log', 'Map(1) { 1 => Set(1) { 2 } } true']]);
});

it('sends a deliberate error to the caller, but reports a bug', async () => {
  const request: Input = ['message', 'b', 'x', { callId: '1' }];
  expect(await boot("node.on('x', () => { throw new Error('stale') })", request)).toEqual([
    ['send', 'b', 'x reply', { error: 'stale', replyTo: '1' }],
  ]);
  expect(await boot("node.on('x', () => null.x)", request)).toEqual([
    ['error', expect.stringContaining('TypeError'), 1],
  ]);
});

it('rejects a call with a TimeoutError', async () => {
  const source = "await node.call('b', 'x').catch((e) => console.log(e instanceof TimeoutError, e.name))";
  expect((await boot(source, ['timer', 'timeout 1'])).at(-1)).toEqual(['log', 'true TimeoutError']);
});

it('commits a transaction as one effect, and rolls it back after an error', async () => {
  const source = `node.transaction(() => { node.disk.set('a', 1); node.disk.set('b', 2) });
    try { node.transaction(() => { node.disk.set('a', 3); throw 0 }) } catch {}
    console.log(node.disk.get('a'))`;
  expect(await boot(source)).toEqual([
    [
      'transaction',
      [
        ['set', 'a', 1],
        ['set', 'b', 2],
      ],
    ],
    ['log', '1'],
  ]);
});

it('logs a caught bug once, but not an error that the code throws on purpose', async () => {
  const source = `for (const _ of [1, 2]) try { null.x } catch {}
    try { throw new TypeError('not a function') } catch ({ message }) {}
    try { throw new TypeError('not a function') } catch {}`;
  expect(await boot(source)).toEqual([['log', expect.stringMatching(/^Line 1: TypeError/)]]);
});

it('says when a syntax error comes with an unclosed bracket', () => {
  expect(() => compile("node.on('a', () => {\n  f();\n\n")).toThrow(/never closed/);
  expect(() => compile('f("(" 1);')).not.toThrow(/never closed/);
});

it.each([
  ['f(‘a’)', "Type `'` instead of `‘`"],
  ['f(() => { g(“two words”) })', 'Type `"` instead of `“`'],
  ["f('a’)", "Type `'` instead of `’`"],
  ['a – 1', 'Type `-` instead of `–`'],
  ['f（1)', 'Type `(` instead of `（`'],
  ['f(…a)', 'Type `...` instead of `…`'],
  ['f(\u200b1)', 'invisible character'],
  ["f('it’s' 1)", 'Unexpected token'],
])('says what to type for %s', (line, advice) => {
  expect(() => compile(`// “fine”\n${line}`)).toThrow(
    expect.objectContaining({ line: 2, message: expect.stringContaining(advice) }),
  );
});

it.each([
  'f()',
  'f().catch(() => {})',
  'f().then(null, () => {})',
  'f().catch((error) => { throw error }).catch(() => {})',
  'f().finally(() => {}).catch(() => {})',
  'Promise.allSettled([f()])',
  'Promise.race([1, f()])',
  'Promise.any([f(), 1])',
  'try { await f() } catch ({ message }) {}',
  'g().next().catch(() => {})',
  'while (!(await f().catch(() => false)));',
])('names a typo and its line behind %s', async (use) => {
  const source = `\nconst f = async () => { await 0; node.cal() }; async function* g() { node.cal() }\n${use}`;
  expect((await boot(source)).at(-1)).toEqual([
    'error',
    expect.stringContaining('node.cal is not a function'),
    2,
  ]);
});

it.each([
  ['{ a: undefined, b: NaN }, [Infinity, -0, 7n]', '{ a: undefined, b: NaN } [Infinity, -0, 7n]'],
  ["new Map([['k', 1]]), new Set(), []", "Map(1) { 'k' => 1 } Set(0) {} []"],
  ['((a) => (a.me = a))({ id: 1 })', '{ id: 1, me: [Circular] }'],
  ["{ error: new TypeError('x') }, Promise.resolve()", '{ error: TypeError: x } Promise {…}'],
  ["'is', '1', 1", "is '1' 1"],
  ["'%s has %d', 'shop', 3, 'left'", 'shop has 3 left'],
  ['new (class A { b = 1 })(), { get c() { throw 1 } }', 'A { b: 1 } { c: [Getter] }'],
])('logs %s', async (values, text) => {
  expect(await evaluate(values)).toBe(text);
});

it('has the other methods of a console', async () => {
  const source = `console.table([{ a: 1 }, { a: 2 }]); console.assert(true); console.assert(false, 'no');
    console.group('g'); console.count(); console.count(); console.groupEnd(); console.time(); console.timeEnd()`;
  expect((await boot(source)).map(([, text]) => text)).toEqual([
    '0: { a: 1 }',
    '1: { a: 2 }',
    'Assertion failed: no',
    'g',
    '| default: 1',
    '| default: 2',
    'default: 0 ms',
  ]);
});
