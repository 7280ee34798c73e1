/** The history a question is about: its picture, what it holds at first, and the same as a table. */

import type { Subject } from '#/course/schema/history';
import type { Shown } from '#/course/verify/kinds/subject';
import { HistoryPicture, type HistoryPictureProps, HistoryTable, timeText } from '#/figure';
import { Disclosure } from '#/ui';
import styles from './kinds.module.css';

export interface HistoryOfQuestionProps extends Omit<HistoryPictureProps, 'operations'> {
  shown: Shown;
  subject: Subject;
  caption?: string;
}

/** The times of a run are milliseconds; those of a drawn history have no unit. */
export const timeOf = (subject: Subject): ((at: number) => string) =>
  'run' in subject ? (at) => timeText(at * 1000) : (at) => String(Math.round(at * 100) / 100);

function holderWords(object: string): string {
  if (object === 'kv') return 'Each key holds';
  // "Register" is the judges' word for it.
  if (object === 'register') return 'The shared value is';
  return `The ${object.replace('cas-', 'compare-and-set ').replace('-', ' ')} holds`;
}

export function HistoryOfQuestion({
  shown,
  subject,
  caption = 'The history',
  ...picture
}: HistoryOfQuestionProps) {
  const { history, object, drawn, toScale } = shown;
  const first = history.initial === null ? 'nothing' : JSON.stringify(history.initial).replaceAll('"', '');
  return (
    <div className={styles.history}>
      <HistoryPicture operations={drawn} {...picture} />
      <p className={styles.aside}>
        {holderWords(object)} {first} at first. Time runs to the right{toScale ? '' : ', not to scale'}.
      </p>
      <Disclosure summary="The same as a table">
        <HistoryTable
          caption={caption}
          operations={history.operations}
          marks={picture.marks}
          time={timeOf(subject)}
        />
      </Disclosure>
    </div>
  );
}
