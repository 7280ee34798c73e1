import type { Plugin } from 'vite';

/** Gives tests the pages that a learner gets. Vitest defines `import.meta.hot`, but with only some of its methods. */
export const omitHotUpdates = (): Plugin => ({
  name: 'faultline:omit-hot-updates',
  apply: (_config, { mode }) => mode === 'test',
  transform: {
    filter: { id: /[\\/]src[\\/]web[\\/]/, code: 'import.meta.hot' },
    handler: (code) => ({ code: code.replaceAll('import.meta.hot', 'undefined'), map: null }),
  },
});
