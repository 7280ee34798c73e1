/** Describes a run of a learner's code step by step, with its lines, variables and disks. */

import { buildInteractiveConfig } from '#/engine/scenario/time-limit';
import {
  type Context,
  type Entry,
  extractHistory,
  type HistoryEvent,
  type Role,
  Simulation,
  SimulationError,
} from '#/engine/sim';
import type { CacheRow } from '../effect-cache';
import { createScenario, type ExerciseRun } from '../exercise-run';
import type { Program } from '../program';
import { getRunFacts } from '../properties';
import { ERROR_RECORD, LEARNER_ROLE, type LearnerState } from '../roles';
import type { Sandbox } from '../sandbox/sandbox';
import { compareOutputs } from './compare-outputs';
import type { DebugTrace } from './debug-trace';
import { findViolation } from './find-violation';
import { Probe } from './probe';
import { type EventRecord, StepBuilder } from './step-builder';

/** How many trace entries of a long run are kept. An entry becomes about one step. */
const KEPT_ENTRIES = { atStart: 2_000, beforeViolation: 6_000, afterViolation: 2_000, scheduled: 4_000 };
/** From this many entries before the violation, the probe may use its reserve. */
const NEAR_ENTRIES = 1_000;

/** Simulates the run that the page plays, and reports each event. */
function simulate(
  { exercise, module, cache }: Program,
  run: ExerciseRun,
  steps: ExerciseRun['steps'],
  onEvent: (event: Omit<EventRecord, 'isKept' | 'isNearViolation'>, index: number) => void,
) {
  const history: HistoryEvent[] = [];
  const entries: Entry[] = [];
  const rows = new Map<string, CacheRow>();
  const lastStates = new Map<string, { state: LearnerState; row: number }>();
  const role = module.protocol.roles[LEARNER_ROLE] as Required<Role<LearnerState>>;
  function observe(node: string, state: LearnerState): LearnerState {
    const last = lastStates.get(node);
    if (last?.state !== state || last.row !== state.row) rows.set(node, cache.rows[state.row] as CacheRow);
    lastStates.set(node, { state, row: state.row });
    return state;
  }
  const observeAfter =
    <Input>(handle: (ctx: Context, state: LearnerState, input: Input) => void) =>
    (ctx: Context, state: LearnerState, input: Input) => {
      handle(ctx, state, input);
      observe(ctx.self, state);
    };
  const observedRole: Role<LearnerState> = {
    ...role,
    init: (ctx) => observe(ctx.self, role.init(ctx)),
    onRecover: (ctx, durable) => observe(ctx.self, role.onRecover(ctx, durable)),
    onMessage: observeAfter(role.onMessage),
    onTimer: observeAfter(role.onTimer),
    onInvoke: observeAfter(role.onInvoke),
  };
  const simulation = new Simulation(
    buildInteractiveConfig(createScenario(exercise, run), module),
    { ...module.protocol, roles: { ...module.protocol.roles, [LEARNER_ROLE]: observedRole as Role } },
    { trace: null, sink: (entry) => void entries.push(entry), history },
  );
  for (let next = 0, seen = 0; ; ) {
    const errors = history
      .slice(seen)
      .flatMap((item) =>
        item.type === 'recorded' && item.record.kind === 'effect' && item.record.name === ERROR_RECORD
          ? item
          : [],
      );
    seen = history.length;
    onEvent({ entries: entries.splice(0), rows, errors }, simulation.index);
    rows.clear();
    const step = steps[next];
    if (step?.index === simulation.index) {
      simulation.apply(step.command, step.at);
      next++;
    } else if (!simulation.next()) {
      if (step) throw new SimulationError(`The run ends before its step at event ${step.index}.`);
      return { history, view: simulation.view(), events: simulation.index };
    }
  }
}

/**
 * Deterministic. Steps have no lines or variables where the code acts differently under observation.
 * @param steps Replaces `run.steps`.
 * @throws {SimulationError} If a step doesn't fit the run.
 * @throws {CodeError} If the run itself breaks a sandbox, or uses up the work budget.
 */
export async function debugRun(program: Program, run: ExerciseRun, steps = run.steps): Promise<DebugTrace> {
  const sandboxes = new Map<string, Sandbox>();
  for (const { id, role } of createScenario(program.exercise, run).nodes) {
    const sandbox = role === LEARNER_ROLE && (await program.createProbedSandbox().catch(() => null));
    if (sandbox) sandboxes.set(id, sandbox);
  }

  // The first pass finds the violation, which decides what the second one keeps.
  program.budget.refill();
  const entriesBefore = [0];
  const { history, view, events } = simulate(program, run, steps, ({ entries }, index) => {
    entriesBefore.push((entriesBefore[index] as number) + entries.length);
  });
  const violation = findViolation(program.exercise, history, view);
  const { atStart, beforeViolation, afterViolation } = KEPT_ENTRIES;
  const violationPosition = entriesBefore[violation?.event ?? events] as number;
  const focus = Math.max(atStart + beforeViolation, violationPosition);

  const builder = new StepBuilder(program.exercise, new Probe(sandboxes), violation);
  let scheduledEntries = 0;
  program.budget.refill();
  simulate(program, run, steps, (event, index) => {
    const position = entriesBefore[index] as number;
    let isKept =
      position < atStart || (position >= focus - beforeViolation && position <= focus + afterViolation);
    if (
      !isKept &&
      event.entries.some(({ type }) => ['command', 'crashed', 'invoked', 'completed'].includes(type))
    ) {
      scheduledEntries += event.entries.length;
      isKept = scheduledEntries <= KEPT_ENTRIES.scheduled;
    }
    builder.addEvent({ ...event, isKept, isNearViolation: position >= violationPosition - NEAR_ENTRIES });
  });
  const trace = builder.finish({ at: Math.max(view.at, run.endUs), event: events });
  const facts = getRunFacts(program.exercise, extractHistory(history), view);
  const comparison = compareOutputs(program.exercise, facts, trace);
  return comparison ? { ...trace, comparison } : trace;
}
