/** Loads a learner's source into sandboxes, and records runs of it for the page. */

import type { ProtocolModule } from '#/engine/contracts';
import { simulateFullRun } from '#/engine/runs/full-run';
import { retimeCommands } from '#/engine/runs/retime-commands';
import { buildInteractiveConfig } from '#/engine/scenario/time-limit';
import { extractHistory, type HistoryEvent, type View } from '#/engine/sim';
import { CodeError } from './code-error';
import { runChecks } from './design/check-runner';
import { assertRunFits } from './design/design-run';
import { type CacheRow, EffectCache } from './effect-cache';
import type { Exercise } from './exercise';
import type { Faults } from './exercise-run';
import { createScenario, type ExerciseRun } from './exercise-run';
import { createModule } from './module';
import { getRunFacts } from './properties';
import { compile } from './sandbox/compile';
import { RESERVED_PREFIX } from './sandbox/effects';
import { Sandbox, type SandboxHost } from './sandbox/sandbox';
import { WorkBudget } from './work-budget';

/** A learner's code, ready to simulate. */
export interface Program {
  readonly exercise: Exercise;
  readonly cache: EffectCache;
  readonly module: ProtocolModule;
  /** Refill it before each test or recording. */
  readonly budget: WorkBudget;
  /** Creates a further sandbox, which also reports lines and variables to the debugger. */
  createProbedSandbox(): Promise<Sandbox>;
}

/**
 * @param others Further sandboxes for the effect cache, by id.
 * @throws {CodeError} If the source doesn't compile.
 */
export async function loadProgram(
  host: SandboxHost,
  exercise: Exercise,
  source: string,
  others: ReadonlyMap<string, Sandbox> = new Map(),
): Promise<Program> {
  const outputs = exercise.declaration && Object.keys(exercise.declaration.outputs);
  const code = host.watch(() => compile(source, false, outputs));
  const sandboxes = new Map(others);
  for (const { id, service } of exercise.nodes)
    if (!service) sandboxes.set(id, await Sandbox.create(host, code));
  const budget = new WorkBudget(exercise.workLimit);
  const cache = new EffectCache(sandboxes, budget);
  let probedCode: string | undefined;
  async function createProbedSandbox() {
    probedCode ??= host.watch(() => compile(source, true, outputs));
    return Sandbox.create(host, probedCode);
  }
  return { exercise, cache, budget, module: createModule(exercise, cache), createProbedSandbox };
}

/** Above this number of faults, prefixes are not recorded, which bounds the work that a link can cause. */
const MAX_RECORDED_PREFIXES = 12;

/** The page judges a run on its main thread, and a property may compare every pair of outputs. */
const MAX_PLAYED_OUTPUTS = 1_500;
const TOO_MANY_OUTPUTS = `The run can’t be shown, because it has more than ${MAX_PLAYED_OUTPUTS} screens or entries. Look for a timer that writes every few milliseconds.`;

/** Counts the entries of all outputs, except for redraws of the same screen. */
const countOutputs = ({ outputs }: Exercise, { nodes }: View): number =>
  Object.entries(outputs).flatMap(([name, { showsLatest }]) =>
    nodes.flatMap(({ durable }) =>
      ((durable[RESERVED_PREFIX + name] ?? []) as readonly unknown[]).filter(
        (value, i, list) => !showsLatest || JSON.stringify(value) !== JSON.stringify(list[i - 1]),
      ),
    ),
  ).length;

const countBlockWrites = ({ nodes }: Exercise, history: readonly HistoryEvent[]): number =>
  history.filter(
    ({ type, node }) => type === 'persisted' && nodes.some(({ id, block }) => block && id === node),
  ).length;

/**
 * Returns the effect cache of a run with these faults. It also covers the runs that Undo and Reset lead to,
 * which have a prefix of the faults.
 * @throws {SimulationError} If a fault doesn't fit the run.
 * @throws {CodeError} If a sandbox fails, or the run is too large for the page.
 */
export function recordRun(
  { exercise, cache, module, budget }: Program,
  run: ExerciseRun,
  faults: Faults,
): readonly CacheRow[] {
  const { declaration } = exercise;
  if (declaration) assertRunFits(declaration, run, faults);
  const scenario = createScenario(exercise, run);
  cache.clear();
  budget.refill();
  // The page retimes the commands of a try, and needs the rows of that search too.
  const steps = faults.some((fault) => 'index' in fault)
    ? faults
    : retimeCommands(buildInteractiveConfig(scenario, module, {}), module.protocol, faults);
  for (let length = 0; length <= steps.length; length++) {
    if (length > 0 && steps.length - length > MAX_RECORDED_PREFIXES) continue;
    const { view, history } = simulateFullRun(scenario, module, {}, steps.slice(0, length));
    if (countOutputs(exercise, view) + countBlockWrites(exercise, history) > MAX_PLAYED_OUTPUTS)
      throw new CodeError(TOO_MANY_OUTPUTS);
    // Adds the rows of the checks, for every moment of the run.
    if (declaration) runChecks(declaration, cache, getRunFacts(exercise, extractHistory(history), view));
  }
  return [...cache.rows];
}
