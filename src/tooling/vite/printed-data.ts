/**
 * Generates the modules that load what a script prints as JSON, because Vite's configuration can't import the course.
 * `virtual:search-passages` has the text for the search, and `virtual:tool-data/<id>` the output of that side tool's
 * `build/print-data.ts`.
 */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Plugin } from 'vite';

const MODULE_ID = /virtual:(?:search-passages|tool-data\/([a-z-]+))$/;
const DEV_PATH = '/__data';

function findSource(id: string): { readonly script: string; readonly exportName: string } {
  const tool = MODULE_ID.exec(id)?.[1];
  return tool
    ? { script: `src/side-tools/${tool}/build/print-data.ts`, exportName: 'loadData' }
    : { script: 'src/tooling/scripts/print-passages.ts', exportName: 'loadSections' };
}

async function runScript(root: string, script: string): Promise<string> {
  const args = ['--import', 'tsx', script];
  return (await promisify(execFile)(process.execPath, args, { cwd: root, maxBuffer: 64 << 20 })).stdout;
}

export function printedData(): Plugin {
  let root = '.';
  let isDevServer = false;
  const outputs = new Map<string, Promise<string>>();
  return {
    name: 'faultline:printed-data',
    sharedDuringBuild: true,
    configResolved(config) {
      root = config.root;
      isDevServer = config.command === 'serve' && config.mode !== 'test';
    },
    configureServer({ middlewares }) {
      middlewares.use(DEV_PATH, ({ url = '' }, response, next) => {
        if (!MODULE_ID.test(url)) return next();
        runScript(root, findSource(url).script).then(
          (json) => response.setHeader('Content-Type', 'application/json').end(json),
          next,
        );
      });
    },
    resolveId: { filter: { id: new RegExp(`^${MODULE_ID.source}`) }, handler: (source) => `\0${source}` },
    load: {
      filter: { id: MODULE_ID },
      async handler(id) {
        const { script, exportName } = findSource(id);
        // The development server bundles every import at its start, so there the page fetches the data.
        if (isDevServer)
          return `export const ${exportName} = async () => (await fetch('${DEV_PATH}/${id.slice(1)}')).json();`;
        if (!outputs.has(script)) outputs.set(script, runScript(root, script));
        return `export const ${exportName} = async () => JSON.parse(${JSON.stringify(await outputs.get(script))});`;
      },
    },
  };
}
