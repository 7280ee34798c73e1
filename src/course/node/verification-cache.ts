import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { second } from '#/engine/units';
import type { RawLesson } from '../parse-content';
import type { ItemResult } from '../verify/verification-result';
import { verifyRawLesson } from './verify-lesson';

/**
 * The inputs of the cache key. Together with a lesson's own files and the Node version, they are everything
 * that can change a result.
 */
export const CACHE_KEY_FOLDERS = ['engine', 'protocols', 'course'];
export const CACHE_KEY_FILES = ['package-lock.json'];

export interface VerificationCache {
  /** Returns null if the lesson is not cached or anything in its key has changed. */
  readonly get: (lesson: RawLesson) => readonly ItemResult[] | null;
  /** Stores the results only if all of them passed. */
  readonly set: (lesson: RawLesson, results: readonly ItemResult[]) => void;
}

export const disabledCache: VerificationCache = { get: () => null, set: () => undefined };

/** Creates a cache of lesson results in `.cache/verify`. The cache is disabled in CI. */
export function createVerificationCache(
  root: string,
  env: Readonly<Record<string, string | undefined>> = process.env,
): VerificationCache {
  if (env.CI) return disabledCache;
  const directory = join(root, '.cache/verify');
  let engineHash = '';
  const hashLesson = ({ files = {}, puzzles = [], finalBreaks = [] }: RawLesson): string => {
    engineHash ||= hashEngine(root);
    // The puzzles' data covers `solutions.json`, and whatever they import from another lesson.
    return hashStrings([
      engineHash,
      JSON.stringify(puzzles),
      ...finalBreaks,
      ...Object.entries(files).flat(),
    ]);
  };
  return {
    get(lesson) {
      const entry = readEntry(join(directory, `${lesson.slug}.json`));
      return entry && entry.hash === hashLesson(lesson) ? entry.results : null;
    },
    set(lesson, results) {
      if (results.some(({ verdict }) => verdict !== 'passed')) return;
      mkdirSync(directory, { recursive: true });
      writeFileSync(
        join(directory, `${lesson.slug}.json`),
        JSON.stringify({ hash: hashLesson(lesson), results }),
      );
    },
  };
}

/** Verifies a lesson unless it is cached, and then adds its CPU time to its first result. The time is not cached. */
export async function verifyWithCache(
  lesson: RawLesson,
  cache: VerificationCache,
): Promise<readonly ItemResult[]> {
  const cached = cache.get(lesson);
  if (cached) return cached;
  const startUsage = process.cpuUsage();
  const results = await verifyRawLesson(lesson);
  cache.set(lesson, results);
  const { user, system } = process.cpuUsage(startUsage);
  return results.map((result, i) => (i === 0 ? { ...result, cpuSeconds: (user + system) / second } : result));
}

/** Treats a missing or truncated file as a cache miss. The hash covers this code, and so the shape of the results. */
function readEntry(path: string): { readonly hash: string; readonly results: readonly ItemResult[] } | null {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    return null;
  }
}

function hashEngine(root: string): string {
  const sources = CACHE_KEY_FOLDERS.flatMap((layer) =>
    readdirSync(join(root, 'src', layer), { recursive: true, encoding: 'utf8' })
      .filter((path) => /\.(?:ts|json)$/.test(path) && !/\.(?:test|fixture)\.ts$/.test(path))
      .sort()
      .map((path) => join('src', layer, path)),
  );
  const contents = [...CACHE_KEY_FILES, ...sources].flatMap((path) => [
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
