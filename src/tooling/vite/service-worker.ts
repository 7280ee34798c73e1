/**
 * Generates `sw.js`, which precaches the app and caches lessons on demand. An update waits for the user's
 * consent.
 */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Plugin } from 'vite';
import { readLessons } from './read-lessons.ts';

export function serviceWorker(): Plugin {
  return {
    name: 'faultline:service-worker',
    apply: 'build',
    sharedDuringBuild: true,
    buildApp: {
      order: 'post',
      async handler(builder) {
        const { root } = builder.config;
        const { count, size, warnings } = await generateWorker(join(root, 'dist'));
        for (const warning of warnings) throw new Error(`The service worker would be incomplete: ${warning}`);
        const workerPath = join(root, 'dist/sw.js');
        const prependedScripts = ['previous-version-cache.js', 'lesson-cache.js'].map((name) =>
          readFileSync(join(root, 'src/web/app/offline', name), 'utf8'),
        );
        const installCall = `installLessonCache(self, ${JSON.stringify(listLessonScripts(root))});`;
        writeFileSync(
          workerPath,
          [...prependedScripts, installCall, readFileSync(workerPath, 'utf8')].join('\n'),
        );
        console.log(`${count} files precached, ${Math.round(size / 1024)} kB.`);
      },
    },
  };
}

function listLessonScripts(root: string) {
  const assets = readdirSync(join(root, 'dist/assets'));
  const describe = (slug: string, name: string) => {
    const file = `assets/${name}`;
    return { slug, file, bytes: gzipSync(readFileSync(join(root, 'dist', file))).length };
  };
  return readLessons(root).flatMap(({ slug }) =>
    assets.filter((name) => name.startsWith(`lesson.${slug}.`)).map((name) => describe(slug, name)),
  );
}

async function generateWorker(dist: string) {
  // Slow to load, and the dev server and tests don't need it.
  const { generateSW } = await import('workbox-build');
  return generateSW({
    globDirectory: dist,
    globPatterns: ['**/*.{html,js,css,woff2,svg,png,webmanifest,json,txt}'],
    // Not precached: the preview images, which only other apps fetch; lesson, puzzle, embed and retired pages,
    // which `shell.html` can render; and the scripts that `offline/lesson-cache.js` handles.
    globIgnores: [
      '**/preview.png',
      // Only needed to install the app, which then keeps its own copy.
      'icon-512.png',
      'sw.js',
      'learn/*/index.html',
      'play/*/index.html',
      'dare/*/index.html',
      'embed/**',
      'exercises/*/index.html',
      // Long pages, whose text is in the scripts too. The shells render them.
      '{glossary,theory,puzzles,teach,course/summary}/index.html',
      'assets/lesson.*',
    ],
    swDest: join(dist, 'sw.js'),
    inlineWorkboxRuntime: true,
    sourcemap: false,
    maximumFileSizeToCacheInBytes: 4 << 20,
    // Hashed files are immutable.
    dontCacheBustURLsMatching: /^assets\//,
    // Makes the first visit work offline without a reload.
    clientsClaim: true,
    skipWaiting: false,
    cleanupOutdatedCaches: true,
    // Only the client reads the query.
    ignoreURLParametersMatching: [/./],
    // For anything not precached, try the network, since the page may be newer than this version. Fall back
    // to the shell or the 404 page.
    runtimeCaching: [
      // Chunks of the previous version; see `offline/previous-version-cache.js`.
      {
        urlPattern: ({ url, sameOrigin }) => sameOrigin && /\/assets\/[^/]+$/.test(url.pathname),
        handler: 'CacheFirst',
        options: { cacheName: 'earlier' },
      },
      {
        urlPattern: ({ request, url }) =>
          request.mode === 'navigate' && /\/(glossary|theory|puzzles|teach)\/$/.test(url.pathname),
        handler: 'NetworkOnly',
        options: { precacheFallback: { fallbackURL: 'top-shell.html' } },
      },
      {
        urlPattern: ({ request, url }) =>
          request.mode === 'navigate' &&
          /\/((learn|play|dare|exercises|embed)\/[^/]+|course\/summary)\/$/.test(url.pathname),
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
