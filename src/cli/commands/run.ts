/** `lab run`: simulates one run of a scenario, or of a lesson's variant. Exits with 1 if its status is `violated`. */

import { findScenario, type RawContent } from '#/course/parse-content';
import { formatStatus, prefixRepair } from '#/engine/results/format-result';
import { judgeWithRepair } from '#/engine/results/judge-with-repair';
import { formatResult, getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { buildConfig } from '#/engine/scenario/build-config';
import type { TimedCommand } from '#/engine/scenario/faults';
import { type Scenario, type Variant, variant as variantSchema } from '#/engine/scenario/schema/scenario';
import { formatDigest, formatSuggestion, isBalanced, type OperationRecord } from '#/engine/sim';
import {
  type CommandResult,
  type ConfigureCommand,
  collect,
  formatTable,
  getExitCode,
  parseSeed,
  UsageError,
  withUsageErrors,
} from '../command';
import { FAULT_HELP, parseFaults } from '../fault-options';
import type { JsonOutput } from '../output-schemas';
import {
  addKnobOptions,
  createNotFoundError,
  getProtocol,
  getScenario,
  loadValidContent,
} from '../scenario-options';
import { formatMetrics, toMetricsJson } from './run-metrics';

type RunJson = JsonOutput<'run'>;
type OperationJson = RunJson['operations'][number];

interface RunOptions {
  readonly seed?: number;
  readonly variant?: string;
  readonly fault: readonly string[];
}

export const configure: ConfigureCommand = async (command, context) => {
  const { content, rawContent } = await loadValidContent(context);
  command
    .argument('[lesson or scenario]', 'see `lab list`')
    .option('--seed <n>', 'the random seed (default: that of the scenario)', parseSeed)
    .option('--variant <name>', 'run a variant that the lesson’s scenario.ts exports')
    .option('--fault <kind:node@ms>', 'inject a fault; may be repeated', collect, [])
    .addHelpText('after', FAULT_HELP);
  const knobs = addKnobOptions(command, findScenario(content, context.firstOperand ?? ''));

  command.action(async (name: string | undefined, options: RunOptions) => {
    const variant =
      options.variant === undefined ? undefined : getLessonVariant(rawContent, name, options.variant);
    const scenario = getScenario(content, name);
    const seed = options.seed ?? variant?.seed ?? scenario.seed;
    const faults = parseFaults(options.fault, scenario);
    context.print(await run(scenario, { ...variant, seed, knobs: { ...variant?.knobs, ...knobs } }, faults));
  });
};

/** Reads the unvalidated lesson, so that an author can run variants before the rest of the lesson exists. */
function getLessonVariant({ lessons }: RawContent, slug: string | undefined, name: string) {
  const lesson = lessons.find((candidate) => candidate.slug === slug);
  if (!lesson) {
    const slugs = lessons.map((candidate) => candidate.slug);
    throw slug === undefined
      ? new UsageError(`Which lesson?${formatSuggestion('', slugs)}`)
      : createNotFoundError('lesson', slug, slugs);
  }
  const variants = new Map<string, Variant>();
  for (const [exportName, value] of Object.entries(lesson.variants ?? {})) {
    const parsed = variantSchema.safeParse(value);
    if (parsed.success) variants.set(exportName, parsed.data);
  }
  const variant = variants.get(name);
  if (variant) return variant;
  throw new UsageError(
    `Lesson ${slug} has no variant called ${name}.${formatSuggestion(name, [...variants.keys()])}`,
  );
}

async function run(
  scenario: Scenario,
  variant: Variant & { seed: number },
  faults: readonly TimedCommand[],
): Promise<CommandResult> {
  const module = await getProtocol(scenario.protocol);
  // Validate the knobs first, so that a bad value exits with 2 and an error during the run with 5.
  withUsageErrors(() => buildConfig(scenario, module, variant));

  const fullRun = simulateFullRun(scenario, module, variant, faults);
  const { view, operations, metrics } = fullRun;
  const result = getResult(scenario, module, fullRun);
  const { result: later, isRepaired } = judgeWithRepair(scenario, module, variant, faults, fullRun);
  const json: RunJson = {
    scenario: scenario.name,
    seed: variant.seed,
    digest: formatDigest(view.digest),
    events: view.index,
    virtualMs: view.at / 1000,
    ledger: view.ledger,
    operations: operations.map(toOperationJson),
    status: result.status,
    harm: result.harm,
    result: formatResult(result),
    afterRepair: isRepaired ? { status: later.status, harm: later.harm, result: formatResult(later) } : null,
    settled: result.isSettled,
    requests: result.requests,
    effects: result.effects,
    nodesDown: [...result.nodesDown],
    numbers: result.numbers,
    checks: result.properties.map(({ property, kind, verdict }) => ({
      property,
      kind,
      holds: verdict === 'unchecked' ? null : verdict === 'ok',
    })),
    metrics: metrics && toMetricsJson(metrics),
  };
  const isViolated = !isBalanced(view.ledger) || result.status === 'violated';
  return { json, lines: formatRun(json), exitCode: getExitCode(isViolated) };
}

/** The casts only drop `readonly`, which zod's JSON type lacks. */
const toOperationJson = (operation: OperationRecord): OperationJson => ({
  id: operation.id,
  call: operation.call ?? null,
  node: operation.node,
  f: operation.f,
  value: operation.value as OperationJson['value'],
  invokedMs: operation.invokedAt / 1000,
  completedMs: operation.completedAt === null ? null : operation.completedAt / 1000,
  outcome: operation.outcome,
  response: operation.observation as OperationJson['response'],
  late: operation.late.length,
});

function formatResponse({ response, late }: OperationJson): string {
  if (response === null) return 'pending';
  const value = response.value ?? null;
  const text =
    response.as !== 'value' ? response.as : `returned${value === null ? '' : ` ${JSON.stringify(value)}`}`;
  return late > 0 ? `${text}, ${late} late` : text;
}

function formatHolds(holds: boolean | null): string {
  if (holds === null) return 'nothing to check';
  if (holds) return 'holds';
  return 'FAILS';
}

function formatRun(json: RunJson): readonly string[] {
  const { scenario, seed, events, virtualMs, digest, ledger, result, afterRepair, metrics } = json;
  const operationRows = json.operations.map((operation) => [
    `  ${operation.call ?? operation.id}`,
    operation.value === null ? operation.f : `${operation.f} ${JSON.stringify(operation.value)}`,
    `${operation.invokedMs} to ${operation.completedMs ?? '?'} ms`,
    operation.outcome,
    formatResponse(operation),
  ]);
  const values = Object.entries(json.numbers).map(([name, value]) => `${name} ${value}`);
  return [
    `${scenario}, seed ${seed}: ${events} events in ${virtualMs} ms of virtual time, digest ${digest}.`,
    `${ledger.sent} sent + ${ledger.duplicated} duplicated = ${ledger.delivered} delivered + ${ledger.inFlight} in flight + ${ledger.held} held + ${ledger.dropped} dropped`,
    `Status: ${formatStatus(json)}`,
    `Result: ${result}`,
    ...(afterRepair ? [prefixRepair(`${afterRepair.result} (${formatStatus(afterRepair)})`, true)] : []),
    ...(values.length === 0 ? [] : [`Values: ${values.join(', ')}`]),
    ...(metrics === null ? [] : formatMetrics(metrics)),
    ...(operationRows.length === 0 ? [] : ['Operations:', ...formatTable(operationRows)]),
    ...json.checks.map(({ holds, property }) => `${formatHolds(holds)}: ${property}`),
  ];
}
