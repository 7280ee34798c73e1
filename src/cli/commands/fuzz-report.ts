/**
 * `lab fuzz-report`: fuzzes and model-checks the properties of scenarios. The tests' fuzz stage runs it.
 * Exits with 1 if a guaranteed property is violated, and with 3 if one is undecided.
 */

import {
  createFuzzReport,
  DEFAULT_REPORT_BUDGET,
  type FuzzReport,
  getViolatedGuarantees,
} from '#/engine/analysis/fuzz-report';
import { getErrorMessage } from '#/engine/text';
import {
  type ConfigureCommand,
  createShardOption,
  formatTable,
  getExitCode,
  integerBetween,
  type Shard,
  selectShard,
} from '../command';
import { getProtocol, getScenario, loadValidContent } from '../scenario-options';

export const configure: ConfigureCommand = (command, context) => {
  command
    .argument('[scenario]', 'default: all scenarios')
    .option(
      '--schedules <n>',
      'the maximum number of fault schedules per scenario',
      integerBetween(1, 1_000_000),
      DEFAULT_REPORT_BUDGET.schedules,
    )
    .addOption(createShardOption())
    .action(async (name: string | undefined, { schedules, shard }: { schedules: number; shard?: Shard }) => {
      const { content } = await loadValidContent(context);
      const names = name === undefined ? Object.keys(content.scenarios).sort() : [name];
      const scenarios = names.map((scenarioName) => getScenario(content, scenarioName));
      const reports: FuzzReport[] = [];
      for (const scenario of selectShard(scenarios, shard)) {
        const module = await getProtocol(scenario.protocol);
        try {
          reports.push(createFuzzReport(scenario, module, { ...DEFAULT_REPORT_BUDGET, schedules }));
        } catch (error) {
          throw new Error(`${scenario.name}: ${getErrorMessage(error)}`);
        }
      }

      const isViolated = reports.some((report) => getViolatedGuarantees(report).length > 0);
      const isUnknown = reports.some(({ properties }) =>
        properties.some(({ isGuaranteed, hasUndecided }) => isGuaranteed && hasUndecided),
      );
      const lines = formatTable(reports.flatMap(toRows));
      context.print({ json: reports, lines, exitCode: getExitCode(isViolated, isUnknown) });
    });
};

function toRows({ scenario, properties, exploration }: FuzzReport): string[][] {
  const rows = properties.map(({ property, isGuaranteed, schedules, violatedBy, hasUndecided }) =>
    violatedBy === null
      ? [hasUndecided ? 'unknown' : 'holds', scenario, property, `${schedules} schedules`]
      : [isGuaranteed ? 'VIOLATED' : 'not guaranteed', scenario, property, `fails in schedule ${violatedBy}`],
  );
  if (exploration) {
    const { violated, states, complete } = exploration;
    rows.push([
      violated.length > 0 ? 'VIOLATED' : 'explored',
      scenario,
      violated.join(', ') || 'all schedules',
      `${states} states, ${complete ? 'complete' : 'stopped at a bound'}`,
    ]);
  }
  return rows;
}
