import { describe, expect, it } from 'vitest';
import { CodeError, WATCHDOG_MESSAGE } from '../code-error';
import { watchedHost } from '../exercises.fixture';
import { compile } from './compile';
import { Sandbox } from './sandbox';
import { BOOT, boot, step } from './sandbox.fixture';

describe('errors show their line', () => {
  it.each([
    ['an exception', 'null.x', /TypeError/],
    ['a thrown value without a stack', "throw 'no'", /Uncaught no/],
    ['an undeclared variable', 'count = 1', /ReferenceError/],
    ['a forgotten await', '(async () => { await 0; null.x })()', /TypeError/],
    ['an async callback', '[1].forEach(async function () { null.x })', /TypeError/],
    [
      'an async method',
      'new (class { static async #a() {} async f() { null.x } })().f(); ({ async g() {} }).g()',
      /TypeError/,
    ],
    ['a callback of then', 'Promise.resolve().then(() => null.x)', /TypeError/],
    ['a rejected promise', "new Promise((_, reject) => reject(new Error('no')))", /Error: no/],
    ['Promise.all', "Promise.all([Promise.reject(new Error('no'))])", /Error: no/],
    ['a misuse of the API that is caught', "try { node.send('c', 'x') } catch {}", /no link to c/],
    ['a mistyped method that is caught', 'try { node.cal() } catch {}', /not a function. A `catch` hides/],
    ['a typo behind a destructuring catch', 'try { slep(1) } catch ({ message }) {}', /ReferenceError/],
    [
      'a mistyped built-in method',
      "const é = { ids: ['😀'] }, all = é; all.ids.psh(1)",
      /: all.ids.psh is not a/,
    ],
    ['a mistyped method after a call', 'new Map().keys().nxt()', /: nxt is not a function/],
    ['a callback that is no function', '[1].map(3)', /TypeError: not a function/],
    ['a mistyped name that is caught', 'try { slep(1) } catch (e) {}', /ReferenceError/],
    ['a Set in a message', "node.send('b', 'x', { items: new Set() })", /A Set can’t be sent/],
    ['endless recursion', 'const f = () => f() + 1; f()', /stack overflow/],
    ['an endless loop', 'while (true) {}', /loop doesn’t end/],
    ['an endless loop that catches errors', 'for (;;) try { for (;;) {} } catch {}', /loop doesn’t end/],
    ['a loop that awaits without time passing', 'for (;;) await 0', /no time passes/],
    ['a flood of messages', "for (;;) node.send('b', 'x')", /more than 1000/],
  ])('for %s', async (_, line, message) => {
    const source = `interface Unused {\n  a: number }\n${line}`;
    expect((await boot(source)).at(-1)).toEqual(['error', expect.stringMatching(message), 3]);
  });

  it('for a timer’s callback, and for a timeout that nothing catches', async () => {
    expect((await boot('\nsetTimeout(() => null.x)', ['timer', 'timer 1'])).at(-1)).toEqual([
      'error',
      expect.any(String),
      2,
    ]);
    expect((await boot("\nnode.call('b', 'x')", ['timer', 'timeout 1'])).at(-1)).toEqual([
      'error',
      expect.stringContaining('TimeoutError'),
      2,
    ]);
  });

  it.each([
    ['\n\nconst = 1', 3],
    ['let a;\nlet a;', 2],
    ["\nimport fs from 'node:fs';", 2],
    ['\n}); (() => {', 2],
    ["node.on('a', (b) => {\n  let a = 1;\n  foo(1 2);\n});", 3],
    ['f((a = g()): void => {\n  h(() => {\n    let = = 1;\n  });\n});', 3],
    ['const f = async () => {\n  g((a) => {\n    a b;\n  });\n};', 3],
    ['\nf(1): 2', 2],
  ])('for the syntax of %j', (source, line) => {
    expect(() => compile(source)).toThrow(expect.objectContaining({ line }));
  });
});

it.each([
  'try { await (async () => { throw 1 })() } catch {}',
  'const p = Promise.reject(1); await 0; await p.catch(() => {})',
  'await Promise.allSettled([Promise.reject(1)]); await Promise.any([Promise.reject(1), 2])',
  'await Promise.race([1, (async () => { await 0; throw 1 })()])',
  'const f = async () => (async () => { throw 1 })(); await f().finally(() => {}).then(null, () => {})',
  'for await (const x of (async function* () { yield 1 })()) {} export {}',
  'enum E { a } const f = async <T,>(x: T) => async () => ({ x }); await (await f(E.a as number))()',
])('reports nothing for %s', async (source) => {
  expect(await boot(source)).toEqual([]);
});

it.each([
  ['a slow regular expression', "/(a+)+$/.test('a'.repeat(40) + 'b')", /loop doesn’t end/],
  ['large allocations', 'const a = []; for (;;) a.push(new Uint8Array(1e5))', /out of memory/],
  ['small allocations', 'globalThis.a = null; for (;;) a = { a, b: [1, 2, 3] }', /out of memory/],
  ['running out of memory in a try block', "try { 'x'.repeat(3e7) } catch {}", /out of memory/],
  ['a huge message', "node.send('b', 'x', 'x'.repeat(3e5))", /200 kB/],
])('stops %s', async (_, source, message) => {
  expect((await boot(source)).at(-1)?.slice(0, 2)).toEqual(['error', expect.stringMatching(message)]);
});

it('terminates a built-in function that no counted budget can stop', async () => {
  const sandbox = await Sandbox.create(watchedHost, compile('for (;;) Array(4e9).indexOf(1)'));
  expect(() => step(sandbox, BOOT)).toThrow(new CodeError(WATCHDOG_MESSAGE));
});
