/** `lab failures`: prints the failure table of a lesson or scenario. Exits with 0, whatever the cells say. */

import { findScenario } from '#/course/parse-content';
import { computeFailureTable } from '#/engine/analysis/failure-table';
import { formatStatus, prefixRepair } from '#/engine/results/format-result';
import type { JudgedCommands } from '#/engine/results/judge-with-repair';
import { formatResult } from '#/engine/results/result';
import { buildConfig } from '#/engine/scenario/build-config';
import { getFaultDefaults } from '#/engine/scenario/faults';
import { type ConfigureCommand, ExitCode, formatTable, withUsageErrors } from '../command';
import { parseFaultTime } from '../fault-options';
import type { JsonOutput } from '../output-schemas';
import { addKnobOptions, getProtocol, getScenario, loadValidContent } from '../scenario-options';

export const configure: ConfigureCommand = async (command, context) => {
  const { content } = await loadValidContent(context);
  command
    .argument('[lesson]', 'see `lab list`')
    .option('--at <ms>', 'when each fault starts (default: the scenario’s suggested moment)');
  const knobs = addKnobOptions(command, findScenario(content, context.firstOperand ?? ''));

  command.action(async (name: string | undefined, options: { at?: string }) => {
    const scenario = getScenario(content, name);
    const module = await getProtocol(scenario.protocol);
    withUsageErrors(() => buildConfig(scenario, module, { knobs }));
    const { atUs: suggestedUs, downtimeUs, delayUs } = getFaultDefaults(scenario);
    const atUs = options.at === undefined ? suggestedUs : parseFaultTime(options.at, scenario);

    const table = computeFailureTable(scenario, module, { knobs }, atUs);
    const toJson = ({ result, isRepaired }: JudgedCommands) => ({
      status: result.status,
      harm: result.harm,
      result: formatResult(result),
      repaired: isRepaired,
    });
    const json: JsonOutput<'failures'> = {
      scenario: scenario.name,
      atMs: atUs / 1000,
      downtimeMs: downtimeUs / 1000,
      delayMs: delayUs / 1000,
      baseline: toJson(table.baseline),
      cells: table.cells.map(({ node, fault, isUnchanged, ...judged }) => ({
        node,
        fault,
        ...toJson(judged),
        unchanged: isUnchanged,
      })),
    };
    const lines = [
      `${json.scenario}: faults at ${json.atMs} ms, restart after ${json.downtimeMs} ms, delay of ${json.delayMs} ms.`,
      ...formatTable([
        [
          '–',
          'no extra fault',
          formatStatus(json.baseline),
          prefixRepair(json.baseline.result, json.baseline.repaired),
        ],
        ...json.cells.map((cell) => [
          cell.node,
          cell.fault,
          formatStatus(cell),
          cell.unchanged ? '(unchanged)' : prefixRepair(cell.result, cell.repaired),
        ]),
      ]),
    ];
    context.print({ json, lines, exitCode: ExitCode.ok });
  });
};
