import process from 'node:process';
import type { CommandEntry } from './command';
import { runCli } from './run-cli';

/** Runs the CLI with this process's arguments and streams, and sets its exit code. */
export async function runProcess(toolCommands: readonly CommandEntry[]): Promise<void> {
  // `npm run` changes to the project's root, but paths are meant from where it was called.
  const { INIT_CWD, npm_lifecycle_event: script } = process.env;
  if (INIT_CWD && script === 'lab') process.chdir(INIT_CWD);
  const { stdout, stderr, exitCode } = await runCli(
    process.argv.slice(2),
    { useVerificationCache: true, stream: (text) => process.stdout.write(text) },
    toolCommands,
  );
  process.stdout.write(stdout);
  process.stderr.write(stderr);
  process.exitCode = exitCode;
}
