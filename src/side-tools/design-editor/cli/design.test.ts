import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runCli } from '#/cli/run-cli';
import { readCase } from '#/engine/designs/designs.fixture';
import { commands } from './commands';
import { designOutput } from './design-output';

const guide = readFileSync(new URL('../../../engine/designs/README.md', import.meta.url), 'utf8');
const example = /```json([^`]+)```/.exec(guide)?.[1] as string;
const run = (text: string, ...options: string[]) =>
  runCli(['design', 'pay.json', ...options], { readFile: () => text }, commands);

it('prints the verdict, story and failure table of the guide’s example', async () => {
  const { stdout, exitCode } = await run(example);
  expect(exitCode).toBe(1);
  expect(stdout).toMatch(/^1 promise breaks\./);
  expect(stdout).toContain('Ann reloads, and retries with a new key.');
  expect(stdout).toMatch(/bank +No problem alone +Problem 1 +Problem 1/);
});

it('passes the guide’s fix, and the bug only without failures', async () => {
  const fixed = await run(example.replace('"key": "request"', '"key": "user"'));
  expect(fixed).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('1 user and up to 2 failures'),
  });
  expect(await run(example, '--faults', '0')).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('no failures'),
  });
});

it('prints JSON that fits its schema', async () => {
  const json = designOutput.parse(JSON.parse((await run(example, '--json')).stdout));
  expect(json).toMatchObject({ verdict: 'breaks', problems: [{ failures: 1 }] });
});

it.each([
  ['ack-first', 4, /^1 problem found\.[\s\S]*“consume”, card 2 \(save handled\): .*crash/],
  ['conflict', 0, /^1 minor problem found/],
  ['no-promises', 0, /^No problem found so far/],
])('judges %s, which has no promise, by its problems', async (name, code, text) => {
  const { stdout, exitCode } = await run(JSON.stringify(readCase(`reported/${name}`)));
  expect(exitCode).toBe(code);
  expect(stdout).toMatch(text);
  expect(stdout).not.toContain('holds');
});

it('exits with 4 if the promises hold, but there are other problems', async () => {
  expect(await run(JSON.stringify(readCase('reported/wallet')), '--faults', '1')).toMatchObject({
    exitCode: 4,
    stdout: expect.stringMatching(/^The promise holds, but 2 other problems were found\./),
  });
});

it('prints each other cause with its steps', async () => {
  const { stdout } = await run(JSON.stringify(readCase('reported/search-index')), '--faults', '1');
  expect(stdout).toMatch(/Cause \d: If api crashes before publishing.*\n +1\. /);
});

it('exits with 2 and names the card of a damaged design', async () => {
  const { stderr, exitCode } = await run(example.replace('"reply"', '"replay"'));
  expect(exitCode).toBe(2);
  expect(stderr).toContain('pay.json: Flow “pay”, card 2: There is no card “replay”. Did you mean reply?');
});

it('exits with 5, and not as for a broken promise, if the command itself fails', async () => {
  const readFile = () => {
    throw new RangeError('Out of memory');
  };
  expect(await runCli(['design', 'pay.json'], { readFile }, commands)).toMatchObject({
    exitCode: 5,
    stderr: 'The run failed: Out of memory\n',
  });
});

it('isolates a right-to-left name, and prints none of its own controls', async () => {
  const { stdout } = await run(example.replace('Ann', '\u202eדנה'));
  expect(stdout).toContain('\u2068דנה\u2069 reloads, and retries with a new key.');
  expect(stdout).not.toMatch(/\u202e|\\u/);
});
