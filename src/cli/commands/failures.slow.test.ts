import { describe, expect, it } from 'vitest';
import { loadRawContent } from '#/course/node/load-content';
import { outputSchemas } from '../output-schemas';
import { runCli } from '../run-cli';

const rawContent = await loadRawContent();
const runLab = (line: string) => runCli(line.split(' '), { loadContent: async () => rawContent });
const getTable = async (args: string) =>
  outputSchemas.failures.parse(JSON.parse((await runLab(`failures ${args} --json`)).stdout));

/** The scenario without its default loss. */
const HEALTHY = 'neither --replies-lost 0';

async function run(args: string) {
  const { stdout, exitCode } = await runLab(`run ${args} --json`);
  return { ...outputSchemas.run.parse(JSON.parse(stdout)), exitCode };
}

describe('lab failures', () => {
  it('has four cells for each node, at the suggested moment', async () => {
    const { atMs, cells } = await getTable('neither');
    expect(atMs).toBe(30);
    expect(cells.map(({ node, fault }) => `${node} ${fault}`)).toEqual(
      ['browser', 'payment'].flatMap((node) =>
        ['crash', 'restart', 'partition', 'delay'].map((f) => `${node} ${f}`),
      ),
    );
  });

  it('follows --at and the knobs', async () => {
    const getStatus = async (args: string) =>
      (await getTable(args)).cells.find(({ node, fault }) => node === 'payment' && fault === 'restart')
        ?.status;
    expect(await getStatus(HEALTHY)).toBe('degraded');
    expect(await getStatus(`${HEALTHY} --at 500`)).toBe('ok');
    expect(await getStatus(`${HEALTHY} --retries 1`)).toBe('ok');
  });

  it('agrees with lab run', async () => {
    for (const { node, fault, status, result } of (await getTable(HEALTHY)).cells) {
      const faults =
        fault === 'restart' ? `crash:${node}@30 --fault restart:${node}@130` : `${fault}:${node}@30`;
      expect(await run(`${HEALTHY} --fault ${faults}`)).toMatchObject({ status, result });
    }
  });
});

describe('lab run --fault', () => {
  it('exits with 1 only if the status is violated', async () => {
    expect(await run(HEALTHY)).toMatchObject({ status: 'ok', exitCode: 0 });
    expect(await run(`${HEALTHY} --fault cut:browser,payment@0`)).toMatchObject({
      status: 'degraded',
      exitCode: 0,
    });
    expect(await run(`${HEALTHY} --retries 1 --fault delay:payment@30`)).toMatchObject({
      status: 'violated',
      exitCode: 1,
    });
  });

  it('restarts a wiped node at once, unless a restart follows', async () => {
    const base = `${HEALTHY} --fault wipe:payment@20`;
    expect(await run(base)).toMatchObject({ status: 'ok', effects: 1, nodesDown: [] });
    expect(await run(`${base} --fault restart:payment@70`)).toMatchObject({ effects: 0, nodesDown: [] });
  });

  it.each([
    ['crash', /kind:node@ms/],
    ['explode:payment@1', /no fault called explode/],
    ['crash:paymnet@1', /no node called paymnet/],
    ['crash:payment@soon', /milliseconds from 0 to/],
    ['crash:payment@1e9', /milliseconds from 0 to/],
    ['cut:payment@1', /two nodes/],
    ['cut:payment,payment@1', /No link joins/],
  ])('rejects %s', async (fault, message) => {
    expect(await runLab(`run neither --fault ${fault}`)).toMatchObject({
      exitCode: 2,
      stderr: expect.stringMatching(message),
    });
  });
});
