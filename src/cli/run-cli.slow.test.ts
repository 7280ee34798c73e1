import { spawnSync } from 'node:child_process';
import { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import type { z } from 'zod';
import { loadRawContent, projectRoot } from '#/course/node/load-content';
import { parseContent, type RawContent } from '#/course/parse-content';
import { outputSchemas } from './output-schemas';
import { runCli } from './run-cli';
import { addKnobOptions } from './scenario-options';

const rawContent = await loadRawContent();
const runLab = (line: string, content: RawContent = rawContent) =>
  runCli(line.split(' '), { loadContent: async () => content });

async function runLabJson<K extends keyof typeof outputSchemas>(
  line: string,
  command: K,
  content: RawContent = rawContent,
) {
  const output = await runLab(`${line} --json`, content);
  const data = JSON.parse(output.stdout) as unknown;
  // The schemas are strict, so an undocumented key fails here too.
  return {
    data: outputSchemas[command].parse(data) as z.infer<(typeof outputSchemas)[K]>,
    exitCode: output.exitCode,
  };
}

const modifyScenario = (name: string, modify: (copy: Record<string, unknown>) => void): RawContent => {
  const copy = JSON.parse(
    JSON.stringify(rawContent.scenarios.find(({ data }) => (data as { name: string }).name === name)?.data),
  );
  modify(copy);
  return { lessons: [], scenarios: [{ source: 'test', data: copy }] };
};

describe('lab --help', () => {
  it('lists the commands and exit codes, also without arguments', async () => {
    const help = await runLab('--help');
    expect(help.exitCode).toBe(0);
    expect(help.stdout).toMatch(/fuzz-report[\s\S]*Exit codes:/);
    expect(await runCli([])).toEqual(help);
  });

  it.each(Object.keys(outputSchemas))('describes %s', async (command) => {
    const help = await runLab(`${command} --help`);
    expect(help).toMatchObject({ exitCode: 0, stdout: expect.stringContaining(`Usage: lab ${command}`) });
    expect(await runLab(`help ${command}`)).toEqual(help);
  });

  it('lists the knobs of the named scenario', async () => {
    expect((await runLab('run neither --help')).stdout).toMatch(/Knobs:[\s\S]*--latency <number>/);
  });

  it('offers every knob of every scenario as an option', async () => {
    for (const { name, knobs } of Object.values(parseContent(rawContent).content.scenarios)) {
      const command = new Command();
      addKnobOptions(command, { knobs });
      const flags = command.options.filter((option) => !option.negate).map((option) => option.long);
      expect(flags, name).toEqual(knobs.map(({ id }) => `--${id}`));
    }
  });
});

describe('lab list', () => {
  it('lists lessons and scenarios', async () => {
    const { data, exitCode } = await runLabJson('list', 'list');
    expect(exitCode).toBe(0);
    expect(data.lessons).toContain('neither');
    expect(data.scenarios).toEqual(expect.arrayContaining(['call', 'home', 'neither']));
  });
});

describe('lab protocol', () => {
  it('lists roles, parameters, properties, calls and scenarios', async () => {
    const { data } = await runLabJson('protocol rpc', 'protocol');
    expect(data.roles).toEqual(['client', 'server']);
    expect(data.params).toContainEqual({
      name: 'account',
      default: 'open',
      choices: ['open', 'empty', 'either'],
    });
    expect(data.specs.charged?.safety).toContain('charged at most once');
    expect(data.calls).toEqual(['charge']);
    expect(data.scenarioModules).toEqual([
      '#/protocols/rpc/scenarios/call',
      '#/protocols/rpc/scenarios/neither',
    ]);
    expect(data.kinds).toHaveProperty('charge');
    expect(data.scenarios).toContain('neither');
    expect((await runLab('protocol rpc')).stdout).toContain('charged at most once');
    expect((await runLab('protocol rcp')).stderr).toContain('Did you mean rpc?');
  });
  it('names each scenario’s scene and knobs', async () => {
    const { stdout } = await runLab('protocol rpc');
    expect(stdout).toMatch(
      /scenario neither, which shows scene .+\n(?: .+\n)* +timeout .+ ms in steps of \d+; default 200/,
    );
  });
  it('links the README, and lists each spec’s properties and numbers', async () => {
    const { stdout } = await runLab('protocol dinner-plan');
    expect(stdout).toContain('src/protocols/register/README.md');
    expect(stdout).toMatch(/Properties of spec[\s\S]*safety[\s\S]*Numbers of spec[\s\S]*plans +1/);
  });
});

describe('lab run', () => {
  it('runs a variant of an unfinished lesson', async () => {
    const lesson = rawContent.lessons.find(({ slug }) => slug === 'neither');
    if (!lesson) throw new Error('The lesson "neither" is missing.');
    const { scenario } = lesson.data as { scenario: unknown };
    const draft: RawContent = { lessons: [{ ...lesson, data: { scenario } }], scenarios: [] };
    const { stdout, stderr, exitCode } = await runLab('run neither --variant receiptLost', draft);
    expect(stdout).toContain('neither, seed');
    expect(stderr).toContain('lesson neither: claims');
    expect(exitCode).toBe(0);
    expect((await runLab('run nowhere --variant receiptLost', draft)).stderr).toContain(
      'no lesson called nowhere',
    );
  });

  it('is deterministic for a given seed', async () => {
    const [first, second, other] = await Promise.all(
      ['', '', ' --seed 9'].map((flags) => runLabJson(`run call --loss 50${flags}`, 'run')),
    );
    expect(first?.data).toEqual(second?.data);
    expect(other?.data).toMatchObject({ scenario: 'call', seed: 9 });
    expect(other?.data.digest).not.toBe(first?.data.digest);
  });
  it('accepts knobs before the scenario name', async () => {
    expect(await runLab('--json run --latency 20 neither')).toEqual(
      await runLab('run neither --latency=20 --json'),
    );
  });

  it('sets knobs from options', async () => {
    const { data, exitCode } = await runLabJson(
      'run neither --account empty --latency 20 --replies-lost 0',
      'run',
    );
    expect(exitCode).toBe(0);
    expect(data.operations).toMatchObject([
      { outcome: 'failed', completedMs: 50, response: { as: 'error' } },
    ]);
    expect(data.numbers.charges).toBe(0);
  });
  it("runs a lesson's variant by name", async () => {
    const { data } = await runLabJson('run neither --variant receiptLost', 'run');
    expect(data).toMatchObject({ scenario: 'neither', operations: [{ response: { as: 'timeout' } }] });
    const { data: overridden } = await runLabJson(
      'run neither --variant receiptLost --replies-lost 0',
      'run',
    );
    expect(overridden.operations).toMatchObject([{ outcome: 'ok' }]);
  });
  it('exits with 1 when a property is violated', async () => {
    const violating = modifyScenario('call', (s) => {
      s.knobs = (s.knobs as { id: string; default: unknown }[]).map((k) =>
        k.id === 'duplication' ? { ...k, default: 100 } : k,
      );
    });
    const { data, exitCode } = await runLabJson('run call', 'run', violating);
    expect(exitCode).toBe(1);
    expect(data.checks).toContainEqual({ property: 'charged at most once', kind: 'safety', holds: false });
  });
});

describe('lab run metrics', () => {
  it('reports totals and buckets, with units in the keys', async () => {
    const { data } = await runLabJson('run service', 'run');
    const { metrics } = data;
    expect(metrics).toMatchObject({ bucketMs: 200, fromMs: 0, toMs: 15_000 });
    expect(metrics?.buckets).toHaveLength(75);
    expect(metrics?.users.calls).toBe(data.requests.total);
    expect(metrics?.users.measured.goodputPerSecond).toBe((metrics?.users.ok ?? 0) / 15);
    expect(metrics?.nodes.service?.measured.saturationShare).toBeGreaterThan(0.5);
    expect(metrics?.nodes.client?.measured.saturationShare).toBeNull();
  });
  it('prints a table, or nothing for a protocol without load metrics', async () => {
    const { stdout } = await runLab('run service');
    expect(stdout).toMatch(/rate \/s +errors % +busy %/);
    expect(stdout).toMatch(/\n {2}service +\d/);
    expect((await runLab('run call')).stdout).not.toContain('rate /s');
    expect((await runLabJson('run call', 'run')).data.metrics).toBeNull();
  });
});

describe('lab explore', () => {
  it('reports every outcome and the number of states', async () => {
    const { data, exitCode } = await runLabJson('explore neither --facts response,charges', 'explore');
    expect(exitCode).toBe(0);
    expect(data).toMatchObject({ scenario: 'neither', complete: true, violations: {} });
    expect(Object.keys(data.outcomes)).toHaveLength(8);
    expect(data.states).toBeGreaterThan(300);
    expect(data.outcomes['charges 0, response “timeout”']?.path[0]).toBe('browser begins a call');
  });
  it('exits with 3 when a bound is reached', async () => {
    const { data, exitCode } = await runLabJson('explore neither --max-depth 3', 'explore');
    expect(exitCode).toBe(3);
    expect(data).toMatchObject({ complete: false, depth: 3 });
  });
  it('exits with 1 and prints a path when a property is violated', async () => {
    const violating = modifyScenario('call', (s) => {
      s.checks = ['charged at most once'];
    });
    const { data, exitCode } = await runLabJson('explore call', 'explore', violating);
    expect(exitCode).toBe(1);
    expect(data.violations['charged at most once']?.path.length).toBeGreaterThan(3);
  });
  it('lets options override the scenario’s bounds', async () => {
    const line = 'explore two-phase-commit-tla --resource-managers 2';
    const explore = async (options: string) => (await runLabJson(`${line} ${options}`, 'explore')).data;
    const redelivering = await explore('--redelivers on');
    const deliveringOnce = await explore('--redelivers off');
    const crashing = await explore('--redelivers off --max-crashes 1 --may-crash tm');
    expect(redelivering.terminalStates).toBe(0);
    expect(deliveringOnce.terminalStates).toBeGreaterThan(0);
    expect(crashing.states).toBeGreaterThan(deliveringOnce.states);
  });
});

describe('lab verify', () => {
  // The verify stage of `npm test` covers all lessons.
  it('verifies every lesson it is given', async () => {
    const lessons = rawContent.lessons.filter(({ slug }) => slug === 'neither' || slug === 'clocks');
    const { data, exitCode } = await runLabJson('verify', 'verify', { ...rawContent, lessons });
    expect(data.filter((v) => v.verdict !== 'passed')).toEqual([]);
    expect(exitCode).toBe(0);
    expect(new Set(data.map((v) => v.lesson))).toEqual(new Set(['neither', 'clocks']));
  });
  const modify = (mutate: (data: Record<string, unknown>) => void): RawContent => {
    const lesson = rawContent.lessons.find((l) => l.slug === 'neither');
    const data = JSON.parse(JSON.stringify(lesson?.data)) as Record<string, unknown>;
    mutate(data);
    return { lessons: [{ slug: 'neither', data }], scenarios: [] };
  };
  it('exits with 1 when a claim is wrong', async () => {
    const falseClaim = modify((data) => {
      const claims = data.claims as { id: string; holds?: boolean }[];
      for (const claim of claims) if (claim.id === 'receipt-is-proof') claim.holds = false;
    });
    const { data, exitCode } = await runLabJson('verify neither', 'verify', falseClaim);
    expect(exitCode).toBe(1);
    expect(data.filter((v) => v.verdict === 'failed').map((v) => v.id)).toEqual(['receipt-is-proof']);
  });
  it('exits with 3 when a budget ran out', async () => {
    const limited = modify((data) => {
      (data.scenario as { explore: { states: number } }).explore.states = 50;
    });
    expect((await runLabJson('verify', 'verify', limited)).exitCode).toBe(3);
  });
  it('reports a schema failure for an invalid lesson', async () => {
    const { data, exitCode } = await runLabJson(
      'verify',
      'verify',
      modify((d) => delete d.scenario),
    );
    expect(exitCode).toBe(1);
    expect(data).toMatchObject([{ kind: 'schema', verdict: 'failed' }]);
  });
});

describe('invalid input', () => {
  it.each([
    ['dance', /unknown command 'dance'/],
    ['run', /Which scenario\? There are: .*neither/],
    ['run nobody', /no scenario called nobody\. There are: /],
    ['run neither --variant recieptLost', /no variant called recieptLost\. Did you mean receiptLost/],
    ['run nobody --variant calm', /no lesson called nobody/],
    ['run neither twice', /too many arguments/],
    ['run neither --seed four', /--seed.*Expected an integer/],
    ['run neither --seed', /--seed.*argument missing/],
    ['run neither --seed -1', /--seed.*Expected an integer/],
    ['run neither --timeout 5', /timeout is a number from 20 to 1000 ms/],
    ['run neither --timeout soon', /timeout is a number/],
    ['run neither --account broke', /account is one of open, empty/],
    ['run neither --warp 9', /unknown option '--warp'/],
    ['run neither --timeout 50 --timeout 60', /given twice/],
    ['explore home', /home sets no bounds/],
    ['explore neither --max-states 0', /integer from 1/],
    ['verify nothing', /no lesson called nothing\. There are: .*neither/],
    ['verify --fast 1', /unknown option '--fast'/],
    ['list --long 1', /unknown option '--long'/],
  ])('%s', async (line, expected) => {
    const { stdout, stderr, exitCode } = await runLab(line);
    expect([exitCode, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(expected);
  });
});

it('warns about an invalid scenario on stderr, and continues', async () => {
  const { stderr, exitCode } = await runLab('list', {
    lessons: [],
    scenarios: [...rawContent.scenarios, { source: 'src/protocols/x/scenarios/y.ts', data: { name: 'y' } }],
  });
  expect(exitCode).toBe(0);
  expect(stderr).toMatch(/^src\/protocols\/x\/scenarios\/y\.ts: title: must be text/);
});

it('runs as a process', () => {
  const spawnCli = (...line: string[]) =>
    spawnSync(process.execPath, ['--import', '@oxc-node/core/register', 'src/cli/main.ts', ...line], {
      cwd: projectRoot,
      encoding: 'utf8',
    });
  const run = spawnCli('run', 'neither', '--json');
  expect(run.status).toBe(0);
  outputSchemas.run.parse(JSON.parse(run.stdout));
  const failure = spawnCli('run', 'nobody');
  expect(failure.status).toBe(2);
  expect(failure.stdout).toBe('');
  expect(failure.stderr).toMatch(/^There is no scenario called nobody/);
});

describe('misspelled names', () => {
  it.each([
    [
      'explore two-phase-commit-tla --max-crashes 1 --may-crash coordinator',
      /^There is no node called coordinator\. .*There are: /,
    ],
    ['explore two-phase-commit-tla --may-crash tn', /no node called tn\. Did you mean tm\?/],
    ['explore two-phase-commit-tla --fatcs all', /Did you mean --facts\?/],
    ['explore two-phase-commit-tla --mutant nonne', /Did you mean/],
    ['run rafft', /no scenario called rafft\. Did you mean raft\?/],
    ['run call --los 50', /'--los'\n\(Did you mean --loss\?/],
    ['fuzz raft-pair --property linearisable', /Did you mean linearizable\?/],
    ['verify rafft', /no lesson called rafft\. Did you mean raft\?/],
    ['exlpore raft', /'exlpore'\n\(Did you mean explore\?/],
  ])('suggests the closest name: %s', async (line, reason) => {
    const { stderr, stdout, exitCode } = await runLab(line);
    expect({ stdout, exitCode }).toEqual({ stdout: '', exitCode: 2 });
    expect(stderr).toMatch(reason);
  });
});
