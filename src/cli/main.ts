/** Entry point of `npm run lab`. */

import type { CommandEntry } from './command';
import { importFromTools } from './import-from-tools';
import { runProcess } from './run-process';

const tools = await importFromTools<{ commands: readonly CommandEntry[] }>('cli/commands.ts');
await runProcess(tools.flatMap(({ commands }) => commands));
