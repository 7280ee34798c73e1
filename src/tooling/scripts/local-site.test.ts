import { expect, it, vi } from 'vitest';
import { buildIfChanged, LOCAL_SITE } from './local-site.mjs';
import { createTemporaryProject, writeFiles } from './temporary-project.fixture';

const SOURCES = [
  'index.html',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'vite.config.ts',
  'lessons/a/lesson.mdx',
  'public/icon.svg',
  'src/web/a.ts',
];

async function buildProject() {
  const root = createTemporaryProject(Object.fromEntries(SOURCES.map((file) => [file, 'old'])));
  const build = vi.fn(async () => writeFiles(root, { [`${LOCAL_SITE.folder}/index.html`]: '' }));
  await buildIfChanged(root, build);
  return { root, build };
}

it.each([...SOURCES, 'lessons/b/lesson.mdx'])('builds again after %s was edited or added', async (file) => {
  const { root, build } = await buildProject();
  writeFiles(root, { [file]: 'new' });
  await buildIfChanged(root, build);
  expect(build).toHaveBeenCalledTimes(2);
});

it('keeps the build after a save without changes, and beside hidden files', async () => {
  const { root, build } = await buildProject();
  writeFiles(root, { 'src/web/a.ts': 'old', 'lessons/.DS_Store': '', 'README.md': '' });
  await buildIfChanged(root, build);
  expect(build).toHaveBeenCalledTimes(1);
});

it('builds again after an interrupted build, even if the edit was taken back', async () => {
  const { root, build } = await buildProject();
  writeFiles(root, { 'index.html': 'new' });
  await expect(buildIfChanged(root, () => Promise.reject(new Error('killed')))).rejects.toThrow('killed');
  writeFiles(root, { 'index.html': 'old' });
  await buildIfChanged(root, build);
  expect(build).toHaveBeenCalledTimes(2);
});
