/** What `lab check` tells people of each thing that a file held. */

import type { z } from 'zod';
import type { HistoryOperation, Judgement, ModelName } from '#/checkers';
import type { Unreadable } from '#/history/place';
import type { ReadHistory } from '#/history/sense';
import type { Choice, Remark } from '#/history/wishes';
import { columns } from '../answer';
import type { checkOutput } from '../output';

export type Results = ReadonlyMap<ModelName, Judgement>;
type Clocks = NonNullable<z.infer<typeof checkOutput>[number]['clocks']>;

const FROM: Readonly<Record<ReadHistory['objectFrom'], string>> = {
  asked: 'as --model says',
  file: 'as the file says',
  operations: 'guessed from the operations; --model names another',
};

/** How another reading is asked for: its words, and the flag. */
export function choiceText({ label, wishes }: Choice): string {
  const flags = Object.entries(wishes).map(
    ([name, value]) => `--${name === 'object' ? 'model' : name} ${value}`,
  );
  return `${label}: ${flags.join(' ')}`;
}

const remarkText = ({ text, choice }: Remark): string =>
  `  ${text}${choice === undefined ? '' : ` ${choiceText(choice)}`}`;

export const linesOfUnjudged = (name: string, { reason, choices = [] }: Unreadable): readonly string[] => [
  `${name}: not judged`,
  `  ${reason}`,
  ...choices.map((choice) => `  ${choiceText(choice)}`),
  '',
];

export const linesOfClocks = (
  name: string,
  { hosts, events, ordered, concurrent, longestChain, missing }: Clocks,
): readonly string[] => [
  `${name}: a log with clocks, ${hosts} hosts and ${events} events`,
  `  Of all pairs of events ${ordered} are ordered, one before the other, and ${concurrent} are concurrent.`,
  `  The longest chain of causes has ${missing > 0 ? 'at least ' : ''}${longestChain} events.`,
  ...(missing > 0 ? [`  The clocks count ${missing} events that the log does not have.`] : []),
  '',
];

export function linesOfHistory(
  { history, object, objectFrom, remarks }: ReadHistory,
  results: Results,
): readonly string[] {
  const { name, initial, operations } = history;
  const count = `${operations.length} ${operations.length === 1 ? 'operation' : 'operations'}`;
  const table = columns(
    [...results].map(([model, { verdict, reason }]) => [
      `  ${model}`,
      verdict === 'violated' ? 'VIOLATED' : verdict,
      reason,
    ]),
  );
  const rows = [...results.values()].flatMap((judgement, i) => [
    table[i] ?? '',
    ...blamed(history.operations, judgement),
  ]);
  return [
    `${name}: ${count} on a ${object} (${FROM[objectFrom]}), at first ${JSON.stringify(initial)}`,
    ...remarks.map(remarkText),
    ...rows,
    '',
  ];
}

/** The operations to blame, a line each. */
function blamed(
  operations: readonly HistoryOperation[],
  { operations: indices }: Judgement,
): readonly string[] {
  const rows = indices.map((index) => {
    const op = operations[index] as HistoryOperation;
    const where = op.line === undefined ? `ops[${index}]` : `line ${op.line}`;
    return [`      ${where}`, op.process, asked(op), `from ${op.start} to ${op.end ?? 'unknown'}`];
  });
  return columns(rows);
}

function asked({ type, key, value, result }: HistoryOperation): string {
  const of = value === undefined ? '?' : JSON.stringify(value);
  return `${type}(${key === undefined ? '' : `${key}, `}${of})${result === undefined ? '' : `: ${JSON.stringify(result)}`}`;
}
