/**
 * `lab explore`: model-checks every schedule of a scenario within bounds.
 * Exits with 1 if a property is violated, and with 3 if a bound was reached.
 */

import { findScenario } from '#/course/parse-content';
import { type ExploreScenarioOptions, exploreScenario } from '#/engine/analysis/explore';
import { formatPath } from '#/engine/analysis/format-exploration';
import type { ProtocolModule } from '#/engine/contracts';
import { getGuaranteedProperties, getModelCheckName } from '#/engine/results/properties';
import type { Scalar } from '#/engine/scenario/knobs';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import type { Choice } from '#/engine/sim';
import {
  type CommandResult,
  type ConfigureCommand,
  formatTable,
  getExitCode,
  integerBetween,
  mapValues,
  parseSwitch,
  withUsageErrors,
} from '../command';
import type { JsonOutput } from '../output-schemas';
import {
  addKnobOptions,
  getProtocol,
  getScenario,
  loadValidContent,
  validateMutant,
} from '../scenario-options';

interface ExploreOptions {
  readonly mutant?: string;
  readonly maxDepth?: number;
  readonly maxStates?: number;
  readonly maxLost?: number;
  readonly maxDuplicated?: number;
  readonly maxCrashes?: number;
  readonly mayCrash?: string[];
  readonly redelivers?: boolean;
  readonly facts?: string[];
}

export const configure: ConfigureCommand = async (command, context) => {
  const { content } = await loadValidContent(context);
  command
    .argument('[scenario]', 'see `lab list`; it sets the default bounds')
    .option('--mutant <name>', 'explore a deliberately broken version of the protocol')
    .option('--max-depth <n>', 'the maximum schedule length', integerBetween(0, 1_000_000))
    .option('--max-states <n>', 'the maximum number of states', integerBetween(1, 50_000_000))
    .option('--max-lost <n>', 'the maximum number of lost messages', integerBetween(0, 100))
    .option('--max-duplicated <n>', 'the maximum number of duplicated messages', integerBetween(0, 100))
    .option('--max-crashes <n>', 'the maximum number of crashes', integerBetween(0, 100))
    .option('--may-crash <a,b>', 'the nodes that may crash', (text) => text.split(','))
    .option('--redelivers <on|off>', 'whether any sent message can be delivered again', parseSwitch)
    .option('--facts <a,b>', 'group finished runs by these facts of the spec', (text) => text.split(','));
  const knobs = addKnobOptions(command, findScenario(content, context.firstOperand ?? ''));
  command.action(async (name: string | undefined, options: ExploreOptions) => {
    const scenario = getScenario(content, name);
    context.print(explore(scenario, await getProtocol(scenario.protocol), knobs, options));
  });
};

function explore(
  scenario: Scenario,
  module: ProtocolModule,
  knobs: Readonly<Record<string, Scalar>>,
  options: ExploreOptions,
): CommandResult {
  const { mutant } = options;
  validateMutant(mutant, module);
  const variant: Variant =
    mutant === undefined ? { knobs } : { knobs, params: { ...module.mutants?.[mutant]?.params, mutant } };
  const bounds = getBoundOverrides(options);
  const runExplorer = (extraOptions: ExploreScenarioOptions) =>
    withUsageErrors(() => exploreScenario(scenario, module, { bounds, variant, ...extraOptions }));

  const startMs = performance.now();
  const result = runExplorer(options.facts ? { outcomeFacts: options.facts } : {});
  const seconds = Math.max(0.001, (performance.now() - startMs) / 1000);

  // Properties get their own pass, because they read the history, which makes more states distinct.
  const properties = getGuaranteedProperties(scenario, module, variant).map((name) =>
    getModelCheckName(module, name),
  );
  const propertyResult = properties.length > 0 ? runExplorer({ properties }) : null;

  const json: JsonOutput<'explore'> = {
    scenario: scenario.name,
    states: result.states,
    depth: result.depth,
    complete: result.complete,
    terminalStates: result.terminalStates,
    outcomes: mapValues(result.outcomes, toTerminalStatesJson),
    statesPerSecond: Math.round(result.states / seconds),
    edges: result.edges,
    violations: mapValues(propertyResult?.violations ?? {}, toTerminalStatesJson),
  };
  const isViolated = Object.keys(json.violations).length > 0;
  const isComplete = result.complete && (propertyResult?.complete ?? true);
  return { json, lines: formatSummary(json), exitCode: getExitCode(isViolated, !isComplete) };
}

function getBoundOverrides(options: ExploreOptions) {
  const {
    maxDepth: depth,
    maxStates: states,
    maxLost,
    maxDuplicated,
    maxCrashes,
    mayCrash,
    redelivers,
  } = options;
  const bounds = { depth, states, maxLost, maxDuplicated, maxCrashes, mayCrash, redelivers };
  return Object.fromEntries(Object.entries(bounds).filter(([, value]) => value !== undefined));
}

const toTerminalStatesJson = ({ count, path }: { count: number; path: readonly Choice[] }) => ({
  ends: count,
  path: path.map((choice) => formatPath([choice])),
});

const formatShortestPath = (steps: readonly string[]) =>
  `Shortest path (${steps.length} steps): ${steps.join('; ') || 'the initial state'}.`;

function formatSummary(json: JsonOutput<'explore'>): readonly string[] {
  const { scenario, states, edges, depth, complete, statesPerSecond } = json;
  return [
    `${scenario}: ${states} states, ${json.terminalStates} of them terminal, ${edges} edges, depth ${depth}, ${complete ? 'complete' : 'stopped at a bound'}; ${statesPerSecond} states per second.`,
    ...formatTable(
      Object.entries(json.outcomes).map(([name, { ends, path }]) => [
        `  ${name}`,
        `${ends} terminal states`,
        `first after ${path.length} steps`,
      ]),
    ),
    ...Object.entries(json.violations).map(
      ([name, { ends, path }]) => `FAILS in ${ends} states: ${name}. ${formatShortestPath(path)}`,
    ),
  ];
}
