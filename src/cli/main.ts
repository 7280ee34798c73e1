/** Entry point of `npm run lab`. */

import process from 'node:process';
import type { CommandEntry } from './command';
import { importFromTools } from './import-from-tools';
import { runCli } from './run-cli';

const tools = await importFromTools<{ commands: readonly CommandEntry[] }>('cli/commands.ts');
const { stdout, stderr, exitCode } = await runCli(
  process.argv.slice(2),
  {
    useVerificationCache: true,
    stream: (text) => process.stdout.write(text),
  },
  tools.flatMap(({ commands }) => commands),
);
process.stdout.write(stdout);
process.stderr.write(stderr);
process.exitCode = exitCode;
