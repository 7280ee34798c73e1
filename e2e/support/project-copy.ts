// A copy of the project with one lesson, which a test can edit. It has no git folder, and a space in its path.
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test as base } from './fixtures';

const projectRoot = fileURLToPath(new URL('../../', import.meta.url));
const COPIED_PATHS =
  'src public lessons/neither lessons/incidents.ts lessons/tour.ts index.html package.json package-lock.json tsconfig.json vite.config.ts';

/** Writes a course of one part. */
export function writeCourse(root: string, slugs: readonly string[]): void {
  const lines = slugs.map((slug) => `  '${slug}',\n`).join('');
  writeFileSync(
    join(root, 'lessons/course.ts'),
    `export const parts = [{ title: 'All', lessons: [\n${lines}] }];`,
  );
}

/** The side tools need the other lessons. The course must work without them. */
function removeSideTools(root: string): void {
  rmSync(join(root, 'src/side-tools'), { recursive: true, force: true });
  const list = join(root, 'src/course/side-tools.ts');
  writeFileSync(list, readFileSync(list, 'utf8').replace(/(const SIDE_TOOLS[^=]*= )\[\n.*?\n\];/s, '$1[];'));
}

export const projectCopyTest = base.extend<{ copy: string }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
  copy: async ({}, use) => {
    const copy = mkdtempSync(join(tmpdir(), 'faultline with spaces '));
    for (const path of COPIED_PATHS.split(' '))
      cpSync(join(projectRoot, path), join(copy, path), { recursive: true });
    writeCourse(copy, ['neither']);
    removeSideTools(copy);
    symlinkSync(join(projectRoot, 'node_modules'), join(copy, 'node_modules'), 'junction');
    await use(copy);
    rmSync(copy, { recursive: true, maxRetries: 3 });
  },
});
