import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import mdx from '@mdx-js/rollup';
import react from '@vitejs/plugin-react';
import remarkFrontmatter from 'remark-frontmatter';
import remarkGfm from 'remark-gfm';
import { defineConfig } from 'vitest/config';
import { catchUp } from './src/tooling/vite/catch-up';
import { headingIds } from './src/tooling/vite/heading-ids';
import { lessonIndex } from './src/tooling/vite/lesson-index';
import { licences } from './src/tooling/vite/licences';
import { liveProofs } from './src/tooling/vite/live-proofs';
import { prerender } from './src/tooling/vite/prerender';
import { proseOnly } from './src/tooling/vite/prose-only';
import { serviceWorker } from './src/tooling/vite/service-worker';
import { trustStamp } from './src/tooling/vite/trust';

export default defineConfig(({ mode }) => ({
  // One build serves every base path: all links are relative, and the base is found at run time.
  base: './',
  resolve: { alias: [{ find: /^#\//, replacement: fileURLToPath(new URL('./src/', import.meta.url)) }] },
  plugins: [
    lessonIndex(),
    liveProofs(),
    catchUp(),
    trustStamp(),
    // MDX must come before React, or React sees a language it does not know.
    {
      enforce: 'pre',
      ...mdx({ remarkPlugins: [remarkFrontmatter, remarkGfm, proseOnly], rehypePlugins: [headingIds] }),
    },
    react({ include: /\.(mdx|tsx|ts)$/ }),
    licences(),
    prerender(),
    serviceWorker(),
  ],
  // Workers fetch the protocol of the run they are asked for, which only modules can.
  worker: { format: 'es' },
  server: { port: 5173 },
  // Unbundled, a lesson asks for some 700 files. `e2e/writing.spec.ts` tries this mode, which Vite calls experimental.
  ...(mode === 'development' && {
    experimental: { bundledDev: true },
    build: {
      rolldownOptions: {
        // Lazy bundling can't load a lesson, which is a virtual module.
        experimental: { devMode: { lazy: false } },
        // React's hot updates must be set up before the first component.
        output: { strictExecutionOrder: true },
      },
    },
  }),
  test: {
    environment: 'node',
    // A machine that does other things at the same time is slow, not wrong.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    // All cores, and one world of modules for all the files of a worker: tests of the house leave nothing behind.
    maxWorkers: availableParallelism(),
    isolate: false,
    projects: [
      {
        extends: true,
        test: { name: 'unit', include: ['{src,lessons}/**/*.test.{ts,tsx}'], exclude: ['**/*.long.test.*'] },
      },
      { extends: true, test: { name: 'long', include: ['{src,lessons}/**/*.long.test.{ts,tsx}'] } },
    ],
  },
}));
