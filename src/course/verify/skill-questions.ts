/** Verifies the questions that are worked through on a picture. */

import { checkHistory } from '#/engine/checkers';
import { canEnter, listAskedEvents } from '../grading/fill-clocks';
import { nameOperation, worksByEdge } from '../grading/operation-order';
import { describeKey } from '../grading/question-state';
import type { QuestionOf } from '../schema/quiz';
import { failed, failIfAny, type VerificationResult } from './verification-result';

type PointsQuestion = QuestionOf<'linearization-points'>;

const MAX_CLIENTS = 3;
/** As a share of the whole history. On a phone, that is about 44 px. */
const MIN_BAR_SHARE = 0.15;

/** Checks what the picture and the feedback rely on. */
function validateHistory({ initial, operations }: PointsQuestion['subject']): string[] {
  const errors: string[] = [];
  const span =
    Math.max(...operations.map(({ end }) => end)) - Math.min(...operations.map(({ start }) => start));
  const values = [initial, ...operations.filter(({ type }) => type === 'write').map(({ value }) => value)];
  if (new Set(values).size < values.length) errors.push('Give every write a new value.');
  if (new Set(operations.map(({ process }) => process)).size > MAX_CLIENTS)
    errors.push(`Use at most ${MAX_CLIENTS} clients.`);
  for (const op of operations) {
    if (op.end - op.start < MIN_BAR_SHARE * span) errors.push(`${nameOperation(op)} is too short to tap.`);
    if (operations.some(({ start }) => start === op.end))
      errors.push(`${nameOperation(op)} ends just as another bar starts. Let them overlap or part.`);
  }
  return errors;
}

export function verifyLinearizationPoints(question: PointsQuestion): VerificationResult {
  const { subject, expects } = question;
  const errors = validateHistory(subject);
  const operations = subject.operations.map((op) => ({ ...op, outcome: 'ok' as const }));
  const { verdict, reason } = checkHistory(
    { name: question.id, initial: subject.initial, operations },
    subject.object,
    'linearizable',
  );
  if (verdict !== (expects === 'points' ? 'ok' : 'violated'))
    errors.push(`The question expects ${expects}; the checker says: ${reason}`);
  if (worksByEdge(subject, 'start'))
    errors.push('Choosing the bars from left to right works, so the question is trivial.');
  return failIfAny(errors, describeKey(question).join(' '));
}

type FillClocks = QuestionOf<'fill-clocks'>;

/** Checks the preconditions of the clock rules. */
function validateClockScript({ clock, nodes, events, prefilled }: FillClocks): readonly string[] {
  const errors: string[] = [];
  const ids = events.map((e) => e.id);
  const duplicates = ids.filter((id, i) => ids.indexOf(id) < i);
  if (duplicates.length > 0) errors.push(`Two events are called ${duplicates.join(', ')}.`);
  const unknownIds = prefilled.filter((id) => !ids.includes(id));
  if (unknownIds.length > 0) errors.push(`Unknown prefilled events: ${unknownIds.join(', ')}.`);
  if (clock === 'vector' && new Set(nodes.map((node) => node[0])).size < nodes.length)
    errors.push('Give the nodes different initials.');
  const sent = new Set<string>();
  for (const { id, node, kind, message, wallMs } of events) {
    if (!nodes.includes(node)) errors.push(`${id} happens at ${node}, which is not a node.`);
    if ((kind === 'local') !== (message === undefined))
      errors.push(`${id} must have a message if and only if it is a send or a receive.`);
    if (clock === 'hlc' && wallMs === undefined) errors.push(`${id} has no wallMs.`);
    if (kind === 'receive' && !sent.has(message ?? ''))
      errors.push(`${id} receives ${message}, which was never sent.`);
    if (kind === 'send') {
      if (sent.has(message ?? '')) errors.push(`${message} is sent twice.`);
      sent.add(message ?? '');
    }
  }
  return errors;
}

/** Finds arrows that would seem to end at another event. The picture spaces both events and nodes evenly. */
function validateArrows({ nodes, events }: FillClocks): readonly string[] {
  const points = events.map((event, row) => ({ ...event, row, lane: nodes.indexOf(event.node) }));
  return points.flatMap((end) => {
    const start = points.find(({ kind, message }) => kind === 'send' && message === end.message);
    if (end.kind !== 'receive' || !start) return [];
    return points
      .filter(({ row, lane }) => {
        const share = (lane - start.lane) / (end.lane - start.lane);
        return share > 0 && share < 1 && Math.abs(start.row + share * (end.row - start.row) - row) < 0.5;
      })
      .map(
        ({ id }) =>
          `The arrow from ${start.id} to ${end.id} runs through ${id}. Reorder the nodes or events.`,
      );
  });
}

export function verifyFillClocks(question: FillClocks): VerificationResult {
  const scriptErrors = validateClockScript(question);
  if (scriptErrors.length > 0) return failed(scriptErrors.join('\n'));
  const asked = listAskedEvents(question);
  const errors = asked
    .filter(({ row }) => !canEnter(question, row))
    .map(({ id }) => `The timestamp of ${id} is too large for the keypad.`);
  if (asked.length < 2) errors.push('There are fewer than two events to fill in.');
  errors.push(...validateArrows(question));
  return failIfAny(errors, `${describeKey(question).join('; ')}.`);
}
