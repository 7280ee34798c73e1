/** Progress as it may be found after a crash, a bad disk, an extension or an unkind hand: valid, with something wrong in it. */

import fc from 'fast-check';
import { expect } from 'vitest';
import { Browser } from './browser.fixture';
import { KEY, OLD_KEY } from './places';
import { readProgress } from './reading';

const step = (index: number) => ({ index, at: index * 10, command: { verb: 'pause', node: 'browser' } });
const run = (n: number) => ({ steps: [step(n), step(n + 1)] });
const lesson = (n: number) => ({
  touched: true,
  bet: { option: `o${n}`, confidence: 'certain' },
  reconciled: true,
  beats: n,
  told: false,
  answers: {
    q1: [{ answer: { kind: 'predict', option: 'a' }, right: true, hints: 0 }],
    q2: [{ answer: { kind: 'adversary', run: run(n) }, right: false, hints: 2, confidence: 'guessing' }],
  },
  puzzle: { hints: 1, cells: { once: { run: run(n), hints: 0 } }, ruledOut: ['never'], met: false },
  done: false,
  finishedOn: null,
  at: n,
});
const slugs = ['neither', 'cap', 'clocks'];
const valid = {
  version: 2,
  lessons: Object.fromEntries(slugs.map((slug, i) => [slug, lesson(i + 1)])),
  runs: { neither: [{ ...run(1), made: 1 }], raft: [{ ...run(2), made: 2 }] },
  route: { name: 'interview', at: 5 },
  checklist: { calls: [{ name: 'Payments', answers: { timeouts: 'no' } }], own: 'Who is called?', at: 6 },
  forgotten: 0,
  runsDeleted: 0,
};

type Path = readonly string[];
const pathsIn = (value: unknown, path: Path = []): Path[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, part]) => [[...path, key], ...pathsIn(part, [...path, key])])
    : [];
const paths = pathsIn(valid);

const deep = (levels: number): unknown => (levels === 0 ? 1 : [deep(levels - 1)]);
const hostile: readonly unknown[] = [
  ...[null, true, 0, -1, 0.5, 1e308, 2 ** 53, '', 'x'.repeat(5_000), '\u202e\u0000\ud800', [], {}],
  ...[
    [null],
    { length: 1e9 },
    deep(500),
    Array(5_000).fill(0),
    { verb: 'eval' },
    '<img src=x onerror=alert(1)>',
  ],
  ...[{ constructor: 1 }, { toString: 'no' }, { toJSON: 'no' }],
];
const names = ['__proto__', 'constructor', 'toString', 'hasOwnProperty', 'length', '', 'x'.repeat(200), '-1'];

const mangling = fc.oneof(
  fc.record({
    how: fc.constant('value' as const),
    path: fc.constantFrom(...paths),
    value: fc.oneof(fc.constantFrom(...hostile), fc.jsonValue({ maxDepth: 3 })),
  }),
  fc.record({
    how: fc.constant('name' as const),
    path: fc.constantFrom(...paths),
    name: fc.constantFrom(...names),
  }),
  fc.record({ how: fc.constant('cut' as const), path: fc.constantFrom(...paths), at: fc.nat(3_000) }),
);

/** The text with one thing wrong, written by hand so that a member may have any name. */
function mangled(all: readonly (typeof mangling extends fc.Arbitrary<infer M> ? M : never)[]): string {
  const write = (value: unknown, path: Path): string => {
    const here = all.find((one) => one.path.join('\n') === path.join('\n'));
    if (here?.how === 'value') return JSON.stringify(here.value);
    if (Array.isArray(value)) return `[${value.map((part, i) => write(part, [...path, `${i}`])).join()}]`;
    if (typeof value !== 'object' || value === null) return JSON.stringify(value);
    const members = Object.entries(value).map(([key, part]) => {
      const inside = [...path, key];
      const named = all.find((one) => one.how === 'name' && one.path.join('\n') === inside.join('\n'));
      const name = named?.how === 'name' ? named.name : key;
      return `${JSON.stringify(name)}:${write(part, inside)}`;
    });
    return `{${members.join()}}`;
  };
  const text = write(valid, []);
  const cut = all.find((one) => one.how === 'cut');
  return cut?.how === 'cut' ? text.slice(0, cut.at) : text;
}

/** How often a page may write while it opens, however bad what it finds is. */
const MOST_WRITES = 8;

export async function mangledProgressIsKept(numRuns: number): Promise<void> {
  const all = fc.array(mangling, { minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.asyncProperty(all, fc.constantFrom(KEY, OLD_KEY), async (wrong, name) => {
      const text = mangled(wrong);
      const browser = new Browser();
      browser.storage.setItem(name, text);
      const page = await browser.open();
      expect(browser.writes).toBeLessThan(MOST_WRITES);

      // Lessons in which nothing is wrong are there whole.
      const isCut = wrong.some(({ how, path }) => how === 'cut' || path.length < 2);
      const spoilt = new Set(wrong.map(({ path }) => path[1]));
      const good = isCut ? [] : slugs.filter((slug) => !spoilt.has(slug));
      for (const slug of good) expect(page.lesson(slug)).toEqual(valid.lessons[slug]);

      // Either all of the text could be read, or it is still there, letter for letter.
      const read = readProgress(text);
      const { aside, newer } = page.store.getState().keeping;
      if (!read.ok || read.lost.length > 0) {
        expect(newer ? [browser.storage.getItem(name)] : aside.map(page.asideText)).toContain(text);
      }

      // What is done now is kept, and all of it can be read again.
      page.update('raft', (now) => ({ ...now, told: true }));
      const again = await browser.open();
      expect(again.exported()).toBe(newer && name === KEY ? again.exported() : page.exported());
      expect(readProgress(page.exported())).toMatchObject({ ok: true, lost: [] });
      expect(Object.getOwnPropertyNames(Object.prototype)).not.toContain('touched');
    }),
    { numRuns },
  );
}
