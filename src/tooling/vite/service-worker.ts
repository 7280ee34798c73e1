/**
 * Writes `sw.js`, which keeps the engine and the tools in the browser, and the lessons that were opened or downloaded.
 * A new version is fetched in the background and waits (no skipWaiting) until the reader takes it.
 */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Plugin } from 'vite';
import { readLessons } from './front-matter';

export function serviceWorker(): Plugin {
  return {
    name: 'faultline:service-worker',
    apply: 'build',
    sharedDuringBuild: true,
    buildApp: {
      order: 'post',
      async handler(builder) {
        const { root } = builder.config;
        const { count, size, warnings } = await write(join(root, 'dist'));
        for (const warning of warnings) throw new Error(`The service worker would be incomplete: ${warning}`);
        const worker = join(root, 'dist/sw.js');
        const parts = ['earlier.js', 'lessons.js'].map((name) =>
          readFileSync(join(root, 'src/app/offline', name), 'utf8'),
        );
        const start = `keepLessons(self, ${JSON.stringify(courseIn(root))});`;
        writeFileSync(worker, [...parts, start, readFileSync(worker, 'utf8')].join('\n'));
        builder.config.logger.info(`${count} files kept offline, ${Math.round(size / 1024)} kB.`);
      },
    },
  };
}

function courseIn(root: string) {
  const assets = readdirSync(join(root, 'dist/assets'));
  return readLessons(root).map(({ slug }) => {
    const file = `assets/${assets.find((name) => name.startsWith(`lesson.${slug}.`))}`;
    return { slug, file, bytes: gzipSync(readFileSync(join(root, 'dist', file))).length };
  });
}

async function write(dist: string) {
  // Slow to load, and the dev server and tests don't need it.
  const { generateSW } = await import('workbox-build');
  return generateSW({
    globDirectory: dist,
    globPatterns: ['**/*.{html,js,css,woff2,svg,png,webmanifest,json,wasm,txt}'],
    // Only other apps fetch the preview, and the worker is not its own to keep. There are many lessons and framed
    // figures: their scripts are kept, and `shell.html` draws any of them from these, so their pages need not be. Of their
    // still pictures those are kept that invite to a lesson. `offline/lessons.js` keeps the lessons' own scripts.
    globIgnores: [
      'preview.png',
      'sw.js',
      'learn/*/index.html',
      'learn/*/step-*.svg',
      'embed/**',
      'assets/lesson.*',
    ],
    swDest: join(dist, 'sw.js'),
    inlineWorkboxRuntime: true,
    sourcemap: false,
    maximumFileSizeToCacheInBytes: 4 << 20,
    // A name with a hash never changes its content.
    dontCacheBustURLsMatching: /^assets\//,
    // The first visit too can go on offline, without a reload.
    clientsClaim: true,
    skipWaiting: false,
    cleanupOutdatedCaches: true,
    // `?…` is read by the page, not by the server.
    ignoreURLParametersMatching: [/./],
    // An address that is not kept: ask the network (the page may be newer than this version). Without an answer, draw it
    // here, or say that it is missing.
    runtimeCaching: [
      // Not a file of this version, but perhaps of the one before it: see `offline/earlier.js`.
      {
        urlPattern: ({ url, sameOrigin }) => sameOrigin && /\/assets\/[^/]+$/.test(url.pathname),
        handler: 'CacheFirst',
        options: { cacheName: 'earlier' },
      },
      {
        urlPattern: ({ request, url }) =>
          request.mode === 'navigate' && /\/(learn|embed)\/[^/]+\/$/.test(url.pathname),
        handler: 'NetworkOnly',
        options: { precacheFallback: { fallbackURL: 'shell.html' } },
      },
      {
        urlPattern: ({ request }) => request.mode === 'navigate',
        handler: 'NetworkOnly',
        options: { precacheFallback: { fallbackURL: '404.html' } },
      },
    ],
  });
}
