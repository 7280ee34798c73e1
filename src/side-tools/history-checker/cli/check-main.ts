/** The entry point that `launch-check.mjs` bundles. */

import { runProcess } from '#/cli/run-process';
import { commands } from './commands';

await runProcess(commands);
