/** A lesson page: the header from the front matter, followed by the body. */

import type { ListedLesson } from 'virtual:lessons';
import { lessons } from 'virtual:lessons';
import type { ReactNode } from 'react';
import { ProgressWarning } from '#/lesson';
import { cx } from '#/ui';
import { PageTitle } from '../shell/PageTitle';
import styles from './Lesson.module.css';

interface Props {
  frontMatter: ListedLesson;
  body: ReactNode;
}

export function Lesson({ frontMatter, body }: Props) {
  return (
    <article className={styles.lesson}>
      <header className={styles.header}>
        <p className={styles.kicker}>
          Lesson {frontMatter.number} of {lessons.length} · {frontMatter.minutes} min
        </p>
        <PageTitle>{frontMatter.title}</PageTitle>
        <p className={cx('subtitle', styles.summary)}>{frontMatter.summary}</p>
      </header>
      <ProgressWarning isLive />
      {body}
    </article>
  );
}
