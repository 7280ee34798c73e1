import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

it('reports a failed download in one line', () => {
  const emptyFolder = mkdtempSync(join(tmpdir(), 'faultline-browsers-'));
  onTestFinished(() => rmSync(emptyFolder, { recursive: true }));
  const script = `import('${new URL('browsers.mjs', import.meta.url)}')
    .then(({ ensureBrowser }) => ensureBrowser('webkit'))
    .catch(({ message }) => console.log(message))`;
  // With this PATH, there is neither a system browser nor apt.
  const env = {
    PATH: emptyFolder,
    PLAYWRIGHT_BROWSERS_PATH: emptyFolder,
    PLAYWRIGHT_DOWNLOAD_HOST: 'http://127.0.0.1:1',
  };
  const { stdout, stderr } = spawnSync(process.execPath, ['-e', script], { env, encoding: 'utf8' });
  expect((stdout + stderr).trim().split('\n')).toEqual([expect.stringContaining('gave no working webkit')]);
});
