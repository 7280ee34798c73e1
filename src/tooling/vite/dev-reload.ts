/**
 * Works around two gaps in Vite's bundled development mode: it misses files saved during its first bundle,
 * and it doesn't reload a page that was opened while the bundle was broken.
 */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin, ViteDevServer } from 'vite';

/** Vite starts watching files and serving the bundle shortly after the last plugin hook. */
const POST_BUNDLE_DELAY_MS = 500;

/** Returns a fingerprint of all source files and their modification times. */
const fingerprintSources = (root: string): string =>
  ['lessons', 'src']
    .flatMap((directory) =>
      readdirSync(join(root, directory), { recursive: true, encoding: 'utf8' }).map((path) =>
        join(root, directory, path),
      ),
    )
    .map((file) => `${file} ${statSync(file, { throwIfNoEntry: false })?.mtimeMs}`)
    .join();

export function devReload(): Plugin {
  let server: ViteDevServer;
  let initialFingerprint: string | null = null;
  let wasBroken = false;
  function handleBundle(): void {
    if (initialFingerprint !== null && initialFingerprint !== fingerprintSources(server.config.root))
      void server.restart();
    else if (wasBroken) server.ws.send({ type: 'full-reload' });
    initialFingerprint = null;
    wasBroken = false;
  }
  return {
    name: 'faultline:dev-reload',
    apply: (_, { command, mode }) => command === 'serve' && mode === 'development',
    configureServer(devServer) {
      server = devServer;
      initialFingerprint = fingerprintSources(server.config.root);
    },
    buildEnd(error) {
      if (error) wasBroken = true;
    },
    generateBundle() {
      setTimeout(handleBundle, POST_BUNDLE_DELAY_MS);
    },
  };
}
