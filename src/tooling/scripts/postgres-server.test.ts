import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { findPostgres } from './postgres-server';

it('prefers the PATH, then the newest server of Debian, and ignores client packages', () => {
  const root = mkdtempSync(join(tmpdir(), 'faultline-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const install = (version: string, programs = ['initdb', 'pg_ctl', 'postgres']) => {
    const folder = join(root, version, 'bin');
    mkdirSync(folder, { recursive: true });
    for (const name of programs) writeFileSync(join(folder, name), '');
    return folder;
  };
  const clientOnly = install('17', ['psql']);
  expect(findPostgres(clientOnly, root)).toBeNull();
  const [older, newer] = [install('9.6'), install('15')];
  expect(findPostgres(clientOnly, root)).toBe(newer);
  expect(findPostgres(older, root)).toBe(older);
  const windows = install('9.5', ['initdb.exe', 'pg_ctl.exe', 'postgres.exe']);
  expect(findPostgres(windows, root)).toBe(windows);
});
