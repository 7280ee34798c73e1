import type { Plugin } from 'vite';

/**
 * Names the files of the playgrounds' worker so that the service worker doesn't cache them. They repeat every system,
 * and a page that is offline computes its curves itself.
 */
export function nameCurveChunks(): Plugin {
  let isCurveWorker = false;
  return {
    name: 'faultline:name-curve-chunks',
    options({ input }) {
      isCurveWorker = String(input).endsWith('curve.worker.ts');
    },
    outputOptions(options) {
      const name = 'assets/online.[name]-[hash].js';
      return isCurveWorker ? { ...options, entryFileNames: name, chunkFileNames: name } : null;
    },
  };
}
