/**
 * Asks the learner to place a linearization point inside each operation's interval, or to say that no valid
 * placement exists.
 */

import type { RefObject } from 'react';
import { useMemo, useState } from 'react';
import type { QuestionOf } from '#/course/grading/answer-key';
import type { Conflict } from '#/course/grading/linearization-points';
import {
  computeLinearizationPointsKey,
  createColumnScale,
  getPointOrder,
  gradePoints,
  type LinearizationPointsKey,
  type Points,
  type PointsAnswer,
  pointsToTimes,
  type Slot,
} from '#/course/grading/linearization-points';
import { formatValue } from '#/engine/text';
import { formatOperation, type OperationMark } from '#/web/figure';
import { Checkbox, cx, Disclosure } from '#/web/ui';
import { useLesson } from '../../LessonContext';
import card from '../Card.module.css';
import { Explanation } from '../Explanation';
import { QuestionCard } from '../QuestionCard';
import { useQuestion } from '../use-question';
import { Verdict } from '../Verdict';
import styles from './kinds.module.css';
import { PointSlider } from './PointSlider';
import { QuestionHistoryView } from './QuestionHistoryView';

/**
 * Explains a conflict, such as "With your points, operation 4, the read by C, would have returned 1, and it
 * returned 2."
 */
function formatConflict(
  { operation, expected, before: predecessors }: Conflict,
  { history }: LinearizationPointsKey,
): string {
  const op = history.operations[operation - 1];
  if (!op) return '';
  const subject = `operation ${operation}, the ${op.type} by ${op.process},`;
  const names = predecessors.map((operationNumber) =>
    formatOperation(history.operations[operationNumber - 1] as never),
  );
  const context =
    names.length === 0 ? 'Nothing took effect before it.' : `Before it took effect: ${names.join(', ')}.`;
  if (op.type === 'cas') {
    const [expectedText, actualText] =
      expected === true ? ['would have succeeded', 'it failed'] : ['would have failed', 'it succeeded'];
    return `With your points, ${subject} ${expectedText}, but ${actualText}. ${context}`;
  }
  if (expected === undefined) return `With your points, ${subject} could not have happened. ${context}`;
  return `With your points, ${subject} would have returned ${formatValue(expected)}, but it returned ${formatValue(op.value)}. ${context}`;
}

interface PointsFeedbackProps {
  question: QuestionOf<'linearization-points'>;
  answerKey: LinearizationPointsKey;
  answer: PointsAnswer;
  headingRef: RefObject<HTMLHeadingElement | null>;
}

/** Shows the first result that a placement contradicts, why no placement exists, or a valid one. */
function PointsFeedback({ question, answerKey, answer, headingRef }: PointsFeedbackProps) {
  const grade = gradePoints(answerKey, answer);
  const { history, checkResult, witness } = answerKey;
  const conflict = !grade.isCorrect && grade.reason === 'conflict' ? grade.conflict : null;
  const marks: Record<number, OperationMark> = {};
  if (conflict) marks[conflict.operation] = { label: 'not this answer', look: 'blamed' };
  else if (!witness) {
    for (const index of checkResult.operations) marks[index + 1] = { label: 'to blame', look: 'blamed' };
  }
  const displayedPoints = answer.none ? (witness ?? {}) : answer.points;
  const order = getPointOrder(answer.points).join();
  const matchedMistake = answer.none ? undefined : question.nearMisses.find((d) => d.order.join() === order);
  return (
    <>
      <Verdict isCorrect={grade.isCorrect} headingRef={headingRef} />
      {conflict && <p>{formatConflict(conflict, answerKey)}</p>}
      {matchedMistake && <Explanation answer={matchedMistake} />}
      {!grade.isCorrect && grade.reason === 'placement exists' && (
        <p>
          There is a placement. With the points below, every answer is what a single copy would have given.
        </p>
      )}
      <QuestionHistoryView
        questionHistory={answerKey}
        subject={question.subject}
        marks={marks}
        points={pointsToTimes(answerKey, displayedPoints)}
        caption={answer.none ? 'The history' : 'The history, and where your points stand'}
      />
      {grade.isCorrect && grade.order && (
        <p>
          One after the other:{' '}
          {grade.order
            .map((operationNumber) => formatOperation(history.operations[operationNumber - 1] as never))
            .join(', ')}
          . Each answer follows from those before it.
        </p>
      )}
      {!witness && <p>No placement works. {checkResult.reason}</p>}
      {conflict && witness && (
        <Disclosure summary="Show a placement that works" className={card.interactive}>
          <QuestionHistoryView
            questionHistory={answerKey}
            subject={question.subject}
            points={pointsToTimes(answerKey, witness)}
          />
        </Disclosure>
      )}
      <p>{question.reason}</p>
    </>
  );
}

export function LinearizationPoints({ question }: { question: QuestionOf<'linearization-points'> }) {
  const { simulator } = useLesson();
  const answerKey = useMemo(
    () => computeLinearizationPointsKey(question, simulator.module, simulator.runToEnd),
    [question, simulator],
  );
  const controller = useQuestion(
    question,
    (answer) => answer.kind === 'linearization-points' && gradePoints(answerKey, answer).isCorrect,
  );
  const [announcement, setAnnouncement] = useState('');
  const draft = controller.answer?.kind === 'linearization-points' ? controller.answer : null;
  const points: Points = draft && !draft.none ? draft.points : (draft?.points ?? answerKey.start);
  const claimsImpossible = draft?.none ?? false;
  const { operations } = answerKey.history;
  const timeToColumn = useMemo(() => createColumnScale(answerKey), [answerKey]);
  const times = pointsToTimes(answerKey, points);

  const getOperationLabel = (operationNumber: number) => {
    const op = operations[operationNumber - 1];
    return op ? `${operationNumber}, ${formatOperation(op)} by ${op.process}` : String(operationNumber);
  };
  const setPoints = (next: Points) =>
    controller.choose({ kind: 'linearization-points', points: next, none: false });

  function movePoint(slot: Slot, column: number): void {
    setPoints({ ...points, [slot.number]: Math.min(slot.last, Math.max(slot.first, Math.round(column))) });
  }

  function setOmitted({ number: operationNumber, first, last }: Slot, isOmitted: boolean): void {
    const { [operationNumber]: _, ...others } = points;
    setPoints(isOmitted ? others : { ...others, [operationNumber]: Math.round((first + last) / 2) });
    setAnnouncement(
      isOmitted
        ? `${getOperationLabel(operationNumber)} never took effect.`
        : `${getOperationLabel(operationNumber)} took effect.`,
    );
  }

  /** Describes a point's position for screen readers: its rank and its predecessor. */
  function describePosition(operationNumber: number): string {
    const order = Object.entries(points).sort(([, a], [, b]) => a - b);
    const rank = order.findIndex(([n]) => Number(n) === operationNumber);
    const previous = order[rank - 1];
    return `${rank + 1} of ${order.length}${previous ? `, after ${getOperationLabel(Number(previous[0]))}` : ', before all others'}`;
  }

  const omittedMarks: Record<number, OperationMark> = {};
  for (const { number: operationNumber } of answerKey.slots) {
    if (!(operationNumber in points)) omittedMarks[operationNumber] = { label: 'never', look: 'absent' };
  }
  const grade = gradePoints(answerKey, { points, none: claimsImpossible });
  const validationError =
    draft === null
      ? 'Move a point, or say that there is no such placement.'
      : !grade.isCorrect && grade.reason === 'tie'
        ? `${getOperationLabel(grade.operations[0])} and ${getOperationLabel(grade.operations[1])} take effect at the same moment. Move one of them.`
        : null;

  return (
    <QuestionCard
      question={question}
      controller={controller}
      task="Place the linearization points"
      prompt={<p className={card.question}>{question.question}</p>}
      asksConfidence
      validationError={validationError}
      variant={'run' in question.subject ? question.subject.run : undefined}
      feedback={(headingRef) => (
        <PointsFeedback
          question={question}
          answerKey={answerKey}
          answer={{ points, none: claimsImpossible }}
          headingRef={headingRef}
        />
      )}
    >
      {!controller.isRevealed && (
        <>
          <QuestionHistoryView
            questionHistory={answerKey}
            subject={question.subject}
            points={claimsImpossible ? {} : times}
            marks={omittedMarks}
            hidesPointsInPrint
            onDrag={(operationNumber, time) => {
              const slot = answerKey.slots.find((s) => s.number === operationNumber);
              if (slot) movePoint(slot, timeToColumn(time));
            }}
          />
          <p className={card.printOnly}>
            Mark in each bar the moment at which it takes effect. Or is there no such placement?
          </p>
          <fieldset className={cx(styles.group, styles.screenOnly)}>
            <legend>When each takes effect</legend>
            {answerKey.slots.map((slot) => (
              <PointSlider
                key={slot.number}
                slot={slot}
                name={getOperationLabel(slot.number)}
                points={points}
                valueText={describePosition(slot.number)}
                onMove={(column) => movePoint(slot, column)}
                onOmitChange={(isOmitted) => setOmitted(slot, isOmitted)}
              />
            ))}
            <Checkbox
              className={styles.noneOption}
              label="There is no such placement."
              checked={claimsImpossible}
              onChange={(isChecked) =>
                controller.choose({ kind: 'linearization-points', points, none: isChecked })
              }
            />
          </fieldset>
          <p role="status" className="visually-hidden">
            {announcement}
          </p>
        </>
      )}
    </QuestionCard>
  );
}
