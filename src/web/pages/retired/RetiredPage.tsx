/** Says that a page is retired, leads to the lesson on its topic, and offers the learner's work as a file. */

import { lessons } from 'virtual:lessons';
import { Link } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import type { RetiredAddress } from '#/web/router/retired-pages';
import { cx } from '#/web/ui';
import { RetiredCodeNotice } from './RetiredCodeNotice';
import { RetiredEditor } from './RetiredEditor';
import styles from './RetiredPage.module.css';

export const RETIRED_TEXTS: Record<RetiredAddress['kind'], { title: string; description: string }> = {
  exercise: {
    title: 'The coding exercises are retired',
    description: 'You now break and fix each system in its lesson’s puzzles, without writing code.',
  },
  design: {
    title: 'The design editor is retired',
    description: 'You now test your own architecture as a diagram, without cards or code.',
  },
  fuzzer: {
    title: 'The fuzzer’s page is retired',
    description: 'The fuzzer and the model checker still run in a terminal.',
  },
};

export function RetiredPage({ kind, lesson: slug, exercise }: Omit<RetiredAddress, 'path'>) {
  const { title, description } = RETIRED_TEXTS[kind];
  const lesson = lessons.find((other) => other.slug === slug);
  return (
    <>
      <PageHeader title={title}>{description}</PageHeader>
      <div className={cx('text', styles.body)}>
        {kind === 'fuzzer' && (
          <p>
            In a copy of <Link to="/about/">the source</Link>, run{' '}
            <code translate="no">npm run lab -- fuzz raft-row</code>.
          </p>
        )}
        {kind === 'design' && <RetiredEditor />}
        <p>
          {lesson ? 'The lesson on this topic is ' : 'Choose a lesson from '}
          <Link to={lesson ? `/learn/${lesson.slug}/` : '/course/'}>{lesson?.term ?? 'the course'}</Link>.
        </p>
        {kind !== 'fuzzer' && (
          <RetiredCodeNotice exercise={exercise}>
            The code doesn’t run here any more, but you can keep it as a text file.
          </RetiredCodeNotice>
        )}
      </div>
    </>
  );
}
