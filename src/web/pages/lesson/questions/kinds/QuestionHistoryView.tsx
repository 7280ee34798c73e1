/** A question's history as a diagram and a table, with the object's initial value. */

import type { QuestionHistory } from '#/course/grading/question-history';
import type { Subject } from '#/course/schema/history-subject';
import { formatTime, HistoryTable } from '#/web/figure';
import { Disclosure } from '#/web/ui';
import { HistoryDiagram, type HistoryDiagramProps } from './HistoryDiagram';
import styles from './kinds.module.css';

export interface QuestionHistoryViewProps extends Omit<HistoryDiagramProps, 'operations'> {
  questionHistory: QuestionHistory;
  subject: Subject;
  caption?: string;
}

/** Returns a time formatter. Simulated histories use milliseconds; hand-written ones have no unit. */
const getTimeFormatter = (subject: Subject): ((at: number) => string) =>
  'run' in subject ? (at) => formatTime(at * 1000) : (at) => String(Math.round(at * 100) / 100);

function formatInitialValuePrefix(objectType: string): string {
  if (objectType === 'kv') return 'Each key holds';
  // Avoids the checkers' term "register" in learner-facing text.
  if (objectType === 'register') return 'The shared value is';
  return `The ${objectType.replace('cas-', 'compare-and-set ').replace('-', ' ')} holds`;
}

export function QuestionHistoryView({
  questionHistory,
  subject,
  caption = 'The history',
  ...diagramProps
}: QuestionHistoryViewProps) {
  const { history, object: objectType, displayed: displayedOperations, isToScale } = questionHistory;
  const initialValue =
    history.initial === null ? 'nothing' : JSON.stringify(history.initial).replaceAll('"', '');
  return (
    <div className={styles.history}>
      <HistoryDiagram operations={displayedOperations} {...diagramProps} />
      <p className={styles.note}>
        {formatInitialValuePrefix(objectType)} {initialValue} at first. Time runs to the right
        {isToScale ? '' : ', not to scale'}.
      </p>
      <Disclosure summary="The same as a table">
        <HistoryTable
          caption={caption}
          operations={history.operations}
          marks={diagramProps.marks}
          formatTime={getTimeFormatter(subject)}
        />
      </Disclosure>
    </div>
  );
}
