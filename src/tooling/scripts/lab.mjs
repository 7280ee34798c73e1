// @ts-check
/** Launches the CLI for `npm run lab`. */

import './check-node.cjs';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const root = fileURLToPath(new URL('../../../', import.meta.url));

// Only on a fresh clone, because hashing the lock file would slow down every call.
if (!existsSync(join(root, 'node_modules'))) (await import('./install.mjs')).install();

const { register } = await import('tsx/esm/api');
register({ tsconfig: join(root, 'tsconfig.json') });
await import(pathToFileURL(join(root, 'src/cli/main.ts')).href);
