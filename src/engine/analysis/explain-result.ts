/** Finds the faults that cause a result, by running the scenario again without some of them. */

import type { ProtocolModule, Subject } from '#/engine/contracts';
import { formatCause } from '#/engine/presentation/format-command';
import { createSnapshot, getResult, getSpec, type Result } from '#/engine/results/result';
import { type FullRun, simulateFullRun } from '#/engine/runs/full-run';
import { buildConfig } from '#/engine/scenario/build-config';
import type { TimedCommand } from '#/engine/scenario/faults';
import { getInitialKnobValue, type Scalar } from '#/engine/scenario/knobs';
import type { Knob, Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { ddmin } from '#/engine/search/shrink/ddmin';
import { type Command, SimulationError, type Step } from '#/engine/sim';
import { formatList, formatTimes } from '#/engine/text';

/** The inputs of a run. */
export interface RunInputs {
  readonly scenario: Scenario;
  readonly variant?: Variant;
  /** The user's commands, in order. */
  readonly steps?: readonly (Step | TimedCommand)[];
}

export interface ExplainedResult extends Result {
  /** A minimal set of faults that is enough to cause the result, as clauses: "Shop crashed". */
  readonly causes: readonly string[];
}

interface Fault {
  /** The script item, step or knob that injects it. */
  readonly source: object;
  readonly clause: string;
  /** The node that it crashes, if any. */
  readonly crashedNode?: string;
}

/** With more faults than this, the search takes too long and its answer is too long to read. */
const MAX_FAULTS = 24;
const MAX_NAMED_CAUSES = 3;
/** From this many requests on, any change to a run shifts their number a little. */
const BULK_SIZE = 20;

/** Whether two results are the same kind of failure, whatever its size. */
function isSameKind(a: Result, b: Result): boolean {
  if (a.status !== b.status || a.harm !== b.harm || a.property !== b.property) return false;
  // An unanswered payment that charged nothing is another result than one that charged the card.
  return Boolean(a.effects) === Boolean(b.effects);
}

/** Whether two results are the same failure, of the same requests. */
function isSameResult(a: Result, b: Result): boolean {
  if (!isSameKind(a, b)) return false;
  const [size, otherSize] = [a.involved.length, b.involved.length];
  if (size >= BULK_SIZE) return Math.abs(size - otherSize) <= size / 10;
  // Times and positions shift with every fault, so they are left out.
  const describe = (subject: Subject) => `${subject.node} ${'index' in subject ? subject.name : subject.id}`;
  return a.involved.map(describe).sort().join() === b.involved.map(describe).sort().join();
}

function describeKnob({ label, kind, isClause }: Knob, value: Scalar): string {
  if (kind === 'switch') return `“${label}” is ${value ? 'on' : 'off'}`;
  if (Array.isArray(kind)) {
    const chosen = kind.find((option) => option.value === value)?.label;
    return isClause ? `${label} ${chosen}` : `“${label}” is set to “${chosen}”`;
  }
  return `“${label}” is ${`${value} ${kind.unit}`.trim().replace('-', '−').replace(' ×', '×')}`;
}

/** Lists a run's faults. The scenario's own come first, so that the search prefers to blame them. */
function listFaults({ scenario, variant = {}, steps = [] }: RunInputs, module: ProtocolModule): Fault[] {
  const fromCommand = (source: {
    readonly command: unknown;
    readonly label?: string | undefined;
  }): Fault[] => {
    const command = source.command as Command;
    const clause = source.label ?? formatCause(command, scenario);
    if (clause === null) return [];
    return [{ source, clause, ...(command.verb === 'crash' && { crashedNode: command.node }) }];
  };
  // A knob can switch a timed fault off, which leaves it out of the simulator's script.
  const isInScript = (item: NonNullable<Scenario['script']>[number]) =>
    Boolean(buildConfig({ ...scenario, script: [item] }, module, { ...variant, script: [] }).script?.length);
  const knobs = scenario.knobs.flatMap((knob) => {
    const value = getInitialKnobValue(knob, variant.knobs);
    const { bind, healthy } = knob;
    // The script items that a knob adjusts or selects stand for it.
    const isScripted =
      'scripted' in bind ||
      ('param' in bind && scenario.script?.some((item) => 'only' in item && item.only?.param === bind.param));
    const isFault = healthy !== undefined && value !== healthy && !isScripted;
    return isFault ? [{ source: knob, clause: describeKnob(knob, value) }] : [];
  });
  return [
    ...(scenario.script ?? []).filter(isInScript).flatMap(fromCommand),
    ...knobs,
    ...(variant.script ?? []).flatMap(fromCommand),
    ...steps.flatMap((step) => fromCommand(step)),
  ];
}

function simulateWithout(
  { scenario, variant = {}, steps = [] }: RunInputs,
  module: ProtocolModule,
  removed: ReadonlySet<object>,
): FullRun {
  const keep = <Item extends object>(items: readonly Item[] = []) =>
    items.filter((item) => !removed.has(item));
  const healthyKnobs = scenario.knobs
    .filter((knob) => removed.has(knob))
    .map(({ id, healthy }) => [id, healthy]);
  return simulateFullRun(
    { ...scenario, script: keep(scenario.script) },
    module,
    {
      ...variant,
      script: keep(variant.script),
      knobs: { ...variant.knobs, ...Object.fromEntries(healthyKnobs) },
    },
    // Event indexes shift when a fault is removed, but times stay.
    keep(steps).map(({ at, command }) => ({ at, command })),
  );
}

const formatNoChange = (isDelayed: boolean): string =>
  isDelayed ? 'The added fault only delays this.' : 'The added fault doesn’t change this.';

function formatCauses(causes: readonly string[]): string {
  if (causes.length === 0) return 'This happens even without a fault.';
  const hidden = causes.length - MAX_NAMED_CAUSES;
  const named = hidden > 1 ? [...causes.slice(0, MAX_NAMED_CAUSES), `${hidden} more faults`] : causes;
  return `Cause: ${formatList(named)}.`;
}

/**
 * Adds the reason to the result of a finished run: a set of faults that is enough to cause the same result, and
 * from which none can be removed. Simulates the run a few times for each fault, and yields before each time.
 * A result that is `ok`, or has no faults or very many, is returned without a reason.
 */
function* findCauses(
  inputs: RunInputs,
  module: ProtocolModule,
  result: Result,
): Generator<undefined, ExplainedResult> {
  const faults = result.hasEnded && result.status !== 'ok' ? listFaults(inputs, module) : [];
  if (faults.length === 0 || faults.length > MAX_FAULTS) return { ...result, causes: [] };
  const { scenario } = inputs;
  let smallestRun: FullRun | undefined;
  const simulateWith = (kept: readonly Fault[]) =>
    simulateWithout(
      inputs,
      module,
      new Set(faults.flatMap((fault) => (kept.includes(fault) ? [] : fault.source))),
    );
  /** Returns the run with only these faults, or null if it fails the test. */
  const simulateIf = (kept: readonly Fault[], test: (run: FullRun) => boolean): FullRun | null => {
    try {
      const run = simulateWith(kept);
      return test(run) ? run : null;
    } catch (error) {
      // A run that only a removed fault kept within the simulator's limits shows nothing.
      if (error instanceof SimulationError) return null;
      throw error;
    }
  };
  const reproduce = (kept: readonly Fault[]) =>
    simulateIf(kept, (run) => isSameResult(result, getResult(scenario, module, run)));
  const needed = yield* ddmin(faults.toReversed(), (kept) => {
    const run = reproduce(kept);
    smallestRun = run ?? smallestRun;
    return run !== null;
  });
  const spec = getSpec(scenario, module);
  // A client's crash removes its requests from the sentence, which doesn't make it the cause of the violation.
  let blamed = needed;
  for (const fault of result.status === 'violated' ? needed : []) {
    const node = scenario.nodes.find(({ id }) => id === fault.crashedNode);
    if (!node || spec.requests.serverRoles?.includes(node.role)) continue;
    yield;
    const others = blamed.filter((other) => other !== fault);
    const isClientOfSameViolation = (run: FullRun) => {
      const snapshot = createSnapshot(scenario, module, spec, run, true);
      if (!snapshot.requests.some((request) => request.node === node.id)) return false;
      const { harm, property } = getResult(scenario, module, run, true, snapshot);
      return harm === result.harm && property === result.property;
    };
    if (simulateIf(others, isClientOfSameViolation)) blamed = others;
  }
  // A slider that shifts the load changes which requests fail. It is no cause if as many fail without it.
  for (const fault of result.status === 'degraded' && result.involved.length > 0 ? needed : []) {
    if (blamed.length === 1 || !scenario.knobs.some((knob) => knob === fault.source)) continue;
    yield;
    const others = blamed.filter((other) => other !== fault);
    const isAtLeastAsBad = (run: FullRun) => {
      const other = getResult(scenario, module, run);
      return isSameKind(result, other) && other.involved.length >= result.involved.length;
    };
    if (simulateIf(others, isAtLeastAsBad)) blamed = others;
  }
  const clauses = blamed.toReversed().map(({ clause }) => clause);
  const causes = [...new Set(clauses)].map((clause) => {
    const count = clauses.filter((other) => other === clause).length;
    return count > 1 ? `${clause} ${formatTimes(count)}` : clause;
  });
  const assumption =
    blamed.length > 0 &&
    spec.findBrokenAssumption?.(
      spec.measure(createSnapshot(scenario, module, spec, smallestRun ?? simulateWith(needed), true)),
    );

  const added = faults.filter(({ source }) => inputs.steps?.some((step) => step === source));
  let noChangeNote: string | undefined;
  if (added.length > 0 && !added.some((fault) => needed.includes(fault))) {
    const own = faults.filter((fault) => !added.includes(fault));
    yield;
    const baseline = own.length === needed.length && smallestRun ? smallestRun : reproduce(own);
    if (baseline) {
      const isDelayed = result.isAfterRepair && !getResult(scenario, module, baseline).isAfterRepair;
      noChangeNote = formatNoChange(isDelayed);
    }
  }
  const reason = causes.length === 0 && noChangeNote ? null : formatCauses(causes);
  // After "Cause:", the rest of the line would read as another effect of the same faults.
  const hasOtherCause =
    causes.length > 0 && result.detail && smallestRun && !getResult(scenario, module, smallestRun).detail;
  const rest = hasOtherCause ? `Because of another fault: ${result.detail}` : result.detail;
  const detail = [reason, assumption, rest].filter(Boolean).join(' ');
  return { ...result, causes, detail, ...(noChangeNote && { noChangeNote }) };
}

/** Runs `findCauses` to its end. */
export function explainResult(inputs: RunInputs, module: ProtocolModule, result: Result): ExplainedResult {
  const search = findCauses(inputs, module, result);
  for (;;) {
    const next = search.next();
    if (next.done) return next.value;
  }
}
