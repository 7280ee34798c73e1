/**
 * Two gaps in Vite's bundled development mode. It doesn't see what is saved while it makes its first bundle, such as a new
 * lesson. And a page that was loaded while the bundle was broken isn't told when it is fixed.
 */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin, ViteDevServer } from 'vite';

/** Vite starts to watch files, and to serve a bundle, shortly after the last hook that a plugin has. */
const AFTER_BUNDLE_MS = 500;

/** Each file of the lab, with the time when it was saved. */
const filesIn = (root: string): string =>
  ['lessons', 'src']
    .flatMap((top) =>
      readdirSync(join(root, top), { recursive: true, encoding: 'utf8' }).map((path) =>
        join(root, top, path),
      ),
    )
    .map((file) => `${file} ${statSync(file, { throwIfNoEntry: false })?.mtimeMs}`)
    .join();

export function catchUp(): Plugin {
  let server: ViteDevServer;
  let atStart: string | null = null;
  let wasBroken = false;
  function bundled(): void {
    if (atStart !== null && atStart !== filesIn(server.config.root)) void server.restart();
    else if (wasBroken) server.ws.send({ type: 'full-reload' });
    atStart = null;
    wasBroken = false;
  }
  return {
    name: 'faultline:catch-up',
    apply: (_, { command, mode }) => command === 'serve' && mode === 'development',
    configureServer(started) {
      server = started;
      atStart = filesIn(server.config.root);
    },
    buildEnd(error) {
      if (error) wasBroken = true;
    },
    generateBundle() {
      setTimeout(bundled, AFTER_BUNDLE_MS);
    },
  };
}
