/** A run has one result, wherever it is shown. This is the only layer that may import both the CLI and the player. */

import { describe, expect, it } from 'vitest';
import { runCli } from '#/cli/run-cli';
import { loadRawContent } from '#/course/node/load-content';
import { PictureRun } from '#/course/pictures/picture-run';
import { Judge } from '#/course/puzzles/judge';
import { getLessonScenario } from '#/course/results/lesson-results.fixture';
import { ScenarioRunner } from '#/course/verify/scenario-runner';
import { computeFailureTable } from '#/engine/analysis/failure-table';
import { evaluateCheck } from '#/engine/results/evaluate-check';
import { formatResult, type Result } from '#/engine/results/result';
import { toFinishedRun } from '#/engine/runs/finished-run';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getFaultCommands, getFaultDefaults, type TimedCommand } from '#/engine/scenario/faults';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { nullTicker, Player } from '#/web/player';

const rawContent = await loadRawContent();
const summarize = (result: Result) => ({ status: result.status, result: formatResult(result) });

/** The last column is true if the harm shows only once the fault ends. */
const CASES = [
  ['neither', 'payment', 'crash', 'degraded', false],
  ['outbox', 'shop', 'crash', 'violated', false],
  ['correct', 'shop', 'partition', 'violated', false],
  ['cap', 'bob', 'crash', 'ok', true],
  ['split-brain', 'bob', 'crash', 'ok', true],
  ['network-is-reliable', 'app', 'partition', 'degraded', true],
  ['network-is-reliable', 'kitchen', 'crash', 'degraded', true],
  ['network-is-reliable', 'kitchen', 'partition', 'degraded', true],
  ['sequential', 'Lisbon', 'crash', 'degraded', true],
  ['eventual', 'K', 'crash', 'degraded', true],
  ['eventual', 'K', 'partition', 'degraded', true],
  ['crdts', 'kim', 'crash', 'degraded', true],
  ['crdts', 'kim', 'partition', 'degraded', true],
  ['crdts', 'sam', 'crash', 'degraded', true],
  ['crdts', 'sam', 'partition', 'degraded', true],
  ['clocks', 'A', 'partition', 'degraded', true],
  ['vector-clocks', 'A', 'crash', 'degraded', true],
  ['vector-clocks', 'A', 'partition', 'degraded', true],
  ['logs-and-consumers', 'broker', 'crash', 'degraded', true],
  ['logs-and-consumers', 'broker', 'partition', 'degraded', true],
  ['logs-and-consumers', 'database', 'crash', 'degraded', true],
  ['logs-and-consumers', 'database', 'partition', 'degraded', true],
  ['job-queues', 'queue', 'crash', 'degraded', true],
  ['job-queues', 'queue', 'partition', 'degraded', true],
] as const;

describe.each(CASES)('%s: %s, %s', async (slug, node, fault, status, isRepaired) => {
  const scenario = getLessonScenario(slug);
  const module = await loadProtocol(scenario.protocol);
  const faults = getFaultCommands(scenario, nodeId(node), fault);

  function playOnStage(commands: readonly TimedCommand[]): Result {
    const player = new Player({ scenario, module, commands, ticker: nullTicker });
    player.seek(player.endUs);
    return player.result();
  }

  async function runInCli() {
    const args = [
      'run',
      slug,
      '--json',
      '--fault',
      `${fault}:${node}@${getFaultDefaults(scenario).atUs / 1000}`,
    ];
    return JSON.parse((await runCli(args, { loadContent: async () => rawContent })).stdout);
  }

  it('has the stage’s result in the CLI, a puzzle, a claim and a picture', async () => {
    const shown = playOnStage(faults);
    const expected = { status, result: formatResult(shown) };
    const run = toFinishedRun(simulateFullRun(scenario, module, {}, faults));
    const runner = new ScenarioRunner(scenario, module);
    // A picture's faults are scripted, and the script may end a fault of its own, but never a user's.
    runner.run = () => run;
    expect(shown.status).toBe(status);
    expect(await runInCli()).toMatchObject(expected);
    expect(summarize(new Judge(scenario, module, run, true).getResult())).toEqual(expected);
    expect(summarize(new PictureRun(runner, {}, '', undefined).result)).toEqual(expected);
    expect(evaluateCheck({ status }, run, scenario, module)).toEqual({
      holds: true,
      actual: expected.result.replace(/\.$/, ''),
    });
  });

  it(`has a cell in the failure table that opens ${isRepaired ? 'the repaired run' : 'this run'}`, async () => {
    const table = computeFailureTable(scenario, module);
    const cell =
      table.cells.find((other) => other.node === node && other.fault === fault) ?? expect.fail('No cell.');
    expect(cell).toMatchObject(
      isRepaired ? { isRepaired, result: { harm: 'wrong' } } : { isRepaired, commands: faults },
    );
    expect(summarize(playOnStage(cell.commands))).toEqual(summarize(cell.result));
    expect(await runInCli()).toMatchObject({ afterRepair: isRepaired ? summarize(cell.result) : null });
  });
});
