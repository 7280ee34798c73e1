import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { z } from 'zod';
import type { RawLesson } from '#/course/parse-catalogue';
import type { Verdict } from '#/course/verify/verdict';
import { verifyOutput } from './output-schemas';

/** With a lesson's own files and the Node version, these are everything that can change a verdict. */
export const KEY_LAYERS = [
  'sim',
  'protocols',
  'checkers',
  'history',
  'search',
  'scenario',
  'course',
  'catalogue',
];
export const KEY_FILES = ['package-lock.json', 'src/cli/load-catalogue.ts', 'src/cli/verify-lesson.ts'];

const cacheEntry = z.strictObject({ hash: z.string(), verdicts: verifyOutput });

export interface VerificationCache {
  /** Returns null if the lesson is not cached or anything in its key has changed. */
  readonly get: (lesson: RawLesson) => readonly Verdict[] | null;
  /** Stores the verdicts only if all of them held. */
  readonly set: (lesson: RawLesson, verdicts: readonly Verdict[]) => void;
}

export const disabledCache: VerificationCache = { get: () => null, set: () => undefined };

/** Creates a cache of lesson verdicts in `.cache/verify`. The cache is disabled in CI. */
export function createVerificationCache(
  root: string,
  env: Readonly<Record<string, string | undefined>> = process.env,
): VerificationCache {
  if (env.CI) return disabledCache;
  const directory = join(root, '.cache/verify');
  let engineHash = '';
  const hashLesson = ({ files = {} }: RawLesson): string => {
    engineHash ||= hashEngine(root);
    return hashStrings([engineHash, ...Object.entries(files).flat()]);
  };
  return {
    get(lesson) {
      const entry = readEntry(join(directory, `${lesson.slug}.json`));
      return entry && entry.hash === hashLesson(lesson) ? entry.verdicts : null;
    },
    set(lesson, verdicts) {
      if (verdicts.some(({ verdict }) => verdict !== 'held')) return;
      mkdirSync(directory, { recursive: true });
      writeFileSync(
        join(directory, `${lesson.slug}.json`),
        JSON.stringify({ hash: hashLesson(lesson), verdicts }),
      );
    },
  };
}

/** Treats a missing, truncated or outdated file as a cache miss. */
function readEntry(path: string): z.infer<typeof cacheEntry> | null {
  try {
    return cacheEntry.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch {
    return null;
  }
}

function hashEngine(root: string): string {
  const sources = KEY_LAYERS.flatMap((layer) =>
    readdirSync(join(root, 'src', layer), { recursive: true, encoding: 'utf8' })
      .filter((path) => /\.(?:ts|json)$/.test(path) && !/\.(?:test|fixture)\.ts$/.test(path))
      .sort()
      .map((path) => join('src', layer, path)),
  );
  const contents = [...KEY_FILES, ...sources].flatMap((path) => [
    path,
    readFileSync(join(root, path), 'utf8'),
  ]);
  return hashStrings([process.version, ...contents]);
}

/** Prefixes each string with its length, so that different lists cannot produce the same input. */
function hashStrings(strings: readonly string[]): string {
  const hash = createHash('sha256');
  for (const text of strings) hash.update(`${text.length} `).update(text);
  return hash.digest('hex');
}
