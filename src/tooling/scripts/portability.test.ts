import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { serve } from './serve.mjs';

const root = mkdtempSync(join(tmpdir(), 'path with spaces '));
afterAll(() => rmSync(root, { recursive: true, force: true }));

it('checks out LF line endings even with core.autocrlf', () => {
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'core.autocrlf=true', ...args], { cwd: root, stdio: 'pipe' });
  const file = join(root, 'module.ts');
  copyFileSync('.gitattributes', join(root, '.gitattributes'));
  writeFileSync(file, 'export {};\n');
  git('init');
  git('add', '.');
  rmSync(file);
  git('checkout', '--', '.');
  expect(readFileSync(file, 'utf8')).toBe('export {};\n');
});

it('serves on a free port while another server is running', async () => {
  writeFileSync(join(root, 'index.html'), 'hello');
  for (const server of await Promise.all([serve({ root }), serve({ root })])) {
    expect(await (await fetch(server.url)).text()).toBe('hello');
    await server.close();
  }
});
