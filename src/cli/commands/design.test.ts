import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { outputSchemas } from '../output-schemas';
import { runCli } from '../run-cli';

const guide = readFileSync(new URL('../../engine/designs/README.md', import.meta.url), 'utf8');
const example = /```json([^`]+)```/.exec(guide)?.[1] as string;
const run = (text: string, ...options: string[]) =>
  runCli(['design', 'pay.json', ...options], { readFile: () => text });

it('prints the verdict, story and failure map of the guide’s example', async () => {
  const { stdout, exitCode } = await run(example);
  expect(exitCode).toBe(1);
  expect(stdout).toMatch(/^It breaks with 1 failure\./);
  expect(stdout).toContain('Ann retries with a new key.');
  expect(stdout).toMatch(/lost reply, late, slow: +BREAKS: “charge” happens at most once\./);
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
  const json = outputSchemas.design.parse(JSON.parse((await run(example, '--json')).stdout));
  expect(json).toMatchObject({ verdict: 'breaks', attack: { failures: 1 } });
});

it('exits with 2 and names the card of a damaged design', async () => {
  const { stderr, exitCode } = await run(example.replace('"reply"', '"replay"'));
  expect(exitCode).toBe(2);
  expect(stderr).toContain('pay.json: Flow “pay”, card 2: There is no card “replay”. Did you mean reply?');
});
