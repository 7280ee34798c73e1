/** A lesson: its head from the front matter, and its body from the author. */
import { lessons } from 'virtual:lessons';
import type { ReactNode } from 'react';
import { ProgressTrouble } from '#/lesson';
import type { ListedLesson } from '#/tooling/vite/front-matter';
import { cx } from '#/ui';
import { PageTitle } from '../shell/PageTitle';
import styles from './Lesson.module.css';

interface Props {
  front: ListedLesson;
  /** The author's page with its figures, and the way on. */
  body: ReactNode;
}

export function Lesson({ front, body }: Props) {
  return (
    <article className={styles.lesson}>
      <header className={styles.head}>
        <p className={styles.kicker}>
          Lesson {front.number} of {lessons.length} · {front.minutes} min
        </p>
        <PageTitle>{front.title}</PageTitle>
        <p className={cx('dek', styles.summary)}>{front.point}</p>
      </header>
      <ProgressTrouble spoken />
      {body}
    </article>
  );
}
