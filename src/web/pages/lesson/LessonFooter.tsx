/** The end of a lesson: its takeaways, what is left to do, and a link to the next lesson. */

import type { ListedLesson } from 'virtual:lessons';
import { lessons } from 'virtual:lessons';
import { coreLessons, findNeighbours } from '#/web/pages/course/learning-paths';
import { AssignmentLink } from '#/web/pages/teach/AssignmentLink';
import { useLessonStatus, useRoute } from '#/web/progress';
import { Link } from '#/web/router';
import { CheckIcon, ChevronRightIcon } from '#/web/ui';
import type { PreparedLesson } from './LessonContext';
import styles from './LessonFooter.module.css';
import { PrintButtons } from './PrintButtons';
import { RemainingActivities } from './RemainingActivities';
import { RestartLesson } from './RestartLesson';

interface Props {
  frontMatter: ListedLesson;
  takeaways: readonly string[];
  quiz: PreparedLesson['data']['quiz'];
  hasExercise: boolean;
}

export function LessonFooter({ frontMatter, takeaways, quiz, hasExercise }: Props) {
  const route = useRoute();
  const status = useLessonStatus(frontMatter.slug);
  const { path, next, previous } = findNeighbours(frontMatter, route);
  const isDetour = path === coreLessons && frontMatter.deepens !== null;
  const deeperLessons = lessons.filter(
    ({ slug, deepens }) => deepens === (frontMatter.deepens ?? frontMatter.slug) && slug !== frontMatter.slug,
  );
  const label = path === coreLessons ? 'Next in the core course' : 'Next on your path';
  return (
    <section className="prose" aria-labelledby="what-to-remember">
      <h2 id="what-to-remember">What to remember</h2>
      <ul>
        {takeaways.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      {status === 'done' && (
        <p className={styles.done}>
          <CheckIcon size={18} />
          <span>You have finished this lesson.</span>
        </p>
      )}
      <RemainingActivities slug={frontMatter.slug} quiz={quiz} />
      <nav aria-label="Next lesson" className={styles.nav}>
        <Link
          to={next ? `/learn/${next.slug}/` : '/course/summary/'}
          rel={next && 'next'}
          className={styles.next}
        >
          <span>
            <small>
              {next ? `${label}, ${path.indexOf(next) + 1} of ${path.length}` : 'The end of the course'}
            </small>{' '}
            <b>{next?.term ?? 'See what you can now explain'}</b>{' '}
            {next && <span className={styles.teaser}>{next.teaser}</span>}
          </span>
          <ChevronRightIcon size={26} />
        </Link>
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
        </p>
      </nav>
      <PrintButtons slug={frontMatter.slug} />
      {status !== 'new' && <RestartLesson slug={frontMatter.slug} />}
    </section>
  );
}
