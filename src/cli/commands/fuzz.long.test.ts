import { describe, expect, it } from 'vitest';
import { loadRawContent } from '#/course/node/load-content';
import { parseContent } from '#/course/parse-content';
import { openLink } from '#/engine/share-links/open';
import { loadProtocol } from '#/protocols/load-protocol';
import { outputSchemas } from '../output-schemas';
import { runCli } from '../run-cli';

const rawContent = await loadRawContent();
const runLab = (line: string) => runCli(line.split(' '), { loadContent: async () => rawContent });

async function fuzzJson(line: string) {
  const { exitCode, stdout } = await runLab(`fuzz ${line} --json`);
  return { exitCode, data: outputSchemas.fuzz.parse(JSON.parse(stdout)) };
}

describe('lab fuzz', () => {
  it('finds a violation, shrinks it and exits with 1', async () => {
    const { data, exitCode } = await fuzzJson('two-phase-commit-tla --mutant forgets --schedules 200');
    expect(exitCode).toBe(1);
    expect(data).toMatchObject({ found: true, property: 'consistent', shrunkSteps: 2, calls: 0 });
    expect(data.steps).toBeGreaterThan(2);
    expect(data.run?.commands.map((line) => line.replace(/^.*: (\w+ \w+).*$/, '$1'))).toEqual([
      'crash manager',
      'restart manager',
    ]);
    const opened = await openLink(data.link as string, parseContent(rawContent).content, loadProtocol);
    expect(opened.ok).toBe(true);
  });
  it('exits with 0 and reports the number of schedules when it finds nothing', async () => {
    const { data, exitCode } = await fuzzJson('two-phase-commit-tla --mutant none --schedules 50');
    expect(exitCode).toBe(0);
    expect(data).toMatchObject({ found: false, property: null, schedules: 50, link: null, run: null });
    const { stdout } = await runLab('fuzz two-phase-commit-tla --schedules 50');
    expect(stdout).toMatch(
      /^No violation of “consistent” in 50 schedules\. That is no proof\.\nFaults tried, from the protocol’s `assumes`: .*\bdrop\b.*\.\n$/,
    );
  });
  it('exits with 3 when the time limit is reached', async () => {
    const { data, exitCode } = await fuzzJson('two-phase-commit-tla --schedules 10000000 --seconds 1');
    expect(exitCode).toBe(3);
    expect(data.schedules).toBeLessThan(data.requestedSchedules);
    expect(data.properties).toEqual(['consistent']);
  });
  it('validates --property and uses --seed', async () => {
    const misspelledArgs = 'call --property=charged_at_most_once';
    expect((await runLab(`fuzz ${misspelledArgs}`)).stderr).toMatch(
      /^The scenario's spec has no property "charged_at_most_once"\. Did you mean charged at most once\?/,
    );
    const first = await fuzzJson('two-phase-commit-tla --mutant counts-duplicates --seed 1');
    const second = await fuzzJson('two-phase-commit-tla --mutant counts-duplicates --seed 2');
    expect(first.data.schedules).not.toBe(second.data.schedules);
  });
  it("uses the mutant's own scenario, unless a scenario or knob is given", async () => {
    const { data, exitCode } = await fuzzJson(
      'raft --mutant counts-votes-twice --schedules 100 --max-faults 1',
    );
    expect(exitCode).toBe(1);
    expect(data).toMatchObject({ scenario: 'raft-halves', property: 'election safety' });
    const explicitScenario = await fuzzJson('raft-three --mutant counts-votes-twice --schedules 3');
    expect(explicitScenario.data).toMatchObject({ scenario: 'raft-three', found: false });
    const explicitKnob = await fuzzJson('raft --mutant counts-votes-twice --schedules 2 --latency 40');
    expect(explicitKnob.data.scenario).toBe('raft');
  });
  it.each([
    ['fuzz two-phase-commit-tla --mutant luck', /no mutant called luck\. There are: none, counts-duplicates/],
    ['fuzz call --mutant luck', /rpc has no mutant called luck\. There are: none\./],
    ['fuzz nowhere', /There is no scenario called nowhere/],
    ['fuzz call --schedules 0', /--schedules.*Expected an integer/],
    ['fuzz call --colour red', /unknown option '--colour'/],
    ['fuzz home', /no property to check/],
  ])('rejects %s', async (line, expected) => {
    const { stderr, exitCode } = await runLab(line);
    expect(exitCode).toBe(2);
    expect(stderr).toMatch(expected);
  });
});
