/** The answer key and grading of `fill-clocks` questions. */

import {
  type ClockError,
  type ClockStep,
  clockErrors,
  questionClocks,
  type Row,
  runClockScript,
} from '../question-clocks';
import type { QuestionOf } from '../schema/quiz';

type FillClocks = QuestionOf<'fill-clocks'>;

/** The learner's input by event id. Empty cells are null. */
export type Cells = Readonly<Record<string, readonly (number | null)[]>>;

interface EventKey {
  readonly id: string;
  readonly row: Row;
  /** The row that each common mistake produces, where it differs from the correct one. */
  readonly errors: Partial<Readonly<Record<ClockError, Row>>>;
}

export interface FillClocksKey {
  /** The heading of each number in a row. */
  readonly columns: readonly string[];
  /** In script order. */
  readonly events: readonly EventKey[];
  /** Ids of the events that the learner fills in. */
  readonly blankIds: readonly string[];
}

const rowsEqual = (a: readonly (number | null)[] | undefined, b: Row): boolean =>
  a !== undefined && a.length === b.length && a.every((n, i) => n === b[i]);

export function computeFillClocksKey(question: FillClocks): FillClocksKey {
  const { clock, nodes, events, prefilled } = question;
  const { rules, columns, toRow, errors } = questionClocks[clock];
  const steps = runClockScript(rules, nodes, events);
  return {
    columns: columns(nodes),
    blankIds: events.map((e) => e.id).filter((id) => !prefilled.includes(id)),
    events: events.map((event, i) => {
      const step = steps[i] as ClockStep<unknown>;
      const correctRow = toRow(step.timestamp, nodes);
      const clockContext = { node: event.node, wall: event.wallMs ?? 0 };
      const mistakes = clockErrors.flatMap((name) => {
        const timestamp = errors[name]?.(step, clockContext) ?? null;
        const mistakenRow = timestamp === null ? correctRow : toRow(timestamp, nodes);
        return rowsEqual(mistakenRow, correctRow) ? [] : [[name, mistakenRow] as const];
      });
      return { id: event.id, row: correctRow, errors: Object.fromEntries(mistakes) };
    }),
  };
}

export interface RowGrade {
  readonly id: string;
  readonly isCorrect: boolean;
  readonly answer: readonly (number | null)[];
  readonly row: Row;
  /** The common mistake that explains the answer, if any. */
  readonly error: ClockError | null;
  /** True if the answer is wrong only because an earlier answer was. */
  readonly isFollowOnError: boolean;
}

/** Returns a grade for each event that the learner fills in. */
export function gradeFillClocks(question: FillClocks, key: FillClocksKey, cells: Cells): readonly RowGrade[] {
  const { rules, toRow, fromRow } = questionClocks[question.clock];
  const { nodes, events } = question;
  const getAnswer = (i: number): readonly number[] | null => {
    const answer = cells[events[i]?.id ?? ''];
    return answer && key.blankIds.includes(events[i]?.id ?? '') && answer.every((n) => n !== null)
      ? (answer as readonly number[])
      : null;
  };
  const learnerSteps = runClockScript(rules, nodes, events, (i) => {
    const answer = getAnswer(i);
    return answer === null ? null : fromRow(answer, nodes);
  });
  return key.events.flatMap(({ id, row: correctRow, errors }, i) => {
    if (!key.blankIds.includes(id)) return [];
    const answer = cells[id] ?? key.columns.map(() => null);
    const isCorrect = rowsEqual(answer, correctRow);
    const error = isCorrect
      ? undefined
      : clockErrors.find((name) => errors[name] && rowsEqual(answer, errors[name]));
    const isFollowOnError =
      !isCorrect && rowsEqual(answer, toRow((learnerSteps[i] as ClockStep<unknown>).timestamp, nodes));
    return [
      {
        id,
        isCorrect,
        answer,
        row: correctRow,
        error: isFollowOnError ? null : (error ?? null),
        isFollowOnError,
      },
    ];
  });
}
