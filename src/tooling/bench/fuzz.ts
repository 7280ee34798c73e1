// Measures the fuzzer: throughput on correct Raft, time to find each mutant, and how close a shrunk
// counterexample is to the model checker's shortest one.
import { Worker } from 'node:worker_threads';
import { exploreScenario } from '#/engine/analysis/explore';
import { type FuzzScenarioOptions, type FuzzScenarioResult, fuzzScenario } from '#/engine/analysis/fuzz';
import { findShortestViolation, type ShortestViolation } from '#/engine/analysis/shortest-violation';
import type { ProtocolModule } from '#/engine/contracts';
import { getModelCheckName } from '#/engine/results/properties';
import { loadMutantScenario } from '#/engine/scenario/mutant-scenario';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import twoPhaseCommitTlaData from '#/protocols/two-phase-commit-tla/scenarios/two-phase-commit-tla';
import type { FuzzShard, ShardResult } from './fuzz-worker';
import type { ReportRow } from './measure';

const SCHEDULES = 10_000;
const CORES = 2;
const MAX_MINUTES = 2;
const MAX_SECONDS = 10;
const MAX_LENGTH_RATIO = 1.5;
/** Schedules that correct Raft must pass in each mutant's scenario. */
const CONTROL_SCHEDULES = 500;
/** Beyond this limit the model checker only gives a lower bound on the shortest counterexample. */
const MAX_STATES = 700_000;

function timeFuzz(scenario: Scenario, module: ProtocolModule, options: FuzzScenarioOptions) {
  const startMs = performance.now();
  const fuzzer = fuzzScenario(scenario, module, options);
  let firstViolationSeconds = Number.NaN;
  for (let next = fuzzer.next(); ; next = fuzzer.next()) {
    const elapsedSeconds = (performance.now() - startMs) / 1000;
    if (next.done)
      return {
        firstViolationSeconds: firstViolationSeconds || elapsedSeconds,
        seconds: elapsedSeconds,
        result: next.value as FuzzScenarioResult,
      };
    if (next.value.phase === 'shrinking' && Number.isNaN(firstViolationSeconds))
      firstViolationSeconds = elapsedSeconds;
  }
}

/** Runs one shard in a worker thread. */
function runShard(workerData: FuzzShard): Promise<ShardResult> {
  return new Promise((resolve, reject) => {
    // Worker threads don't inherit the tsx loader.
    const bootstrap = `import('tsx/esm/api').then(({ register }) => { register(); return import(${JSON.stringify(
      new URL('./fuzz-worker.ts', import.meta.url).href,
    )}); });`;
    const worker = new Worker(bootstrap, { eval: true, workerData });
    worker.once('message', resolve);
    worker.once('error', reject);
  });
}

async function benchmarkThroughput(): Promise<ReportRow[]> {
  const startMs = performance.now();
  const shards = Array.from({ length: CORES }, (_, i) => ({ seed: i + 1, schedules: SCHEDULES / CORES }));
  const outcomes = await Promise.all(shards.map(runShard));
  const minutes = (performance.now() - startMs) / 60_000;
  const sum = (pick: (outcome: ShardResult) => number) =>
    outcomes.reduce((total, outcome) => total + pick(outcome), 0);
  const violations = outcomes.flatMap((outcome) => outcome.violatedProperty ?? []);
  const millionEvents = (sum((outcome) => outcome.events) / 1e6).toFixed(1);
  return [
    {
      label: `five servers, correct Raft: ${SCHEDULES} schedules on ${CORES} threads`,
      measured: `${(60 * minutes).toFixed(0)} s, ${millionEvents} million events`,
      goal: `under ${MAX_MINUTES} min`,
      isMet: minutes < MAX_MINUTES,
    },
    {
      label: 'schedules with a violation or no verdict',
      measured: violations.join(', ') || `none, ${sum((outcome) => outcome.undecidedCount)} undecided`,
      goal: 'none',
      isMet:
        violations.length === 0 &&
        sum((outcome) => outcome.undecidedCount) === 0 &&
        sum((outcome) => outcome.passedSchedules) === SCHEDULES,
    },
  ];
}

/** Compares a counterexample's length with the shortest one. `lengthRatio` is an upper bound on their ratio. */
function compareWithShortest(
  steps: number,
  shortest: ShortestViolation | null,
): { text: string; lengthRatio: number } {
  if (shortest === null) return { text: 'not model-checkable, since it needs clocks', lengthRatio: 0 };
  const lowerBound = 'choices' in shortest ? shortest.choices : shortest.moreThan + 1;
  const boundText = 'choices' in shortest ? `${lowerBound}` : `more than ${shortest.moreThan}`;
  return {
    text: `the shortest ${boundText}: ${(steps / lowerBound).toFixed(2)} times`,
    lengthRatio: steps / lowerBound,
  };
}

async function* benchmarkRaftMutants(): AsyncIterable<ReportRow> {
  const module = await loadProtocol('raft');
  let hasFailedControl = false;
  const checkedControls = new Set<string>();
  for (const mutant of Object.keys(module.mutants ?? {})) {
    const mutantSetup = await loadMutantScenario(module, mutant, async (name) =>
      schema.parse((await import(`../../protocols/raft/scenarios/${name}.ts`)).default),
    );
    if (mutantSetup === null) continue;
    const { extraEvents, scenario, variant } = mutantSetup;
    const { firstViolationSeconds, result, seconds } = timeFuzz(scenario, module, {
      variant,
      mutant,
      extraEvents,
      schedules: 10_000,
    });
    const { counterexample } = result;
    const { text, lengthRatio } = compareWithShortest(
      counterexample?.explanation.steps ?? 0,
      findShortestViolation(mutantSetup, module, mutant, MAX_STATES),
    );
    yield {
      label: `${mutant}, in ${scenario.name}`,
      measured: counterexample
        ? `schedule ${counterexample.scheduleNumber}, ${firstViolationSeconds.toFixed(1)} s; ${seconds.toFixed(1)} s in all; ${counterexample.originalStepCount} faults, ${counterexample.steps.length} left; ${counterexample.explanation.steps} steps, ${text}`
        : `not in ${result.schedules} schedules, ${seconds.toFixed(1)} s`,
      goal: `under ${MAX_SECONDS} s, at most ${MAX_LENGTH_RATIO} times`,
      isMet: counterexample !== null && seconds < MAX_SECONDS && lengthRatio <= MAX_LENGTH_RATIO,
    };
    const controlName = `${scenario.name} ${JSON.stringify(variant.params ?? {})}`;
    if (checkedControls.has(controlName)) continue;
    checkedControls.add(controlName);
    const control = timeFuzz(scenario, module, { variant, schedules: CONTROL_SCHEDULES }).result;
    if (control.counterexample || control.undecided.length > 0) {
      hasFailedControl = true;
      yield {
        label: `${controlName}: correct Raft`,
        measured: String(control.counterexample?.property),
        goal: 'none',
        isMet: false,
      };
    }
  }
  yield {
    label: `these ${checkedControls.size} scenarios, correct Raft: ${CONTROL_SCHEDULES} schedules in each`,
    measured: hasFailedControl ? 'violated' : 'no violation',
    goal: 'none',
    isMet: !hasFailedControl,
  };
}

/** Compares the shrunk counterexample of each two-phase commit mutant with the shortest one. */
async function benchmarkCommitMutants(): Promise<ReportRow[]> {
  const scenario = schema.parse(twoPhaseCommitTlaData);
  const module = await loadProtocol(scenario.protocol);
  const faults = { redelivers: false, maxLost: 1, maxDuplicated: 1, maxCrashes: 1 };
  return Object.entries(module.mutants ?? {}).map(([mutant, { params }]) => {
    const { result, seconds } = timeFuzz(scenario, module, { mutant, schedules: 5_000 });
    const bounds = mutant === 'forgets' || mutant === 'sends-before-persisting' ? faults : {};
    const property = getModelCheckName(module, 'consistent');
    const shortest = exploreScenario(scenario, module, {
      bounds,
      properties: [property],
      variant: { params: { ...params, mutant } },
      stopAtViolation: true,
    }).violations[property];
    if (!shortest) throw new Error(`The model checker found no violation in ${mutant}.`);
    const steps = result.counterexample?.explanation.steps ?? Number.POSITIVE_INFINITY;
    const { lengthRatio, text } = compareWithShortest(steps, { choices: shortest.path.length });
    return {
      label: `two-phase commit, ${mutant}`,
      measured: `schedule ${result.counterexample?.scheduleNumber}; ${seconds.toFixed(1)} s in all; ${steps} steps, ${text}`,
      goal: `under ${MAX_SECONDS} s, at most ${MAX_LENGTH_RATIO} times`,
      isMet: result.counterexample !== null && seconds < MAX_SECONDS && lengthRatio <= MAX_LENGTH_RATIO,
    };
  });
}

export async function* run(): AsyncIterable<ReportRow> {
  yield* await benchmarkThroughput();
  yield* benchmarkRaftMutants();
  yield* await benchmarkCommitMutants();
}
