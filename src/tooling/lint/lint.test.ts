import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { lint, readProjectFiles, rules } from './lint';

const projectFiles = readProjectFiles();

describe('readProjectFiles', () => {
  it('reads sources and dot folders, but not dependencies', () => {
    const paths = projectFiles.map((file) => file.path);
    expect(paths).toContain('src/tooling/lint/lint.test.ts');
    expect(paths).toContain('.ci/run');
    expect(paths.filter((path) => path.includes('node_modules'))).toEqual([]);
    expect(projectFiles.find((file) => file.path === 'package.json')?.text).toContain('"faultline"');
  });

  it('leaves out the files of the user and of the operating system', () => {
    const root = `${mkdtempSync(join(tmpdir(), 'faultline-'))}/`;
    onTestFinished(() => rmSync(root, { recursive: true }));
    const foreign = ['outbox/README.md', 'history.edn', 'desktop.ini', 'src/desktop.ini', 'src/a/.DS_Store'];
    for (const path of ['src/a/b.ts', ...foreign]) {
      mkdirSync(dirname(root + path), { recursive: true });
      writeFileSync(root + path, '');
    }
    expect(readProjectFiles(root).map(({ path }) => path)).toEqual(['src/a/b.ts']);
  });
});

describe.each(rules.map((rule) => [rule.name, rule] as const))('%s', (_name, rule) => {
  it.each(rule.invalid)('rejects $title', ({ files }) => {
    expect(lint(rule, files)).not.toEqual([]);
  });

  it.each(rule.valid)('accepts $title', ({ files }) => {
    expect(lint(rule, files)).toEqual([]);
  });

  it('finds no violation in the project', () => {
    expect(lint(rule, projectFiles)).toEqual([]);
  });
});
