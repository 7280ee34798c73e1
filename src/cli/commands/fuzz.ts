/**
 * `lab fuzz`: runs random fault schedules until one violates a property, then shrinks it.
 * Exits with 1 on a violation, and with 3 if time ran out or a checker could not decide.
 */

import { type Content, findScenario } from '#/course/parse-content';
import { formatFuzzResult } from '#/engine/analysis/format-fuzz';
import { type FuzzScenarioResult, fuzzScenario, getDefaultProperties } from '#/engine/analysis/fuzz';
import { formatCommand } from '#/engine/presentation/format-command';
import { createFormatContext, type FormatContext } from '#/engine/presentation/labels';
import type { Scalar } from '#/engine/scenario/knobs';
import { loadMutantScenario } from '#/engine/scenario/mutant-scenario';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { formatUndecided } from '#/engine/search';
import {
  type CommandResult,
  type ConfigureCommand,
  getExitCode,
  integerBetween,
  parseSeed,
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

const DEFAULT_SCHEDULES = 1_000;
/** Higher, because a mutant is known to have a bug and its scenario is quick to run. */
const DEFAULT_MUTANT_SCHEDULES = 5_000;

interface FuzzOptions {
  readonly mutant?: string;
  readonly property?: string;
  readonly schedules?: number;
  readonly seed?: number;
  readonly seconds?: number;
  readonly maxFaults?: number;
}

export const configure: ConfigureCommand = async (command, context) => {
  const { content } = await loadValidContent(context);
  command
    .argument('[scenario]', 'see `lab list`')
    .option('--mutant <name>', 'fuzz a deliberately broken version of the protocol')
    .option('--property <name>', 'check only this property')
    .option(
      '--schedules <n>',
      `fault schedules to try (default: ${DEFAULT_SCHEDULES}, or ${DEFAULT_MUTANT_SCHEDULES} with --mutant)`,
      integerBetween(1, 10_000_000),
    )
    .option('--seed <n>', 'the seed for generating schedules', parseSeed)
    .option('--seconds <n>', 'a time limit, which does not include shrinking', integerBetween(1, 86_400))
    .option('--max-faults <n>', 'the maximum number of faults per schedule', integerBetween(1, 100));
  const knobs = addKnobOptions(command, findScenario(content, context.firstOperand ?? ''));
  command.action(async (name: string | undefined, options: FuzzOptions) => {
    context.print(await fuzz(content, getScenario(content, name), knobs, options));
  });
};

async function fuzz(
  content: Content,
  requestedScenario: Scenario,
  knobs: Readonly<Record<string, Scalar>>,
  { mutant, property, seed, seconds, maxFaults, ...options }: FuzzOptions,
): Promise<CommandResult> {
  const module = await getProtocol(requestedScenario.protocol);
  validateMutant(mutant, module);

  // A mutant can name a small scenario that exposes it. That scenario is used if the command line names it, or names
  // only the protocol and sets no knob or property.
  const candidate =
    mutant === undefined
      ? null
      : await loadMutantScenario(module, mutant, (name) => getScenario(content, name));
  const namesOnlyProtocol =
    requestedScenario.name === module.protocol.name &&
    property === undefined &&
    Object.keys(knobs).length === 0;
  const mutantScenario =
    namesOnlyProtocol || candidate?.scenario.name === requestedScenario.name ? candidate : null;
  const scenario = mutantScenario?.scenario ?? requestedScenario;

  const schedules = options.schedules ?? (mutant ? DEFAULT_MUTANT_SCHEDULES : DEFAULT_SCHEDULES);
  const properties = property === undefined ? getDefaultProperties(scenario, module, mutant) : [property];
  const fuzzer = fuzzScenario(scenario, module, {
    variant: { ...mutantScenario?.variant, knobs },
    schedules,
    properties,
    ...(mutant !== undefined && { mutant }),
    ...(mutantScenario && { extraEvents: mutantScenario.extraEvents }),
    ...(seed !== undefined && { seed }),
    ...(maxFaults !== undefined && { maxFaults }),
  });
  const result = withUsageErrors(() => runFuzzer(fuzzer, properties, seconds));

  const json = toJson(createFormatContext(scenario, module), result, schedules);
  const lines = [
    ...(scenario === requestedScenario
      ? []
      : [`Using “${scenario.title}”, the scenario for mutant ${mutant}:`]),
    formatFuzzResult(result, schedules),
    ...(json.found
      ? []
      : [`Faults tried, from the protocol’s \`assumes\`: ${module.protocol.assumes.join(', ') || 'none'}.`]),
    ...formatCounterexample(json, result),
  ];
  return {
    json,
    lines,
    exitCode: getExitCode(json.found, result.schedules < schedules || json.undecided.length > 0),
  };
}

/** Runs the fuzzer until it finishes or time runs out. Shrinking is never interrupted. */
function runFuzzer(
  fuzzer: ReturnType<typeof fuzzScenario>,
  properties: readonly string[],
  timeoutSeconds = Number.POSITIVE_INFINITY,
): FuzzScenarioResult {
  const deadlineMs = performance.now() + timeoutSeconds * 1000;
  for (;;) {
    const step = fuzzer.next();
    if (step.done) return step.value;
    const { phase, events, schedules } = step.value;
    if (phase === 'searching' && performance.now() > deadlineMs) {
      return { properties, counterexample: null, schedules, events, undecided: [] };
    }
  }
}

function toJson(
  context: FormatContext,
  result: FuzzScenarioResult,
  requestedSchedules: number,
): JsonOutput<'fuzz'> {
  const { scenario } = context;
  const { counterexample } = result;
  return {
    scenario: scenario.name,
    properties: [...result.properties],
    found: counterexample !== null,
    property: counterexample?.property ?? null,
    schedules: result.schedules,
    requestedSchedules,
    events: result.events,
    steps: counterexample?.originalStepCount ?? null,
    shrunkSteps: counterexample?.steps.length ?? null,
    calls: counterexample && (counterexample.variant.workload ?? scenario.workload ?? []).length,
    run: counterexample && {
      seed: counterexample.variant.seed ?? scenario.seed,
      violatedAtMs: counterexample.at / 1000,
      event: counterexample.index,
      commands: counterexample.steps.map(
        ({ at, command }) => `${at / 1000} ms: ${formatCommand(command, context)}`,
      ),
    },
    link: counterexample?.link ?? null,
    undecided: result.undecided.map(formatUndecided),
  };
}

function formatCounterexample(
  { run, steps, shrunkSteps, calls, link }: JsonOutput<'fuzz'>,
  { counterexample }: FuzzScenarioResult,
): readonly string[] {
  if (!run || !counterexample) return [];
  const { explanation } = counterexample;
  return [
    `Shrunk from ${steps} to ${shrunkSteps} commands, with ${calls} calls:`,
    ...run.commands.map((command) => `  ${command}`),
    `Violated at ${run.violatedAtMs} ms with seed ${run.seed}, after ${explanation.steps} steps: ${explanation.sentence}`,
    link === null ? 'The run is too long for a link.' : `To replay it, append this to the Lab’s URL: ${link}`,
  ];
}
