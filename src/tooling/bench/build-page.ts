import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { build } from 'vite';

/** Builds an HTML file of this folder into a temporary directory, and returns that directory. */
export async function buildPage(htmlFile: string): Promise<string> {
  const outDir = await mkdtemp(join(tmpdir(), 'faultline-bench-'));
  const root = fileURLToPath(new URL('.', import.meta.url));
  await build({
    configFile: false,
    root,
    base: './',
    logLevel: 'error',
    resolve: {
      alias: [{ find: /^#\//, replacement: fileURLToPath(new URL('../../', import.meta.url)) }],
    },
    plugins: [react()],
    worker: { format: 'es' },
    build: { outDir, rolldownOptions: { input: join(root, htmlFile) } },
  });
  return outDir;
}
