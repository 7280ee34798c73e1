/** Runs the project's scripts for the plugins, because Vite's configuration can't import the project's modules. */

import { execFile } from 'node:child_process';

/** After a save, background work waits this long, so that the page is updated first. */
export const BACKGROUND_DELAY_MS = 1_500;

/**
 * Runs a TypeScript file in a child process, and resolves to what it printed, whatever its exit code.
 * @param args The file's path from `root`, and its arguments.
 * @throws If it printed nothing, with its stderr as the message, or if it was aborted.
 */
export function runScript(root: string, args: readonly string[], signal?: AbortSignal): Promise<string> {
  return new Promise((resolve, reject) => {
    execFile(
      process.execPath,
      ['--import', '@oxc-node/core/register', ...args],
      { cwd: root, maxBuffer: 2 ** 26, signal },
      (error, stdout, stderr) =>
        stdout === '' || signal?.aborted ? reject(new Error(stderr || error?.message)) : resolve(stdout),
    );
  });
}
