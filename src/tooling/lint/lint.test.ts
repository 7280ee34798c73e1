import { describe, expect, it } from 'vitest';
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
