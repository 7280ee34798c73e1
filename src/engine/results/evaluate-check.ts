import type { ProtocolModule } from '#/engine/contracts';
import { formatMeasure } from '#/engine/metrics/measures';
import { computeMeasure } from '#/engine/metrics/totals';
import type { FinishedRun } from '#/engine/runs/finished-run';
import type { Check } from '#/engine/scenario/schema/check';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import {
  canonicalJson,
  countMatches,
  type Entry,
  findMatch,
  type OperationRecord,
  SimulationError,
} from '#/engine/sim';
import { formatCallId, formatFacts, formatFrequency, outcomeLabels } from './format-check';
import { judgeRun } from './judge-run';
import { formatResult, getResult } from './result';

export interface CheckResult {
  readonly holds: boolean;
  /** Describes what the run showed, for error messages and feedback. */
  readonly actual: string;
  /** What a number, count or measure check found. */
  readonly value?: number;
}

/**
 * Evaluates a check on a finished run.
 * @throws {SimulationError} If the check names an unknown fact or property, or an invalid interval, or needs a discarded
 * trace.
 */
export function evaluateCheck(
  check: Check,
  run: FinishedRun,
  scenario: Scenario,
  module: ProtocolModule,
): CheckResult {
  if ('measure' in check) return evaluateMeasureCheck(check, run);
  if ('facts' in check) {
    const facts = judgeRun(scenario, module, run).getFacts(Object.keys(check.facts));
    return { holds: canonicalJson(facts) === canonicalJson(check.facts), actual: formatFacts(facts) };
  }
  if ('status' in check) {
    const result = getResult(scenario, module, run);
    return {
      holds: result.status === check.status && (check.harm ?? result.harm) === result.harm,
      actual: formatResult(result).replace(/\.$/, ''),
    };
  }
  if ('number' in check) {
    const { numbers } = getResult(scenario, module, run);
    const value = Object.hasOwn(numbers, check.number) ? numbers[check.number] : undefined;
    if (typeof value !== 'number') throw new SimulationError(formatUnknownNumber(check.number, numbers));
    return { holds: isInRange(check, value), actual: `${check.number}: ${value}`, value };
  }
  if ('count' in check) {
    const value = countMatches(check.count, run.trace);
    return { holds: isInRange(check, value), actual: formatFrequency(value), value };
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
    const list = run.view.nodes.find((value) => value.id === check.node)?.durable[check.list];
    const value = Array.isArray(list) ? list.length : 0;
    return { holds: value === check.length, actual: `${value} in ${check.list} of ${check.node}` };
  }
  if ('operation' in check) return evaluateOperationCheck(check, run.operations);
  return evaluatePropertyCheck(check, run, scenario, module);
}

/** Checks a property of the scenario's spec. With nothing to check, it neither holds nor is violated. */
function evaluatePropertyCheck(
  { property, holds }: Extract<Check, { property: string }>,
  run: FinishedRun,
  scenario: Scenario,
  module: ProtocolModule,
): CheckResult {
  const violation = judgeRun(scenario, module, run).findViolation(property);
  if (violation !== null) return { holds: !holds, actual: violation.replace(/\.$/, '') };
  const { properties } = getResult(scenario, module, run);
  return properties.some((other) => other.property === property && other.verdict === 'ok')
    ? { holds, actual: 'it holds' }
    : { holds: false, actual: 'there was nothing to check' };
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

export const isInRange = ({ is: exact, atLeast, atMost }: Range, value: number): boolean =>
  (exact === undefined || value === exact) &&
  (atLeast === undefined || value >= atLeast) &&
  (atMost === undefined || value <= atMost);

function formatUnknownNumber(name: string, numbers: Readonly<Record<string, number>>): string {
  const names = Object.keys(numbers);
  return `No number is called ${name} at the end of this run. There are: ${names.join(', ') || 'none'}.`;
}

function evaluateOperationCheck(
  { operation, returned, outcome }: Extract<Check, { operation: string }>,
  operations: readonly OperationRecord[],
): CheckResult {
  const op = operations.find(({ call }) => call === operation);
  if (!op) return { holds: false, actual: `no call has the id ${operation}` };
  const value = op.observation?.as === 'value' ? canonicalJson(op.observation.value) : null;
  const holds =
    (returned === undefined || value === canonicalJson(returned)) &&
    (outcome === undefined || op.outcome === outcome);
  const reply = value === 'true' && returned === undefined ? 'it succeeds' : `the reply is ${value}`;
  const actual = value === null ? outcomeLabels[op.outcome] : reply;
  return { holds, actual: `${formatCallId(operation)}: ${actual}` };
}

function evaluateMeasureCheck(
  { measure, node, from, to, atLeast, atMost }: Extract<Check, { measure: string }>,
  { metrics }: FinishedRun,
): CheckResult {
  if (metrics === null) return { holds: false, actual: 'the protocol reports no load metrics' };
  if (atLeast === undefined && atMost === undefined)
    throw new SimulationError(`${measure} has no bound: set atLeast or atMost.`);
  if (from >= to || from % metrics.widthUs !== 0 || to % metrics.widthUs !== 0) {
    throw new SimulationError(
      `A measured interval must be a non-empty range of whole ${metrics.widthUs / 1000} ms buckets.`,
    );
  }
  const value = computeMeasure(metrics, measure, from, to, node);
  if (value === null) return { holds: false, actual: 'there was nothing to measure' };
  const holds = (atLeast === undefined || value >= atLeast) && (atMost === undefined || value <= atMost);
  return { holds, actual: formatMeasure(measure, value), value };
}
