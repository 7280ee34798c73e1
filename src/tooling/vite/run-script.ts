/** Runs the project's scripts for the plugins, because Vite's configuration can't import the project's modules. */

import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';

/** After a save, background work waits this long, so that the page is updated first. */
export const BACKGROUND_DELAY_MS = 1_500;

/**
 * Runs a TypeScript file in a child process, and resolves to what it printed, whatever its exit code.
 * @param args The file's path from `root`, and its arguments.
 * @throws If it printed nothing, with its stderr as the message, or if it was aborted.
 */
export function runScript(root: string, args: readonly string[], signal?: AbortSignal): Promise<string> {
  return new Promise((fulfil, reject) => {
    execFile(
      process.execPath,
      ['--import', '@oxc-node/core/register', ...args],
      { cwd: root, maxBuffer: 2 ** 26, signal },
      (error, stdout, stderr) =>
        stdout === '' || signal?.aborted ? reject(new Error(stderr || error?.message)) : fulfil(stdout),
    );
  });
}

/** The scripts that load the whole course, which takes seconds, and take no arguments. */
export const COURSE_SCRIPTS = {
  'lab-index': 'src/tooling/scripts/print-lab-index.ts',
  passages: 'src/tooling/scripts/print-passages.ts',
} as const;

/** Returns where `npm test` keeps an output for its builds and its Vitest runs, so that it computes each once. */
export const getSharedOutputPath = (root: string, name: keyof typeof COURSE_SCRIPTS | 'verify'): string =>
  join(root, '.cache/test', `${name}.json`);

/** Returns whether `npm test` has just written those outputs for this project, and not for the original of a copy. */
export const hasSharedOutputs = (root: string): boolean =>
  process.env.FAULTLINE_VERIFIED_ROOT === resolve(root);

/** @throws As `runScript`. */
export const runCourseScript = (root: string, name: keyof typeof COURSE_SCRIPTS, signal?: AbortSignal) =>
  hasSharedOutputs(root)
    ? readFile(getSharedOutputPath(root, name), 'utf8')
    : runScript(root, [COURSE_SCRIPTS[name]], signal);
