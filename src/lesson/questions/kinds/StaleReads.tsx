/** Asks the learner to mark the stale reads in a history, or to say that there are none. */

import { useMemo } from 'react';
import type { QuestionOf } from '#/course/grading/answer-key';
import type { ReadKey, StaleReadsKey } from '#/course/grading/stale-reads';
import { computeStaleReadsKey, gradeStaleReads } from '#/course/grading/stale-reads';
import { formatOperation, type OperationMark } from '#/figure';
import { Checkbox } from '#/ui';
import { useLesson } from '../../page/LessonContext';
import card from '../Card.module.css';
import { QuestionFrame } from '../QuestionFrame';
import { useQuestion } from '../use-question';
import styles from './kinds.module.css';
import { getTimeFormatter, QuestionHistoryView } from './QuestionHistoryView';

const createStaleMark = (writeCount: number): OperationMark => ({
  words: `stale by ${writeCount} ${writeCount === 1 ? 'write' : 'writes'}`,
  look: 'stale',
});

const quoteOperation = ({ history }: StaleReadsKey, number: number): string => {
  const op = history.operations[number - 1];
  return op ? `“${formatOperation(op)}” (${number})` : String(number);
};

const formatList = (items: readonly string[]): string =>
  items.length < 2 ? (items[0] ?? '') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;

const describeSource = (read: ReadKey, key: StaleReadsKey): string =>
  read.sourceWrite === null
    ? 'what was there at first'
    : `what ${quoteOperation(key, read.sourceWrite)} wrote`;

function explainStaleRead(read: ReadKey, key: StaleReadsKey): string {
  const newer = formatList(read.missedWrites.map((number) => quoteOperation(key, number)));
  const verbPhrase = read.missedWrites.length === 1 ? 'had begun and ended' : 'had each begun and ended';
  const after = read.sourceWrite === null ? '' : ' after that write was over and';
  return `${createStaleMark(read.missedWrites.length).words}. It returned ${describeSource(read, key)}; ${newer} ${verbPhrase}${after} before it began.`;
}

function explainFreshRead(read: ReadKey, key: StaleReadsKey): string {
  const { operations } = key.history;
  const op = operations[read.read - 1];
  const sourceWrite = read.sourceWrite === null ? null : operations[read.sourceWrite - 1];
  // Concurrent writes that would have made the read stale if they had completed before it began.
  const concurrentWrites = operations.flatMap((other, i) => {
    const isWrite = other.type === 'write' || other.type === 'put' || other.type === 'cas';
    if (!op || !isWrite || other === sourceWrite || other.key !== op.key || other.outcome === 'failed')
      return [];
    const startsBetween =
      other.start < op.start && (sourceWrite === null || (sourceWrite?.end ?? Infinity) < other.start);
    return startsBetween && (other.end === null || other.end >= op.start) ? [quoteOperation(key, i + 1)] : [];
  });
  if (concurrentWrites.length === 0)
    return `not stale. Nothing newer than ${describeSource(read, key)} was over when it began.`;
  const verb = concurrentWrites.length === 1 ? 'was' : 'were';
  return `not stale. ${formatList(concurrentWrites)} ${verb} not over when it began; it would be stale if ${concurrentWrites.length === 1 ? 'that write' : 'one of them'} had been.`;
}

const emptyAnswer = { reads: [] as readonly number[], none: false };

export function StaleReads({ question }: { question: QuestionOf<'stale-reads'> }) {
  const { simulator } = useLesson();
  const key = useMemo(
    () => computeStaleReadsKey(question, simulator.module, simulator.runToEnd),
    [question, simulator],
  );
  const controller = useQuestion(
    question,
    (answer) => answer.kind === 'stale-reads' && gradeStaleReads(key, answer).isCorrect,
  );
  const { reads, none: claimsNone } =
    controller.answer?.kind === 'stale-reads' ? controller.answer : emptyAnswer;
  const { operations } = key.history;
  const formatTime = getTimeFormatter(question.subject);

  function toggle(read: number, isChecked: boolean): void {
    const others = reads.filter((other) => other !== read);
    const nextReads = isChecked ? [...others, read].sort((a, b) => a - b) : others;
    controller.choose({ kind: 'stale-reads', reads: nextReads, none: false });
  }

  const marks: Record<number, OperationMark> = {};
  if (controller.isRevealed) {
    for (const { read, missedWrites } of key.reads)
      if (missedWrites.length > 0) marks[read] = createStaleMark(missedWrites.length);
  } else for (const read of reads) marks[read] = { words: 'marked', look: 'marked' };

  const getOperationLabel = (number: number) => {
    const op = operations[number - 1];
    return op ? `${number}, ${formatOperation(op)} by ${op.process}` : String(number);
  };

  return (
    <QuestionFrame
      question={question}
      controller={controller}
      task="Mark the stale reads"
      prompt={
        <p className={card.question} id={`ask-${question.id}`}>
          {question.question}
        </p>
      }
      asksConfidence
      validationError={
        reads.length === 0 && !claimsNone ? 'Mark the stale reads, or say that none of them is stale.' : null
      }
      variant={'run' in question.subject ? question.subject.run : undefined}
      feedback={(heading) => {
        const grade = gradeStaleReads(key, { reads, none: claimsNone });
        return (
          <>
            <h3 ref={heading} tabIndex={-1} className={card.heading}>
              {grade.isCorrect ? 'These are the stale ones' : 'The times say otherwise'}
            </h3>
            <ul className={styles.verdicts}>
              {key.reads.map((read) => (
                <li key={read.read}>
                  <b>{getOperationLabel(read.read)}:</b>{' '}
                  {read.missedWrites.length > 0 ? explainStaleRead(read, key) : explainFreshRead(read, key)}
                  {grade.missed.includes(read.read) && ' You left it out.'}
                  {grade.extra.includes(read.read) && ' You marked it.'}{' '}
                  {question.notes.find((note) => note.read === read.read)?.because}
                </li>
              ))}
            </ul>
            <p>{question.reason}</p>
          </>
        );
      }}
    >
      <QuestionHistoryView
        display={key}
        subject={question.subject}
        marks={marks}
        onPress={
          controller.isRevealed
            ? undefined
            : (number) => key.reads.some((r) => r.read === number) && toggle(number, !reads.includes(number))
        }
      />
      <fieldset
        className={styles.group}
        disabled={controller.isRevealed}
        aria-labelledby={`ask-${question.id}`}
      >
        {key.reads.map(({ read }) => {
          const op = operations[read - 1];
          return (
            <Checkbox
              key={read}
              label={getOperationLabel(read)}
              hint={
                op && op.end !== null ? `from ${formatTime(op.start)} to ${formatTime(op.end)}` : undefined
              }
              checked={reads.includes(read)}
              onChange={(isChecked) => toggle(read, isChecked)}
            />
          );
        })}
        <Checkbox
          className={styles.noneOption}
          label="None of them is stale."
          checked={claimsNone}
          onChange={(isChecked) => controller.choose({ kind: 'stale-reads', reads: [], none: isChecked })}
        />
      </fieldset>
    </QuestionFrame>
  );
}
