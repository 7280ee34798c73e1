import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, describe, expect, it } from 'vitest';
import { collectNotices } from './licences';

const root = fileURLToPath(new URL('../../../', import.meta.url));
let folder = '';

afterEach(() => rm(folder, { recursive: true, force: true }));

describe('collectNotices', () => {
  it('includes bundled scripts, fonts and Workbox, but not build tools', async () => {
    const text = await collectNotices(root);
    for (const name of ['react', 'd3-array', '@fontsource-variable/source-serif-4', 'workbox-precaching'])
      expect(text).toMatch(new RegExp(`^${name} \\d+\\.\\d+\\.\\d+ \\([A-Z]+[^)]*\\)$`, 'm'));
    expect(text).toContain('SIL OPEN FONT LICENSE');
    expect(text).not.toMatch(/^(vite|typescript|vitest) \d/m);
  });

  it('rejects a package without a licence file', async () => {
    folder = await mkdtemp(join(tmpdir(), 'licences-'));
    await mkdir(join(folder, 'node_modules/bare'), { recursive: true });
    const packages = { '': {}, 'node_modules/bare': { version: '1.0.0', license: 'MIT' } };
    await writeFile(join(folder, 'package-lock.json'), JSON.stringify({ packages }));
    await expect(collectNotices(folder)).rejects.toThrow(/bare has no licence file/);
  });
});
