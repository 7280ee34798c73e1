/** Runs a scenario to its end and evaluates checks on the result. */

import type { ProtocolModule } from '#/protocols';
import {
  canonicalJson,
  countMatches,
  type Entry,
  findMatch,
  type OperationRecord,
  SimulationError,
} from '#/sim';
import { formatCallId, formatTimes, outcomeLabels } from './format-check';
import { type FullRun, simulateFullRun } from './full-run';
import { formatMeasure } from './metrics/measures';
import { computeMeasure } from './metrics/totals';
import { getResultNumbers } from './result';
import type { Check } from './schema/check';
import type { Scenario, Variant } from './schema/scenario';

/** A completed run. */
export interface FinishedRun extends FullRun {
  /** Throws on access if `hasTrace` is false. */
  readonly trace: readonly Entry[];
  /** False if the trace was too long to retain. */
  readonly hasTrace: boolean;
}

/** A page holds several runs at once. A minute at 2,000 calls per second has forty times this many entries. */
const MAX_TRACE_ENTRIES = 100_000;

/** Simulates a variant to its end, retaining the trace unless it is very long. */
export const runToEnd = (scenario: Scenario, module: ProtocolModule, variant: Variant = {}): FinishedRun =>
  toFinishedRun(simulateFullRun(scenario, module, variant, [], MAX_TRACE_ENTRIES));

/** Wraps a run so that reading a discarded trace throws. */
export function toFinishedRun({ trace, ...run }: FullRun): FinishedRun {
  if (trace) return { ...run, trace, hasTrace: true };
  return {
    ...run,
    hasTrace: false,
    get trace(): never {
      throw new SimulationError(
        'This run is long, and its trace is not kept: only its end and its load are known.',
      );
    },
  };
}

/**
 * Evaluates a check on a finished run. `actual` describes what the run showed, for error messages and
 * feedback.
 * @throws {SimulationError} If the check names an unknown number or an invalid interval, or needs a discarded
 * trace.
 */
export function evaluateCheck(
  check: Check,
  run: FinishedRun,
  scenario: Scenario,
  module: ProtocolModule,
): { readonly holds: boolean; readonly actual: string } {
  if ('measure' in check) return evaluateMeasureCheck(check, run);
  if ('observed' in check) {
    const observer = module.observers[scenario.observe ?? ''];
    const actual = observer ? observer(run.view) : 'the scenario names no observer';
    return { holds: actual === check.observed, actual };
  }
  if ('number' in check) {
    const numbers = getResultNumbers(scenario, module, run);
    const n = Object.hasOwn(numbers, check.number) ? numbers[check.number] : undefined;
    if (typeof n !== 'number') throw new SimulationError(formatUnknownNumber(check.number, numbers));
    return { holds: isInRange(check, n), actual: `${check.number}: ${n}` };
  }
  if ('count' in check) {
    const n = countMatches(check.count, run.trace);
    return { holds: isInRange(check, n), actual: formatTimes(n) };
  }
  if ('earlier' in check) {
    const first = findMatch(check.earlier, run.trace);
    const later = findMatch(check.later, run.trace);
    return {
      holds: first !== null && later !== null && first.id < later.id,
      actual: formatOrder(first, later),
    };
  }
  if ('list' in check) {
    const list = run.view.nodes.find((n) => n.id === check.node)?.durable[check.list];
    const n = Array.isArray(list) ? list.length : 0;
    return { holds: n === check.length, actual: `${n} in ${check.list} of ${check.node}` };
  }
  if ('operation' in check) return evaluateOperationCheck(check, run.operations);
  const property = module.properties[check.property];
  if (!property) return { holds: false, actual: `there is no property "${check.property}"` };
  const holds = property.holds(run.view, run.operations);
  const explanation = holds ? null : property.explainViolation?.(run.view, run.operations);
  return {
    holds: holds === check.holds,
    actual: holds ? 'it holds' : (explanation ?? 'it does not hold').replace(/\.$/, ''),
  };
}

function formatOrder(first: Entry | null, later: Entry | null): string {
  if (first && later)
    return `the first happened at ${first.at / 1000} ms, the second at ${later.at / 1000} ms`;
  if (!first && !later) return 'neither happened';
  return first ? 'only the first happened' : 'the first never happened';
}

interface Range {
  readonly is?: number | undefined;
  readonly atLeast?: number | undefined;
  readonly atMost?: number | undefined;
}

const isInRange = ({ is: holds, atLeast, atMost }: Range, n: number): boolean =>
  (holds === undefined || n === holds) &&
  (atLeast === undefined || n >= atLeast) &&
  (atMost === undefined || n <= atMost);

function formatUnknownNumber(name: string, numbers: Readonly<Record<string, unknown>>): string {
  const names = Object.keys(numbers).filter((key) => typeof numbers[key] === 'number');
  return `No number is called ${name} at the end of this run. There are: ${names.join(', ') || 'none'}.`;
}

function evaluateOperationCheck(
  { operation, returned, outcome }: Extract<Check, { operation: string }>,
  operations: readonly OperationRecord[],
): { readonly holds: boolean; readonly actual: string } {
  const op = operations.find(({ call }) => call === operation);
  if (!op) return { holds: false, actual: `no call has the id ${operation}` };
  const value = op.seen?.as === 'value' ? canonicalJson(op.seen.value) : null;
  const holds =
    (returned === undefined || value === canonicalJson(returned)) &&
    (outcome === undefined || op.outcome === outcome);
  const actual = value === null ? outcomeLabels[op.outcome] : `the reply is ${value}`;
  return { holds, actual: `${formatCallId(operation)}: ${actual}` };
}

function evaluateMeasureCheck(
  { measure, node, from, to, atLeast, atMost }: Extract<Check, { measure: string }>,
  { metrics }: FinishedRun,
): { readonly holds: boolean; readonly actual: string } {
  if (metrics === null) return { holds: false, actual: 'nothing here has workers, and no load is counted' };
  if (atLeast === undefined && atMost === undefined)
    throw new SimulationError(`${measure} has no bound to keep.`);
  if (from >= to || from % metrics.widthUs !== 0 || to % metrics.widthUs !== 0) {
    throw new SimulationError(`A time to measure in begins and ends at whole ${metrics.widthUs / 1000} ms.`);
  }
  const value = computeMeasure(metrics, measure, from, to, node);
  if (value === null) return { holds: false, actual: 'there was nothing to measure' };
  const holds = (atLeast === undefined || value >= atLeast) && (atMost === undefined || value <= atMost);
  return { holds, actual: formatMeasure(measure, value) };
}
