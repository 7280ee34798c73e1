import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

it('asks git for LF line endings on every platform', () => {
  expect(readFileSync('.gitattributes', 'utf8')).toMatch(/^\* text=auto eol=lf$/m);
});

/** Runs the version check in a Node that claims to be `version`. */
function checkNode(version: string) {
  const script = `Object.defineProperty(process.versions, 'node', { value: '${version}' });
    require('./src/tooling/scripts/check-node.cjs');`;
  return spawnSync(process.execPath, ['--eval', script], { encoding: 'utf8' });
}

it.each(['20.19.0', '20.20.2', '22.12.0', '24.0.0', '26.0.0'])('accepts Node %s', (version) => {
  expect(checkNode(version)).toMatchObject({ status: 0, stderr: '' });
});

it.each(['18.20.4', '20.18.3', '21.7.3', '22.11.0'])('rejects Node %s, and names the versions', (version) => {
  const { status, stderr } = checkNode(version);
  expect(status).toBe(1);
  expect(stderr).toContain(`Node 20.19 or a later 20.x, or Node 22.12 or newer. This is Node ${version}.`);
});
