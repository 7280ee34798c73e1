import { describe, expect, it } from 'vitest';
import twoPhaseCommitTlaData from '#/protocols/two-phase-commit-tla/scenarios/two-phase-commit-tla';
import { outputSchemas } from '../output-schemas';
import { runCli } from '../run-cli';

const twoPhaseCommit = twoPhaseCommitTlaData as Record<string, unknown>;
const contentWith = (data: unknown) => async () => ({ lessons: [], scenarios: [{ source: 'test', data }] });
const runLab = (line: string, data: unknown = twoPhaseCommit) =>
  runCli(`fuzz-report ${line}`.trim().split(' '), { loadContent: contentWith(data) });

describe('lab fuzz-report', () => {
  it('reports the schedules per property and the number of explored states', async () => {
    const { exitCode, stdout } = await runLab('--schedules 20 --json');
    expect(exitCode).toBe(0);
    const [report] = outputSchemas['fuzz-report'].parse(JSON.parse(stdout));
    expect(report).toMatchObject({
      scenario: 'two-phase-commit-tla',
      properties: [{ property: 'consistent', isGuaranteed: true, schedules: 20, violatedBy: null }],
      exploration: { states: 288, complete: true, violated: [] },
    });
  });
  it('exits with 1 when a guarantee is violated, and names the schedule', async () => {
    const violatingScenario = { ...twoPhaseCommit, checks: ['everybody decides'] };
    const { exitCode, stdout } = await runLab('--schedules 200', violatingScenario);
    expect(exitCode).toBe(1);
    expect(stdout).toMatch(
      /^VIOLATED {2}two-phase-commit-tla {2}everybody decides {2}fails in schedule \d+$/m,
    );
    expect(stdout).toMatch(/^holds {5}two-phase-commit-tla {2}consistent {9}200 schedules$/m);
  });
  it('names the scenario that throws', async () => {
    const { exitCode, stderr } = await runLab('', {
      ...twoPhaseCommit,
      explore: { ...twoPhaseCommitTlaData.explore, params: { luck: 1 } },
    });
    expect([exitCode, stderr]).toEqual([5, expect.stringMatching(/two-phase-commit-tla: .*luck/)]);
  });
  it('runs only its own shard', async () => {
    expect(JSON.parse((await runLab('--schedules 5 --shard 2/2 --json')).stdout)).toEqual([]);
    expect((await runLab('--shard 2')).stderr).toMatch(/Expected I\/N/);
    expect((await runLab('--shard 3/2')).exitCode).toBe(2);
  });
});
