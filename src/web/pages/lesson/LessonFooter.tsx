/** The end of a lesson: where to go next, printing and starting again. */

import type { ListedLesson } from 'virtual:lessons';
import { lessons } from 'virtual:lessons';
import { coreLessons, findNeighbours } from '#/web/pages/course/learning-paths';
import { AssignmentLink } from '#/web/pages/teach/AssignmentLink';
import { useLessonStatus, useRoute } from '#/web/progress';
import { Link } from '#/web/router';
import { repository } from '#/web/router/repository';
import { ChevronRightIcon } from '#/web/ui';
import styles from './LessonFooter.module.css';
import { PrintButtons } from './PrintButtons';
import { ReportLink } from './ReportLink';
import { RestartLesson } from './RestartLesson';

export function NextLessonLink({ frontMatter }: { frontMatter: ListedLesson }) {
  const { path, next } = findNeighbours(frontMatter, useRoute());
  const label = path === coreLessons ? 'Next in the core course' : 'Next on your path';
  return (
    <Link
      to={next ? `/learn/${next.slug}/` : '/course/summary/'}
      rel={next && 'next'}
      className={styles.next}
    >
      <span>
        <small>
          {next ? `${label}, ${path.indexOf(next) + 1} of ${path.length}` : 'The end of the course'}
        </small>{' '}
        <b>{next?.term ?? 'Take the final test'}</b>{' '}
        {next && <span className={styles.teaser}>{next.teaser}</span>}
      </span>
      <ChevronRightIcon size={26} />
    </Link>
  );
}

interface Props {
  frontMatter: ListedLesson;
  hasExercise: boolean;
}

export function LessonFooter({ frontMatter, hasExercise }: Props) {
  const route = useRoute();
  const status = useLessonStatus(frontMatter.slug);
  const { path, previous } = findNeighbours(frontMatter, route);
  const isDetour = path === coreLessons && frontMatter.deepens !== null;
  const deeperLessons = lessons.filter(
    ({ slug, deepens }) => deepens === (frontMatter.deepens ?? frontMatter.slug) && slug !== frontMatter.slug,
  );
  return (
    <div className="prose">
      <nav aria-label="Next lesson" className={styles.nav}>
        <NextLessonLink frontMatter={frontMatter} />
        {deeperLessons.length > 0 && (
          <p className={styles.links} data-part="deeper">
            <b>Go deeper</b>
            {deeperLessons.map(({ slug, term }) => (
              <Link key={slug} to={`/learn/${slug}/`}>
                {term}
              </Link>
            ))}
          </p>
        )}
        <p className={styles.links}>
          <AssignmentLink kind="lessons" slug={frontMatter.slug} />
          {hasExercise && (
            <Link to={`/exercises/${frontMatter.slug}/`}>Exercise: write the fix yourself</Link>
          )}
          {previous && (
            <Link
              to={`/learn/${previous.slug}/`}
              rel="prev"
            >{`${isDetour ? 'Builds on' : 'Previous'}: ${previous.term}`}</Link>
          )}
          <Link to="/course/">All lessons</Link>
          {repository && <ReportLink repository={repository} term={frontMatter.term} />}
        </p>
      </nav>
      <PrintButtons slug={frontMatter.slug} />
      {status !== 'new' && <RestartLesson slug={frontMatter.slug} />}
    </div>
  );
}
