/** Computes answer keys by simulation, for verification, and grades runs against goals. */

import type { ProtocolModule } from '#/engine/contracts';
import { buildConfig } from '#/engine/scenario/build-config';
import { type CheckResult, evaluateCheck } from '#/engine/scenario/evaluate-check';
import { type FinishedRun, runToEnd } from '#/engine/scenario/finished-run';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import {
  canonicalJson,
  causalPast,
  type Divergence,
  type Entry,
  type EntryType,
  findDivergence,
  findDivergenceFrom,
  findMatch,
  findPredecessors,
  Simulation,
} from '#/engine/sim';
import type { Check } from '../schema/claim';
import type { Question } from '../schema/quiz';

/** The number of events simulated between comparisons. */
const BATCH_EVENTS = 2_000;

/** Finds where two variants diverge. Runs them in lockstep, so that neither full trace is simulated or stored. */
export function findVariantDivergence(
  scenario: Scenario,
  module: ProtocolModule,
  left: Variant,
  right: Variant,
): Divergence | null {
  const [a, b] = [startRun(scenario, module, left), startRun(scenario, module, right)];
  for (;;) {
    const isFinished = [a, b].map((side) => side.advance()).every((hasMore) => !hasMore);
    if (isFinished) return findDivergence(a.trace, b.trace);
    const progress = findDivergenceFrom(a.trace, b.trace, 0, 0);
    if (progress.divergence) return progress.divergence;
    a.trace.splice(0, progress.left);
    b.trace.splice(0, progress.right);
  }
}

function startRun(scenario: Scenario, module: ProtocolModule, variant: Variant) {
  const trace: Entry[] = [];
  const sink = (entry: Entry): void => {
    trace.push(entry);
  };
  const simulation = new Simulation(buildConfig(scenario, module, variant), module.protocol, {
    trace: null,
    sink,
  });
  const advance = (): boolean => {
    for (let remaining = BATCH_EVENTS; remaining > 0; remaining--) if (!simulation.next()) return false;
    return true;
  };
  return { trace, advance };
}

/** Returns each pair `[i, j]` for which `entries[i]` happens before `entries[j]`. */
export function findOrderedPairs(
  trace: readonly Entry[],
  entries: readonly Entry[],
): readonly (readonly [earlier: number, later: number])[] {
  const predecessors = findPredecessors(trace);
  const pairs: [number, number][] = [];
  entries.forEach((later, j) => {
    const earlier = causalPast(trace, later.id, predecessors);
    entries.forEach((first, i) => {
      if (earlier.has(first.id)) pairs.push([i, j]);
    });
  });
  return pairs;
}

/**
 * The trace entries that a node can observe. It cannot observe dropped messages, pauses, or crashes of other
 * nodes.
 */
const OBSERVABLE_TYPES: ReadonlySet<EntryType> = new Set<EntryType>([
  'started',
  'restarted',
  'invoked',
  'completed',
  'late',
  'sent',
  'delivered',
  'timer set',
  'timer fired',
  'timer cancelled',
  'persisted',
  'chose',
]);

/** Entry fields that the node doesn't observe, or already knew. */
interface HiddenFields {
  readonly request: unknown;
  readonly call: string;
  readonly copy: number;
  readonly nth: number;
}

export interface ObservedEntry {
  readonly entry: Entry;
  readonly text: string;
}

/**
 * Returns the entries that a node observes, each serialized without ids, causes, global time or network
 * counters.
 * @param opaqueFields Fields of message bodies to leave out too.
 */
export function getObservations(
  trace: readonly Entry[],
  node: string,
  opaqueFields: readonly string[] = [],
): readonly ObservedEntry[] {
  return trace.flatMap((entry) => {
    if (entry.node !== node || !OBSERVABLE_TYPES.has(entry.type)) return [];
    const { id, event, at, cause, ...localFields } = entry;
    const { request, call, copy, nth, ...observedFields } = localFields as typeof localFields &
      Partial<HiddenFields>;
    if (opaqueFields.length === 0 || !('body' in observedFields))
      return [{ entry, text: canonicalJson(observedFields) }];
    const bodyFields = Object.entries(observedFields.body ?? {}).filter(
      ([name]) => !opaqueFields.includes(name),
    );
    return [{ entry, text: canonicalJson({ ...observedFields, body: Object.fromEntries(bodyFields) }) }];
  });
}

/** Returns the first entries by which a node can distinguish two runs, or null. */
export function findLocalDivergence(
  left: readonly Entry[],
  right: readonly Entry[],
  node: string,
  opaqueFields: readonly string[] = [],
): { readonly left: Entry | null; readonly right: Entry | null } | null {
  const [a, b] = [getObservations(left, node, opaqueFields), getObservations(right, node, opaqueFields)];
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    if (a[i]?.text !== b[i]?.text) return { left: a[i]?.entry ?? null, right: b[i]?.entry ?? null };
  }
  return null;
}

export type QuestionOf<K extends Question['kind']> = Extract<Question, { kind: K }>;

/** The question kinds that this module grades. The others have their own modules, which pages load on demand. */
export type KeyedQuestion = QuestionOf<'predict' | 'order' | 'diagnose' | 'adversary'>;

/** The result of one check. */
export interface CheckOutcome extends CheckResult {
  readonly check: Check;
}

interface OptionKey {
  readonly id: string;
  readonly isCorrect: boolean;
  readonly outcomes: readonly CheckOutcome[];
  /** The run in which a wrong option would be correct, and where it diverges from the actual run. */
  readonly counterfactual: {
    readonly run: FinishedRun;
    readonly isCorrect: boolean;
    readonly divergence: Divergence | null;
  } | null;
}

interface CandidateKey {
  readonly id: string;
  /** True if the node observes the same events as in the question's run. */
  readonly isConsistent: boolean;
  /** The first entries by which the node can distinguish the runs, or null. */
  readonly divergence: Divergence | null;
}

export type AnswerKey =
  | { readonly kind: 'predict'; readonly run: FinishedRun; readonly options: readonly OptionKey[] }
  | {
      readonly kind: 'order';
      readonly run: FinishedRun;
      /** The trace entry of each event, or null if it never occurs. */
      readonly events: readonly { readonly id: string; readonly entry: Entry | null }[];
      /** All pairs of event ids ordered by happens-before. */
      readonly before: readonly (readonly [earlier: string, later: string])[];
    }
  | {
      readonly kind: 'diagnose';
      readonly run: FinishedRun;
      readonly candidates: readonly CandidateKey[];
    }
  | { readonly kind: 'adversary'; readonly run: FinishedRun; readonly outcomes: readonly CheckOutcome[] };

/**
 * Runs a question's variants and returns its key.
 * @throws {SimulationError} If a variant is invalid.
 */
export function computeAnswerKey(
  question: KeyedQuestion,
  scenario: Scenario,
  module: ProtocolModule,
  run: (variant: Variant) => FinishedRun = (variant) => runToEnd(scenario, module, variant),
): AnswerKey {
  const baseRun = run(question.variant);
  const evaluateAll = (checks: readonly Check[], target: FinishedRun): readonly CheckOutcome[] =>
    checks.map((check) => ({ check, ...evaluateCheck(check, target, scenario, module) }));
  switch (question.kind) {
    case 'predict':
      return {
        kind: 'predict',
        run: baseRun,
        options: question.options.map((option) => {
          const outcomes = evaluateAll(option.checks, baseRun);
          const alternative =
            option.counterfactual && 'variant' in option.counterfactual
              ? option.counterfactual.variant
              : null;
          const alternativeRun = alternative && run(alternative);
          return {
            id: option.id,
            isCorrect: outcomes.every((outcome) => outcome.holds),
            outcomes,
            counterfactual: alternative &&
              alternativeRun && {
                run: alternativeRun,
                isCorrect: evaluateAll(option.checks, alternativeRun).every((outcome) => outcome.holds),
                divergence: findVariantDivergence(scenario, module, question.variant, alternative),
              },
          };
        }),
      };
    case 'order': {
      const events = question.events.map(({ id, when }) => ({ id, entry: findMatch(when, baseRun.trace) }));
      const occurredEvents = events.flatMap(({ id, entry }) => (entry ? [{ id, entry }] : []));
      const pairs = findOrderedPairs(
        baseRun.trace,
        occurredEvents.map((e) => e.entry),
      );
      const before = pairs.map(
        ([i, j]) => [occurredEvents[i]?.id ?? '', occurredEvents[j]?.id ?? ''] as const,
      );
      return { kind: 'order', run: baseRun, events, before };
    }
    case 'diagnose': {
      const getTrace = ({ trace }: FinishedRun) => trace.filter(({ at }) => at <= (question.untilUs ?? at));
      const candidates = question.candidates.map(({ id, variant }) => {
        const divergence = findLocalDivergence(
          getTrace(baseRun),
          getTrace(run(variant)),
          question.node,
          question.opaqueFields,
        );
        return { id, isConsistent: divergence === null, divergence };
      });
      return {
        kind: 'diagnose',
        run: baseRun,
        candidates,
      };
    }
    case 'adversary':
      return { kind: 'adversary', run: baseRun, outcomes: evaluateAll(question.goal, baseRun) };
  }
}

/** Checks a finished run against the goal of a question. */
export function gradeRun(
  goal: readonly Check[],
  run: FinishedRun,
  scenario: Scenario,
  module: ProtocolModule,
): { readonly isMet: boolean; readonly outcomes: readonly CheckOutcome[] } {
  const outcomes = goal.map((check) => ({ check, ...evaluateCheck(check, run, scenario, module) }));
  return { isMet: outcomes.every((outcome) => outcome.holds), outcomes };
}
