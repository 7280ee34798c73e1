/** Generates `virtual:search-passages`, the text for the search. */

import type { Plugin } from 'vite';
import { runCourseScript } from './run-script.ts';

const DEV_PATH = '/__search-passages';

const printPassages = (root: string) => runCourseScript(root, 'passages');

export function searchPassages(): Plugin {
  let root = '.';
  let isDevServer = false;
  let output: Promise<string> | undefined;
  return {
    name: 'faultline:search-passages',
    sharedDuringBuild: true,
    configResolved(config) {
      root = config.root;
      isDevServer = config.command === 'serve' && config.mode !== 'test';
    },
    configureServer({ middlewares }) {
      middlewares.use(DEV_PATH, (_request, response, next) => {
        printPassages(root).then(
          (json) => response.setHeader('Content-Type', 'application/json').end(json),
          next,
        );
      });
    },
    resolveId: { filter: { id: /^virtual:search-passages$/ }, handler: (source) => `\0${source}` },
    load: {
      filter: { id: /virtual:search-passages$/ },
      async handler() {
        // The development server bundles every import at its start, so there the page fetches the data.
        if (isDevServer)
          return `export const loadSections = async () => (await fetch('${DEV_PATH}')).json();`;
        output ??= printPassages(root);
        return `export const loadSections = async () => JSON.parse(${JSON.stringify(await output)});`;
      },
    },
  };
}
