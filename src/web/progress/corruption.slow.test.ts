/** A property test that corrupts valid progress and checks that no data is lost. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { isSampleRun } from '#/engine/sim/testing/sample.fixture';
import { FakeBrowser } from './fake-browser.fixture';
import { parseProgress } from './parse-progress';
import { PROGRESS_KEY, QUARANTINE_KEY, VERSION } from './progress';

const createStep = (index: number) => ({
  index,
  at: index * 10,
  command: { verb: 'pause', node: 'browser' },
});
const createRun = (firstIndex: number) => ({ steps: [createStep(firstIndex), createStep(firstIndex + 1)] });
const createLesson = (seed: number) => ({
  isIntroTouched: true,
  questions: { q3: { responses: ['a', 'b'], hints: 1, isFinished: true } },
  firstAnswers: { q1: { answer: { kind: 'responses', responses: ['b'] }, isCorrect: false, hints: 0 } },
  credits: { q1: { mark: 'revisit', aidedOn: '2026-03-01' } },
  restarts: 1,
  quizRestarts: 2,
  isDone: false,
  finishedOn: null,
  updatedAtMs: seed,
});
const slugs = ['neither', 'cap', 'clocks'];
const validProgress = {
  version: VERSION,
  exercises: {
    raft: {
      drafts: [{ id: 'a', revision: 1, source: 'let term = 0;', updatedAtMs: 5, hasPassed: true }],
      removed: [{ id: 'b', revision: 2 }],
      hints: 1,
      isSolved: true,
      hasViewedSolution: true,
      hasComparedSolution: true,
    },
  },
  designs: [
    { id: 'c', revision: 1, source: null, updatedAtMs: 2 },
    { id: 'd', revision: 2, source: 'cards', updatedAtMs: 3 },
  ],
  systems: [
    { id: 'e', revision: 1, source: null, updatedAtMs: 2 },
    { id: 'f', revision: 3, source: 'shop:text', updatedAtMs: 3 },
  ],
  drills: {
    order: {
      cases: [{ code: '1.2.3', responses: ['0'], hints: 1, level: 2, updatedAtMs: 4 }],
      solvedCount: 3,
    },
  },
  puzzles: {
    'pay-twice': {
      moves: ['wait'],
      hints: 1,
      best: ['wait'],
      movedAtMs: 4,
      bestRevision: 0,
      prediction: 'possible',
      hasGivenUp: true,
      restarts: 1,
      firstAttempt: { hints: 1, isUnaided: false },
      credit: { mark: 'revisit', aidedOn: '2026-03-01' },
    },
  },
  lessons: Object.fromEntries(slugs.map((slug, i) => [slug, createLesson(i + 1)])),
  runs: { neither: [{ ...createRun(1), savedAtMs: 1 }], raft: [{ ...createRun(2), savedAtMs: 2 }] },
  checklist: {
    calls: [{ name: 'Payments', answers: { timeouts: 'no' } }],
    customItem: 'Who is called?',
    updatedAtMs: 6,
  },
  practice: { 'neither/q1': [{ answeredAtMs: 7, mode: 'review', isCorrect: true }] },
  resetAtMs: 0,
  runsDeletedAtMs: 0,
};

type Path = readonly string[];
const listPaths = (value: unknown, path: Path = []): Path[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, child]) => [[...path, key], ...listPaths(child, [...path, key])])
    : [];
const paths = listPaths(validProgress);

const createNestedArray = (levels: number): unknown => (levels === 0 ? 1 : [createNestedArray(levels - 1)]);
const hostileValues: readonly unknown[] = [
  null,
  true,
  0,
  -1,
  0.5,
  1e308,
  2 ** 53,
  '',
  'x'.repeat(5_000),
  '\u202e\u0000\ud800',
  [],
  {},
  [null],
  { length: 1e9 },
  createNestedArray(500),
  Array(5_000).fill(0),
  { verb: 'eval' },
  '<img src=x onerror=alert(1)>',
  { constructor: 1 },
  { toString: 'no' },
  { toJSON: 'no' },
];
const hostileKeys = [
  '__proto__',
  'constructor',
  'toString',
  'hasOwnProperty',
  'length',
  '',
  'x'.repeat(200),
  '-1',
];

const corruption = fc.oneof(
  fc.record({
    kind: fc.constant('value' as const),
    path: fc.constantFrom(...paths),
    value: fc.oneof(fc.constantFrom(...hostileValues), fc.jsonValue({ maxDepth: 3 })),
  }),
  fc.record({
    kind: fc.constant('name' as const),
    path: fc.constantFrom(...paths),
    name: fc.constantFrom(...hostileKeys),
  }),
  fc.record({ kind: fc.constant('truncate' as const), path: fc.constantFrom(...paths), at: fc.nat(3_000) }),
);

/**
 * Serializes the valid progress with the corruptions applied. Builds the JSON by hand so that any key is
 * possible.
 */
function serializeCorrupted(
  corruptions: readonly (typeof corruption extends fc.Arbitrary<infer M> ? M : never)[],
): string {
  const serialize = (value: unknown, path: Path): string => {
    const match = corruptions.find((candidate) => candidate.path.join('\n') === path.join('\n'));
    if (match?.kind === 'value') return JSON.stringify(match.value);
    if (Array.isArray(value))
      return `[${value.map((child, i) => serialize(child, [...path, `${i}`])).join()}]`;
    if (typeof value !== 'object' || value === null) return JSON.stringify(value);
    const members = Object.entries(value).map(([key, child]) => {
      const childPath = [...path, key];
      const rename = corruptions.find(
        (candidate) => candidate.kind === 'name' && candidate.path.join('\n') === childPath.join('\n'),
      );
      const name = rename?.kind === 'name' ? rename.name : key;
      return `${JSON.stringify(name)}:${serialize(child, childPath)}`;
    });
    return `{${members.join()}}`;
  };
  const text = serialize(validProgress, []);
  const truncation = corruptions.find((candidate) => candidate.kind === 'truncate');
  return truncation?.kind === 'truncate' ? text.slice(0, truncation.at) : text;
}

/** Upper bound on writes while a page loads, however corrupt the stored value is. */
const MAX_WRITES = 8;

it('preserves all data when stored progress is corrupted', async () => {
  const numRuns = isSampleRun ? 500 : 12_000;
  const corruptionLists = fc.array(corruption, { minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.asyncProperty(
      corruptionLists,
      fc.constantFrom(PROGRESS_KEY, QUARANTINE_KEY),
      async (corruptions, storageKey) => {
        const text = serializeCorrupted(corruptions);
        const browser = new FakeBrowser();
        browser.storage.setItem(storageKey, text);
        const page = await browser.open();
        expect(browser.writeCount).toBeLessThan(MAX_WRITES);

        // Uncorrupted lessons load intact.
        const affectsAllLessons = corruptions.some(
          ({ kind, path }) => kind === 'truncate' || path.length < 2,
        );
        const corruptedSlugs = new Set(corruptions.map(({ path }) => path[1]));
        const intactSlugs = affectsAllLessons ? [] : slugs.filter((slug) => !corruptedSlugs.has(slug));
        for (const slug of intactSlugs) expect(page.getLesson(slug)).toEqual(validProgress.lessons[slug]);

        // The value was either fully parsed or preserved verbatim.
        const result = parseProgress(text);
        const { quarantinedKeys, hasNewerVersion } = page.store.getState().storageStatus;
        if (!result.ok || result.invalidPaths.length > 0) {
          expect(
            hasNewerVersion
              ? [browser.storage.getItem(storageKey)]
              : quarantinedKeys.map(page.readQuarantined),
          ).toContain(text);
        }

        // New progress is saved and can be read back.
        page.update('raft', (current) => ({ ...current, isIntroTouched: true }));
        const reloaded = await browser.open();
        expect(reloaded.exportJson()).toBe(
          hasNewerVersion && storageKey === PROGRESS_KEY ? reloaded.exportJson() : page.exportJson(),
        );
        expect(parseProgress(page.exportJson())).toMatchObject({ ok: true, invalidPaths: [] });
        expect(Object.getOwnPropertyNames(Object.prototype)).not.toContain('touched');
      },
    ),
    { numRuns },
  );
});

it.each([
  ['a million zeros for runs', `{"version":5,"runs":{"a":[${'0,'.repeat(999_999)}0]}}`],
  [
    'a million zeros in one run',
    `{"version":5,"runs":{"a":[{"made":1,"steps":[${'0,'.repeat(999_999)}0]}]}}`,
  ],
  ['as many zeros for answers', `{"version":5,"practice":{"a/q":[${'0,'.repeat(999_999)}0]}}`],
  [
    'a hundred thousand lessons',
    `{"version":5,"lessons":{${Array.from({ length: 100_000 }, (_, i) => `"a${i}":0`).join()}}}`,
  ],
])('stops parsing early on %s', (_title, text) => {
  const result = parseProgress(text);
  expect(result.ok).toBe(true);
  // Each invalid value that was examined is reported once.
  if (result.ok) expect(result.invalidPaths.length).toBeLessThan(110_000);
  if (result.ok) expect(result.invalidPaths.length).toBeGreaterThan(0);
});

it('leaves out a saved request that is nested deep enough to overflow the stack', () => {
  const value = `${'['.repeat(20_000)}${']'.repeat(20_000)}`;
  const step = `{"index":0,"at":0,"command":{"verb":"invoke","node":"A","op":{"f":"read","value":${value}}}}`;
  expect(parseProgress(`{"version":5,"runs":{"cap":[{"steps":[${step}],"savedAtMs":1}]}}`)).toMatchObject({
    ok: true,
    invalidPaths: [expect.stringContaining('runs.cap')],
  });
});
