/** Verifies lessons for the build and for the development server. A failed check stops the build. */

import { readFile } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { relative, sep } from 'node:path';
import type { Plugin } from 'vite';
import { PUZZLE_FILE } from './puzzle-modules.ts';
import { BACKGROUND_DELAY_MS, getSharedOutputPath, hasSharedOutputs, runScript } from './run-script.ts';

/** `pictures` checks only what the build has to compute anyway. */
type Scope = 'all' | 'pictures';

interface ItemResult {
  verdict: string;
  detail: string;
  lesson: string;
  kind: string;
  id: string;
  picture?: unknown;
}

/**
 * Checks a lesson's results.
 * @param courseResults The results of all lessons.
 * @throws If any of the lesson's checks failed, or it has no results.
 */
export function assertPassed(courseResults: readonly ItemResult[], slug: string): void {
  const results = courseResults.filter(({ lesson }) => lesson === slug);
  if (results.length === 0) throw new Error(`Verification gave no verdicts for ${slug}.`);
  const failures = formatFailures(results);
  if (failures) throw new Error(failures);
}

/** Returns a line for each check that didn't pass. */
const formatFailures = (results: readonly ItemResult[]): string =>
  results
    .filter(({ verdict }) => verdict !== 'passed')
    .map(({ lesson, kind, id, verdict, detail }) => `lessons/${lesson}, ${kind} ${id}: ${verdict}. ${detail}`)
    .join('\n');

let cachedResults: Promise<ItemResult[]> | undefined;

/**
 * Throws unless a lesson passes verification. Reads the results from the file that the test runner has just
 * written, if there is one. Otherwise it verifies all lessons once.
 */
export async function assertVerified(root: string, slug: string): Promise<void> {
  assertPassed(await loadResults(root), slug);
}

/** Returns a lesson's computed pictures by id, from the same verification as `assertVerified`. */
export async function loadVerifiedPictures(root: string, slug: string): Promise<Record<string, unknown>> {
  return collectPictures(await loadResults(root), slug);
}

/** Computes a lesson's pictures without verifying the rest of it. Leaves out those that cannot be computed. */
export async function computePictures(root: string, slug: string): Promise<Record<string, unknown>> {
  if (hasSharedOutputs(root)) return loadVerifiedPictures(root, slug);
  return collectPictures(await verifyLesson(root, 'pictures', slug), slug);
}

const collectPictures = (results: readonly ItemResult[], slug: string) =>
  Object.fromEntries(
    results.flatMap(({ lesson, id, picture }) => (lesson === slug && picture ? [[id, picture]] : [])),
  );

function loadResults(root: string, scope: Scope = 'all'): Promise<ItemResult[]> {
  cachedResults ??= hasSharedOutputs(root)
    ? readFile(getSharedOutputPath(root, 'verify'), 'utf8').then(JSON.parse)
    : verifyCourse(root, scope);
  return cachedResults;
}

/** Starts a build's verification, so that it runs while the sources are compiled. */
export function startVerification(root: string, scope: Scope): void {
  // `assertVerified` reports a failure.
  loadResults(root, scope).catch(() => {});
}

const SCRIPT = 'src/tooling/scripts/print-verification.ts';

async function verifyCourse(root: string, scope: Scope): Promise<ItemResult[]> {
  const cores = availableParallelism();
  // Pictures leave half of the cores to the bundler. Each process loads all lessons, so more than four don't pay.
  const length = scope === 'all' ? Math.min(cores, 16) : Math.min(Math.ceil(cores / 2), 4);
  const shards = Array.from({ length }, (_, i) =>
    runScript(root, [SCRIPT, scope, String(i), String(length)]),
  );
  return (await Promise.all(shards)).flatMap((json) => JSON.parse(json));
}

const verifyLesson = async (
  root: string,
  scope: Scope,
  slug: string,
  signal?: AbortSignal,
): Promise<ItemResult[]> => JSON.parse(await runScript(root, [SCRIPT, scope, '0', '1', slug], signal));

const SLUG = /^[a-z0-9][a-z0-9-]*$/;
/** The development server answers `<path>/<slug>` with the lesson's computed pictures. */
export const DEV_PICTURES_PATH = '/@pictures';

/**
 * In the development server, verifies a lesson when it is saved or `web/pages/lesson/LiveVerification.tsx` asks, and
 * prints its failures. Also computes its pictures on request.
 */
export function liveVerification(): Plugin {
  let notifySaved = (_file: string) => {};
  return {
    name: 'faultline:live-verification',
    apply: 'serve',
    watchChange: (file) => (/(?:\.ts|\.mdx|solutions\.json)$/.test(file) ? notifySaved(file) : undefined),
    configureServer({ ws, config, middlewares }) {
      const pictures = new Map<string, Promise<Record<string, unknown>>>();
      const running = new Map<string, AbortController>();
      let saveTimer: NodeJS.Timeout | undefined;
      let savedSlug: string | undefined;
      notifySaved = (file) => {
        const [folder, slug = '', name = ''] = relative(config.root, file).split(sep);
        // A page waits for its pictures, which depend on neither the article nor the puzzles.
        if (folder !== 'lessons' || !(name === 'lesson.mdx' || PUZZLE_FILE.test(name))) pictures.clear();
        // A checkout changes many lessons at once, and must not start a process for each.
        if (folder === 'lessons') savedSlug = slug;
        for (const controller of running.values()) controller.abort();
        clearTimeout(saveTimer);
        saveTimer = setTimeout(() => {
          ws.send('faultline:saved');
          void verify(savedSlug);
          savedSlug = undefined;
        }, BACKGROUND_DELAY_MS).unref();
      };
      middlewares.use(DEV_PICTURES_PATH, async ({ url = '' }, response, next) => {
        const slug = url.slice(1);
        if (!SLUG.test(slug)) return next();
        // The page shows the error when it verifies the lesson.
        if (!pictures.has(slug))
          pictures.set(
            slug,
            computePictures(config.root, slug).catch(() => ({})),
          );
        response
          .setHeader('Content-Type', 'application/json')
          .end(JSON.stringify((await pictures.get(slug)) ?? {}));
      });
      async function verify(lesson: unknown): Promise<void> {
        if (typeof lesson !== 'string' || !SLUG.test(lesson)) return;
        // Its results go to every page. A save aborts it, because it would waste CPU and might finish last.
        if (running.get(lesson)?.signal.aborted === false) return;
        const controller = new AbortController();
        running.set(lesson, controller);
        const results = await verifyLesson(config.root, 'all', lesson, controller.signal).catch(
          (error: Error) => [
            { lesson, kind: 'schema', id: 'lesson', verdict: 'failed', detail: error.message },
          ],
        );
        if (controller.signal.aborted) return;
        running.delete(lesson);
        ws.send('faultline:verified', results);
        const failures = formatFailures(results);
        if (failures) config.logger.error(failures, { timestamp: true });
      }
      ws.on('faultline:verify', verify);
    },
  };
}
