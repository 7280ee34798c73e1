/** Says that a page is retired, leads to the lesson on its topic, and offers the learner's code as a file. */

import { lessons } from 'virtual:lessons';
import { findSideTool } from '#/course/side-tools';
import { Link } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import type { RetiredAddress } from '#/web/router/retired-pages';
import { cx } from '#/web/ui';
import { RetiredCodeNotice } from './RetiredCodeNotice';
import styles from './RetiredPage.module.css';

export const RETIRED_TEXTS: Record<RetiredAddress['kind'], { title: string; description: string }> = {
  exercise: {
    title: 'The coding exercises are retired',
    description: 'You now break and fix each system in its lesson’s puzzles, without writing code.',
  },
  design: {
    title: 'Designs in JavaScript are retired',
    description: 'You now build a design from cards, without writing code.',
  },
  fuzzer: {
    title: 'The fuzzer’s page is retired',
    description: 'The fuzzer and the model checker still run in a terminal.',
  },
};

export function RetiredPage({ kind, lesson: slug, exercise }: RetiredAddress) {
  const { title, description } = RETIRED_TEXTS[kind];
  const lesson = lessons.find((other) => other.slug === slug);
  const editor = findSideTool('design-editor');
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
        {kind === 'design' && editor && (
          <p>
            Try it in <Link to={editor.address}>the design editor</Link>.
          </p>
        )}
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
