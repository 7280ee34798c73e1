// @ts-check
/** Launches the CLI for `npm run lab`. */

import './check-node.cjs';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const root = fileURLToPath(new URL('../../../', import.meta.url));

// Only on a fresh clone, because hashing the lock file would slow down every call.
if (!existsSync(join(root, 'node_modules'))) (await import('./install.mjs')).install();

// A side tool can start a command faster than the TypeScript loader does.
const toolsPath = join(root, 'src/side-tools');
const launcher = (existsSync(toolsPath) ? readdirSync(toolsPath) : [])
  .map((tool) => join(toolsPath, tool, `cli/launch-${process.argv[2]}.mjs`))
  .find(existsSync);
// @ts-expect-error The module has no exports, and so no types.
if (!launcher) await import('@oxc-node/core/register');
await import(pathToFileURL(launcher ?? join(root, 'src/cli/main.ts')).href);
