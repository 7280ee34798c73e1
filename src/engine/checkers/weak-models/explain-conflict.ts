/** Explains violations of the weak models to the user, step by step. */

import { formatProcess, formatQuotedValue, getVerbPhrases } from '../format-operation';
import { type HistoryOperation, isOpen } from '../operation-history';
import { at, type Execution } from './execution';
import type { Conflict, OrderEdge } from './partial-order';

/** Returns `x = 1`, or `1` if the history has no keys. */
const formatContent = (op: HistoryOperation): string =>
  op.key === undefined ? formatQuotedValue(op.value) : `${op.key} = ${formatQuotedValue(op.value)}`;

const getOperation = (execution: Execution, id: number): HistoryOperation =>
  at(execution.history.operations, at(execution.ops, id).index);

const formatAction = (execution: Execution, id: number): string => {
  const op = getOperation(execution, id);
  if (!at(execution.ops, id).isRead) return `wrote ${formatContent(op)}`;
  return op.value === null ? `found ${op.key ?? 'it'} empty` : `read ${formatContent(op)}`;
};

const formatOpProcess = (execution: Execution, id: number): string =>
  formatProcess(getOperation(execution, id));
const formatEvent = (execution: Execution, id: number): string =>
  `${formatOpProcess(execution, id)} ${formatAction(execution, id)}`;
const formatWrite = (execution: Execution, id: number): string =>
  `the write of ${formatContent(getOperation(execution, id))} by ${formatOpProcess(execution, id)}`;

/** Formats a path, such as `P0 wrote x = 1 and then wrote y = 1, P1 read y = 1 and then read x = 0`. */
function formatPath(execution: Execution, steps: readonly OrderEdge[]): string {
  const first = steps[0];
  if (first === undefined) return '';
  let text = formatEvent(execution, first.from);
  for (const { to, kind } of steps) {
    text +=
      kind === 'program' ? ` and then ${formatAction(execution, to)}` : `, ${formatEvent(execution, to)}`;
  }
  return text;
}

/** Returns an earlier operation in the reader's session that is `write` or read its value, if any. */
function findEarlierObservation(execution: Execution, write: number, read: number): number | undefined {
  const { value, key } = at(execution.ops, write);
  const session = execution.sessions.find((ops) => ops.includes(read)) ?? [];
  return session.slice(0, session.indexOf(read)).find((op) => {
    const access = at(execution.ops, op);
    return op === write || (access.isRead && access.value === value && access.key === key);
  });
}

/** Explains how we know that `write` precedes `read`, which returned another value. */
function formatEvidence(execution: Execution, write: number, read: number): string {
  const earlier = findEarlierObservation(execution, write, read);
  return earlier === undefined
    ? `${formatEvent(execution, read)} although ${formatWrite(execution, write)} had come before`
    : `${formatEvent(execution, earlier)} and then ${formatAction(execution, read)}`;
}

const isBaseStep = ({ kind }: OrderEdge): boolean => kind === 'program' || kind === 'read';

/**
 * Formats steps as clauses. Consecutive program-order and reads-from steps share a clause. Every other step
 * gets its own, which cites the read that implies it.
 */
function formatClauses(execution: Execution, steps: readonly OrderEdge[]): string {
  const clauses: string[] = [];
  let baseSteps: OrderEdge[] = [];
  const flush = () => {
    if (baseSteps.length > 0) clauses.push(formatPath(execution, baseSteps));
    baseSteps = [];
  };
  for (const step of steps) {
    if (isBaseStep(step)) {
      baseSteps.push(step);
      continue;
    }
    flush();
    const { from, to, impliedByRead, kind } = step;
    clauses.push(
      kind === 'write-order'
        ? `${formatEvidence(execution, from, impliedByRead)}, so ${formatWrite(execution, from)} comes before ${formatWrite(execution, to)}`
        : `${formatEvent(execution, from)}, so before ${formatWrite(execution, to)}`,
    );
  }
  flush();
  return clauses.join('; ');
}

/** Formats the details of a conflict, without a full stop. */
function formatDetails(execution: Execution, { kind, steps, read }: Conflict): string {
  const [first, second] = steps as readonly [OrderEdge, OrderEdge];
  if (kind === 'initial') {
    const prefix = `${formatEvent(execution, read)}, as it was at first, although`;
    if (steps.length === 1 && first.kind === 'program')
      return `${prefix} it ${formatAction(execution, first.from)} before`;
    return `${prefix} ${formatWrite(execution, first.from)} comes before: ${formatClauses(execution, steps)}`;
  }
  const derivedSteps = steps.filter((step) => !isBaseStep(step));
  const firstDerived = derivedSteps[0];
  if (firstDerived === undefined) {
    if (
      steps.length === 2 &&
      formatOpProcess(execution, first.from) === formatOpProcess(execution, first.to)
    ) {
      const [writeOp, readOp] = first.kind === 'read' ? [first.from, first.to] : [second.from, second.to];
      return `${formatEvent(execution, readOp)} and only after that ${formatAction(execution, writeOp)}, which is where it must have come from`;
    }
    return `each comes before the next, and the last before the first: ${formatPath(execution, steps)}`;
  }
  if (derivedSteps.length > 1 || firstDerived.kind !== 'write-order') return formatClauses(execution, steps);
  const position = steps.indexOf(firstDerived);
  const rest = formatPath(execution, [...steps.slice(position + 1), ...steps.slice(0, position)]);
  return findEarlierObservation(execution, firstDerived.from, firstDerived.impliedByRead) === undefined
    ? `${formatEvent(execution, firstDerived.impliedByRead)} when ${formatWrite(execution, firstDerived.from)} had replaced it (${rest})`
    : `${formatEvidence(execution, firstDerived.from, firstDerived.impliedByRead)}, although ${rest}`;
}

/** Returns a full sentence: the heading, followed by the details of the conflict. */
export function explainConflict(heading: string, execution: Execution, conflict: Conflict): string {
  if (conflict.kind !== 'unwritten') return `${heading}: ${formatDetails(execution, conflict)}.`;
  const { key } = getOperation(execution, conflict.read);
  const keySuffix = key === undefined ? '' : ` to ${key}`;
  return `${formatEvent(execution, conflict.read)}, and nobody wrote it${keySuffix}: no model of reads and writes allows that.`;
}

const MAX_LISTED_OPERATIONS = 8;

/** Explains that the operations have no legal order. If there are few, lists them by process. */
export function explainNoOrder(ops: readonly HistoryOperation[]): string {
  const first = ops[0];
  if (first && ops.length === 1) {
    const keySuffix = first.key === undefined ? '' : ` (${first.key})`;
    return `${formatProcess(first)} ${getVerbPhrases(first)[0]}${keySuffix}, which no order of the operations could give it.`;
  }
  const summary = `No one order of these ${ops.length} operations keeps the order of each process and gives every one of them the answer it got`;
  if (ops.length > MAX_LISTED_OPERATIONS) return `${summary}.`;
  const phrasesByProcess = new Map<string, string[]>();
  for (const op of ops) {
    const [simplePast, participle] = getVerbPhrases(op);
    const keySuffix = op.key === undefined ? '' : ` (${op.key})`;
    const phrase = isOpen(op) ? `may have ${participle}${keySuffix}` : `${simplePast}${keySuffix}`;
    phrasesByProcess.set(formatProcess(op), [...(phrasesByProcess.get(formatProcess(op)) ?? []), phrase]);
  }
  return `${summary}: ${[...phrasesByProcess].map(([process, phrase]) => `${process} ${phrase.join(' and then ')}`).join('; ')}.`;
}
