/** Loads a learner's source into sandboxes, and records runs of it for the page. */

import type { ProtocolModule } from '#/engine/contracts';
import { simulateFullRun } from '#/engine/runs/full-run';
import { retimeCommands } from '#/engine/runs/retime-commands';
import { buildInteractiveConfig } from '#/engine/scenario/time-limit';
import type { View } from '#/engine/sim';
import { CodeError } from './code-error';
import { type CacheRow, EffectCache } from './effect-cache';
import type { Exercise } from './exercise';
import type { Faults } from './exercise-run';
import { createScenario, type ExerciseRun } from './exercise-run';
import { createModule } from './module';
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

/** @throws {CodeError} If the source doesn't compile. */
export async function loadProgram(host: SandboxHost, exercise: Exercise, source: string): Promise<Program> {
  const code = host.watch(() => compile(source));
  const sandboxes = new Map<string, Sandbox>();
  for (const { id, service } of exercise.nodes)
    if (!service) sandboxes.set(id, await Sandbox.create(host, code));
  const budget = new WorkBudget(exercise.workLimit);
  const cache = new EffectCache(sandboxes, budget);
  let probedCode: string | undefined;
  async function createProbedSandbox() {
    probedCode ??= host.watch(() => compile(source, true));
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
  const scenario = createScenario(exercise, run);
  cache.clear();
  budget.refill();
  // The page retimes the commands of a try, and needs the rows of that search too.
  const steps = faults.some((fault) => 'index' in fault)
    ? faults
    : retimeCommands(buildInteractiveConfig(scenario, module, {}), module.protocol, faults);
  for (let length = 0; length <= steps.length; length++) {
    if (length > 0 && steps.length - length > MAX_RECORDED_PREFIXES) continue;
    const { view } = simulateFullRun(scenario, module, {}, steps.slice(0, length));
    if (countOutputs(exercise, view) > MAX_PLAYED_OUTPUTS) throw new CodeError(TOO_MANY_OUTPUTS);
  }
  return [...cache.rows];
}
